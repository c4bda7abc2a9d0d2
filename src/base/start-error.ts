/** A server cannot start. The message is one line for the user. */
export class StartError extends Error {}
