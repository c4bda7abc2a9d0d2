/** Thrown if a node cannot start. Messages, class names and the chain of causes are Kafka's. */
export class StartupError extends Error {
  override readonly name = 'StartupError';
  readonly javaName: string;

  constructor(message: string, javaName = 'java.lang.RuntimeException', cause?: StartupError) {
    super(message, cause === undefined ? undefined : { cause });
    this.javaName = javaName;
  }
}

/** Thrown if the controller cannot start. In Kafka this is a fatal fault that ends the process. */
export class ControllerStartupError extends StartupError {
  constructor({ message, javaName, cause }: StartupError) {
    super(message, javaName, cause instanceof StartupError ? cause : undefined);
  }
}
