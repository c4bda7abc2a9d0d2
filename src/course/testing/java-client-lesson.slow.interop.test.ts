import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { fetchMavenJars } from '../../testing/processes/apache-kafka.ts';
import { BrokerProcess } from '../../testing/processes/broker-process.ts';
import { projectRoot } from '../../testing/project-root.ts';

const run = promisify(execFile);
const libs = join(projectRoot, '.cache', 'spring-boot-3.4.1');
fetchMavenJars(join('spring', 'pom.xml'), libs);

const part = join(projectRoot, 'lessons', '06-production');

function examplesIn(lang: string): readonly string[] {
  const text = readFileSync(join(part, '10-java-client', `${lang}.mdx`), 'utf8');
  return text.match(/(?<=```(?:java|properties)\n)[^`]+/g) ?? [];
}

/** Runs the producer, the loop until the second order fails, the loop again, and then Spring. */
const programAround = ([
  producer,
  loop,
  revoke,
  listener,
  counting,
  ,
  send,
]: readonly string[]) => `package shop;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.springframework.kafka.annotation.KafkaListener;

@org.springframework.boot.autoconfigure.SpringBootApplication
public class Shop {
  static final Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
  static final AtomicInteger received = new AtomicInteger();
  static final Semaphore billed = new Semaphore(0);
  static boolean running = true, fails = true;
  ${[revoke, listener, counting].join('')}
  static void bill(String order) {
    if (fails && order.equals("rice")) throw new IllegalStateException("cannot bill " + order);
    System.out.println("billed " + order);
    running = !order.equals("soup");
    billed.release();
  }
  static void consume(Properties props) { ${loop} }
  public static void main(String[] args) throws Exception {
    var props = new Properties();
    props.put("bootstrap.servers", args[0]);
    ${producer}
    System.out.println();
    props.putAll(Map.of("group.id", "billing", "auto.offset.reset", "earliest",
        "key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class));
    try { consume(props); } catch (IllegalStateException e) { System.out.println(e); fails = false; }
    consume(props);
    System.out.println();
    try (var spring = org.springframework.boot.SpringApplication.run(Shop.class,
        "--spring.kafka.bootstrap-servers=" + args[0], "--spring.main.banner-mode=off")) {
      var template = spring.getBean(org.springframework.kafka.core.KafkaTemplate.class);
      ${send}
      billed.acquire(7);
      System.out.println("received: " + received);
    }
  }
}`;

test.skipIf(!existsSync(libs))(
  'the lesson’s Java bills each order once, despite a failure, and prints what the lesson shows',
  async () => {
    expect(examplesIn('zh')).toEqual(examplesIn('en'));
    const cwd = mkdtempSync(join(tmpdir(), 'java-lesson-'));
    const broker = await BrokerProcess.start();
    onTestFinished(() => broker.dispose().then(() => rmSync(cwd, { recursive: true })));
    writeFileSync(join(cwd, 'application.properties'), examplesIn('en')[5]!);
    writeFileSync(join(cwd, 'logback.xml'), '<configuration><root level="OFF"/></configuration>');
    writeFileSync(join(cwd, 'Shop.java'), programAround(examplesIn('en')));
    const classPath = ['-cp', [join(libs, '*'), '.'].join(delimiter)];
    await run('javac', [...classPath, '-proc:none', '-d', '.', 'Shop.java'], { cwd });
    const args = ['-XX:TieredStopAtLevel=1', ...classPath, 'shop.Shop', broker.bootstrap];
    const { stdout } = await run('java', args, { cwd, timeout: 150_000, maxBuffer: 1 << 26 });
    expect(stdout.match(/(?<=^billed ).*/gm)?.join(' ')).toBe('tea rice soup tea rice soup cake');
    const outputs = stdout.trim().split('\n\n');
    for (const [at, name] of ['producer', 'consumer', 'spring'].entries())
      await expect(`${outputs[at]}\n`).toMatchFileSnapshot(
        join(part, 'transcripts', `java-${name}.txt`),
      );
  },
  240_000,
);
