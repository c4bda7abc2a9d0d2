/** Calls back with each line of a lab program that writes JSON, until the program ends. */
export async function readJsonLines<T>(
  output: ReadableStream<Uint8Array>,
  onValue: (value: T) => void,
): Promise<void> {
  const decoder = new TextDecoder();
  const reader = output.getReader();
  let rest = '';
  for (;;) {
    const { value, done } = await reader.read();
    if (done) return;
    const lines = decoder.decode(value, { stream: true }).split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? '';
    for (const line of lines) onValue(JSON.parse(line));
  }
}
