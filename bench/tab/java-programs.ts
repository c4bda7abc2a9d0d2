import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSite } from '../../src/testing/browser/open-site.ts';
import { type ApacheKafka, fetchMavenJars } from '../../src/testing/processes/apache-kafka.ts';
import { apacheKafkaLauncher, BrokerProcess } from '../../src/testing/processes/broker-process.ts';
import { defaultJdkEnv } from '../../src/testing/processes/reference-jdk.ts';
import { projectRoot } from '../../src/testing/project-root.ts';
import { BenchError } from '../support/bench-error.ts';
import { exec } from '../support/lab-page.ts';
import { type Comparison, comparisonTable, cost, type Plan, takeTurns } from '../support/turns.ts';

const measures = {
  send: cost('send JSON records, ms'),
  poll: cost('poll them, and parse them with Jackson, ms'),
  count: cost('count ten times as many words in a `HashMap`, ms'),
  arithmetic: cost('a hundred times as many rounds of arithmetic on `long`, ms'),
};
type Name = keyof typeof measures;

export interface JavaProgramFigures {
  readonly records: number;
  readonly runs: Comparison<typeof measures>;
}

const bodies: Readonly<Record<Name, string>> = {
  send: `try (Producer<String, String> producer = new KafkaProducer<>(props, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < count; i++)
        producer.send(new ProducerRecord<>(args[1], "user-" + i % 1000, "{\\"id\\":" + i + ",\\"item\\":\\"绿茶\\",\\"yuan\\":" + i % 97 + "}"));
    }
    result = count;`,
  poll: `ObjectMapper mapper = new ObjectMapper();
    props.put("auto.offset.reset", "earliest");
    try (Consumer<String, String> consumer = new KafkaConsumer<>(props, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(new TopicPartition(args[1], 0)));
      for (int read = 0; read < count; )
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
          result += mapper.readTree(record.value()).get("yuan").asLong();
          read++;
        }
    }`,
  count: `Map<String, Integer> counts = new HashMap<>();
    for (int i = 0; i < 10 * count; i++) counts.merge("word-" + i * 7919L % 50021, 1, Integer::sum);
    result = counts.hashCode();`,
  arithmetic:
    'for (long i = 0; i < 100L * count; i++) result = (result * 31 + i) % 1_000_000_007L;',
};

const sourceOf = (name: Name): string => `import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

public class Main {
  public static void main(String[] args) throws Exception {
    Properties props = new Properties();
    props.put("bootstrap.servers", args[0]);
    int count = Integer.parseInt(args[2]);
    long result = 0;
    ${bodies[name]}
    System.out.println(result);
  }
}
`;

/** Times four programs from the command to the exit, in the playground on plain http and on a JVM. */
export async function measureJavaPrograms(
  kafka: ApacheKafka | { readonly reason: string },
  records: number,
  plan: Plan,
): Promise<JavaProgramFigures | { skipped: string }> {
  if ('reason' in kafka) return { skipped: kafka.reason };
  const libs = join(projectRoot, '.cache', 'java-project');
  const skipped = fetchMavenJars('lab-programs/pom.xml', libs);
  if (skipped !== undefined) return { skipped };
  const cwd = mkdtempSync(join(tmpdir(), 'java-programs-'));
  const broker = await BrokerProcess.start(apacheKafkaLauncher(kafka));
  const site = await openSite();
  try {
    const { page } = await site.open(`${site.insecureOrigin}/en/playground/`);
    await page.evaluate('lab.start()');
    const names = Object.keys(measures) as Name[];
    for (const name of names) {
      writeFileSync(join(cwd, `${name}.java`), sourceOf(name));
      await page.evaluate(
        `lab.files.write('worker1', '/home/learner/${name}.java', ${JSON.stringify(sourceOf(name))})`,
      );
    }
    const onJvm = async (name: Name, args: readonly string[]): Promise<string> =>
      execFileSync('java', ['-cp', join(libs, '*'), `${name}.java`, broker.bootstrap, ...args], {
        cwd,
        env: defaultJdkEnv(),
        encoding: 'utf8',
        stdio: 'pipe',
      });
    const sides = [
      {
        name: 'in a lab',
        run: (name: Name, args: readonly string[]) =>
          exec(page, `java ~/${name}.java worker1:9092 ${args.join(' ')}`),
      },
      { name: 'on a JVM', run: onJvm },
    ];
    const results = new Map<Name, string>();
    let round = 0;
    const runs = await takeTurns(sides, plan, async ({ run }) => {
      const args = [`orders-${round++}`, String(records)];
      const times = { send: 0, poll: 0, count: 0, arithmetic: 0 };
      for (const name of names) {
        const startMs = performance.now();
        const result = (await run(name, args)).trim();
        times[name] = performance.now() - startMs;
        if ((results.get(name) ?? result) !== result)
          throw new BenchError(`the results of ${name}.java differ`);
        results.set(name, result);
      }
      return times;
    });
    return { records, runs };
  } finally {
    await site.close();
    await broker.dispose();
    rmSync(cwd, { recursive: true });
  }
}

export function javaProgramsSection({ records, runs }: JavaProgramFigures): string[] {
  return [
    '## Java programs in a browser tab',
    '',
    `Each time runs from the command \`java X.java\` to its exit, so both sides compile the source. The clients move ${records.toLocaleString('en')} records through one partition, and the JVM of JDK 25 talks to Apache Kafka 3.8.0. Both sides must print the same result. There are ${runs.rounds} rounds.`,
    '',
    ...comparisonTable(runs, measures),
  ];
}
