import { type Disposable, toDisposable } from '../../base/disposable.ts';
import { fetchOver } from '../../base/http/fetch-over.ts';
import { HttpError } from '../../base/http/http-message.ts';
import { type NamedSample, parseSample } from '../../base/http/prometheus-text.ts';
import { NetworkError } from '../../base/network.ts';
import { type ClientPorts, loggerOf } from '../../kafka/client/connection/client-ports.ts';
import { loginOf } from '../rest/rest-client.ts';
import { type BrokerMetrics, isWanted, MetricsInterpreter } from './broker-metrics.ts';

const everyMs = 5_000;
const lineLengthMax = 65_536;

interface Source {
  readonly url: URL;
  readonly interpreter: MetricsInterpreter;
  metrics: BrokerMetrics;
  /** Whether there was a first attempt. Only changes after it are logged. */
  hasRead: boolean;
}

/** Reads the brokers' metrics over HTTP every five seconds, in Prometheus' text format. */
export class MetricsScraper implements Disposable {
  readonly #ports: ClientPorts;
  readonly #sources: readonly Source[];
  readonly #timers = new Set<Disposable>();
  /** A large broker may need many seconds for its metrics. The pause is at least as long as the read. */
  readonly #timeoutMs: number;
  #isDisposed = false;

  constructor(ports: ClientPorts, urls: readonly string[], timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
    this.#ports = ports;
    this.#sources = urls.map((text) => {
      const url = new URL(text);
      const nothing = { problem: undefined, kpis: {}, requests: [] };
      return {
        url,
        interpreter: new MetricsInterpreter(),
        metrics: { source: url.host, ...nothing },
        hasRead: false,
      };
    });
    for (const source of this.#sources) void this.#watch(source);
  }

  get latest(): readonly BrokerMetrics[] {
    return this.#sources.map(({ metrics }) => metrics);
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const timer of this.#timers) timer.dispose();
  }

  async #watch(source: Source): Promise<void> {
    const { clock } = this.#ports;
    const startMs = clock.monotonicMs();
    const before = source.metrics.problem;
    source.metrics = await this.#read(source);
    const { problem, source: name } = source.metrics;
    if (!source.hasRead || problem !== before) {
      const text = problem === undefined ? `reads metrics from ${name}` : `${name}: ${problem}`;
      const level = problem === undefined ? 'INFO' : 'WARN';
      loggerOf(this.#ports).log(level, 'efak.MetricsScraper', text);
    }
    source.hasRead = true;
    const busyMs = clock.monotonicMs() - startMs;
    this.#after(Math.max(busyMs, everyMs - busyMs), () => void this.#watch(source));
  }

  async #read({ url, interpreter }: Source): Promise<BrokerMetrics> {
    const timeoutMs = this.#timeoutMs;
    const timeout = new AbortController();
    const timer = this.#after(timeoutMs, () => timeout.abort());
    const { signal } = timeout;
    try {
      const address = { host: url.hostname.replace(/[[\]]/g, ''), port: Number(url.port || 80) };
      const connection = await this.#ports.network.connect(address, { timeoutMs, signal });
      const target = `${url.pathname}${url.search}`;
      const response = await fetchOver(connection, url.host, target, {
        signal,
        headers: loginOf(url),
      });
      if (response.status !== 200) {
        connection.dispose();
        return problemAt(url, `HTTP ${response.status}`);
      }
      const samples = await samplesOf(response);
      const read = interpreter.take(samples, this.#ports.clock.monotonicMs());
      const isKafka = samples.some(({ name }) => /^kafka_/i.test(name));
      const problem = isKafka ? undefined : 'the response has no metric of Kafka that EFAK knows';
      return { source: url.host, problem, ...read };
    } catch (error) {
      if (!(error instanceof NetworkError || error instanceof HttpError)) throw error;
      return problemAt(
        url,
        signal.aborted ? `no response in ${timeoutMs / 1_000} s` : error.message,
      );
    } finally {
      timer?.dispose();
    }
  }

  #after(delayMs: number, task: () => void): Disposable | undefined {
    if (this.#isDisposed) return undefined;
    const timer = this.#ports.scheduler.after(delayMs, () => {
      this.#timers.delete(timer);
      task();
    });
    this.#timers.add(timer);
    return toDisposable(() => {
      this.#timers.delete(timer);
      timer.dispose();
    });
  }
}

function problemAt(url: URL, problem: string): BrokerMetrics {
  return { source: url.host, problem, kpis: {}, requests: [] };
}

/** Parses the response while it arrives, because that of a large broker has many megabytes. */
async function samplesOf(response: Response): Promise<readonly NamedSample[]> {
  const samples: NamedSample[] = [];
  const decoder = new TextDecoder();
  const reader = (response.body as ReadableStream<Uint8Array>).getReader();
  let held = '';
  for (;;) {
    const { done, value } = await reader.read();
    const lines = (held + decoder.decode(value, { stream: !done })).split('\n');
    const rest = done ? '' : (lines.pop() ?? '');
    for (const line of lines) if (isWanted(line)) samples.push(...samplesIn(line));
    if (done) return samples;
    held = rest.length < lineLengthMax ? rest : '';
  }
}

function samplesIn(line: string): readonly NamedSample[] {
  const sample = parseSample(line);
  return sample === undefined ? [] : [sample];
}
