/**
 * Messages of the kernel and the tapped processes to the frame inspector. They are plain data, because they travel
 * between workers.
 */
export type TapMessage =
  /** A process; its frames come over the port. */
  | { readonly kind: 'process'; readonly port: object }
  | { readonly kind: 'connection'; readonly connection: TappedConnection }
  | { readonly kind: 'closed'; readonly connection: number }
  | { readonly kind: 'exited'; readonly process: TappedProcess; readonly atMs: number };

export interface TappedConnection {
  readonly id: number;
  readonly client: TappedEnd;
  readonly server: TappedEnd;
}

export interface TappedProcess {
  readonly machine: string;
  readonly pid: number;
  /** The program and its arguments. */
  readonly command: readonly string[];
}

export interface TappedEnd extends TappedProcess {
  readonly host: string;
  readonly port: number;
}

/** The frames of a process since its last message. */
export interface TapBatch {
  readonly frames: readonly TapFrame[];
  readonly lost: readonly TapLoss[];
}

export interface TapFrame {
  readonly connection: number;
  /** Whether the client sent it, the side that opened the connection. */
  readonly isFromClient: boolean;
  /** Wall-clock time, with fractions. */
  readonly atMs: number;
  /** Of the frame, without its size field. */
  readonly sizeBytes: number;
  /** The part of the frame that is kept. */
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** Set for bytes of another protocol than Kafka's. */
  readonly isOther: boolean;
}

/** Frames that were not kept, because there were too many or the tap started in the middle of them. */
export interface TapLoss {
  readonly connection: number;
  readonly frames: number;
  readonly bytes: number;
}

/** The most bytes kept of one frame. */
export const keptFrameBytesMax = 16_384;
