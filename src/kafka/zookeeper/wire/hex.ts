/** Formats a zxid or a session id as ZooKeeper prints it, such as `0x1000000c2`. */
export function hex(id: bigint | number): string {
  return `0x${BigInt.asUintN(64, BigInt(id)).toString(16)}`;
}
