/** A metric with its samples, in the terms of Prometheus. */
export interface Metric {
  readonly name: string;
  readonly type: 'counter' | 'gauge';
  /** What the metric means, in one line. */
  readonly help: string;
  readonly samples: readonly MetricSample[];
}

export interface MetricSample {
  readonly labels: Readonly<Record<string, string | number>>;
  readonly value: number;
}

export interface NamedSample {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** NaN if the server has no value. */
  readonly value: number;
}

export const prometheusContentType = 'text/plain; version=0.0.4; charset=utf-8';

const linePattern = /^([a-zA-Z_:][\w:]*)(?:\{(.*)\})?[ \t]+(\S+)(?:[ \t]+-?\d+)?[ \t]*$/;
const labelPattern = /([a-zA-Z_]\w*)="((?:[^"\\]|\\.)*)"/g;
const lineLengthMax = 4_096;

/** Formats metrics in Prometheus' text format, version 0.0.4. Leaves out metrics without samples. */
export function formatMetrics(metrics: readonly Metric[]): string {
  const lines: string[] = [];
  for (const { name, type, help, samples } of metrics) {
    if (samples.length === 0) continue;
    lines.push(`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`);
    for (const { labels, value } of samples) lines.push(`${name}${formatLabels(labels)} ${value}`);
  }
  return `${lines.join('\n')}\n`;
}

/** Parses one line. Returns undefined for comments, empty lines, and lines that are not valid. */
export function parseSample(line: string): NamedSample | undefined {
  if (line.startsWith('#') || lineLengthMax < line.length) return undefined;
  const [, name, labels = '', value = ''] = linePattern.exec(line) ?? [];
  if (name === undefined) return undefined;
  const pairs = Array.from(labels.matchAll(labelPattern), ([, key = '', text = '']) => [
    key,
    unescaped(text),
  ]);
  return {
    name,
    labels: Object.fromEntries(pairs) as Record<string, string>,
    value: toNumber(value),
  };
}

function toNumber(text: string): number {
  const infinity = /^([+-]?)Inf$/.exec(text);
  return Number(infinity === null ? text : `${infinity[1]}Infinity`);
}

function formatLabels(labels: MetricSample['labels']): string {
  const pairs = Object.entries(labels).map(([key, text]) => `${key}="${escaped(String(text))}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

function escaped(text: string): string {
  return text.replace(/\\/g, '\\\\').replace(/"/g, '\\"').replace(/\n/g, '\\n');
}

function unescaped(text: string): string {
  return text.replace(/\\(.)/g, (_, character: string) => (character === 'n' ? '\n' : character));
}
