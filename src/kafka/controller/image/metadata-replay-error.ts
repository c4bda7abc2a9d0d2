/** A record contradicts earlier ones. The log is damaged, or another program wrote it. */
export class MetadataReplayError extends Error {
  override readonly name = 'MetadataReplayError';
}
