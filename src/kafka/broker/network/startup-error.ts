/** Thrown if a node cannot start. Messages, class names and the chain of causes are Kafka's. */
export class StartupError extends Error {
  override readonly name = 'StartupError';
  readonly javaName: string;

  constructor(message: string, javaName = 'java.lang.RuntimeException', cause?: StartupError) {
    super(message, cause === undefined ? undefined : { cause });
    this.javaName = javaName;
  }
}

/** A listener cannot bind its address. */
export class BindError extends StartupError {
  /** The host, the port and the reason, such as `localhost:9092: Address already in use.` */
  readonly detail: string;
  /** Set if another socket has the port. */
  readonly takenPort: number | undefined;

  constructor(detail: string, takenPort: number | undefined, cause: StartupError) {
    super(
      `Socket server failed to bind to ${detail}`,
      'org.apache.kafka.common.KafkaException',
      cause,
    );
    this.detail = detail;
    this.takenPort = takenPort;
  }
}

/** Returns the BindError among an error's causes. */
export function bindErrorOf(error: unknown): BindError | undefined {
  if (error instanceof BindError) return error;
  return error instanceof Error ? bindErrorOf(error.cause) : undefined;
}

/** Thrown if the controller cannot start. In Kafka this is a fatal fault that ends the process. */
export class ControllerStartupError extends StartupError {
  constructor({ message, javaName, cause }: StartupError) {
    super(message, javaName, cause instanceof StartupError ? cause : undefined);
  }
}
