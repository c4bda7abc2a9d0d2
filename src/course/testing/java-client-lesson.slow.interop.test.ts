import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { fetchMavenJars } from '../../testing/processes/apache-kafka.ts';
import { BrokerProcess } from '../../testing/processes/broker-process.ts';
import { useDefaultJdk } from '../../testing/processes/reference-jdk.ts';
import { projectRoot } from '../../testing/project-root.ts';

useDefaultJdk();

const run = promisify(execFile);
const libs = join(projectRoot, '.cache', 'spring-boot');
fetchMavenJars(join('spring', 'pom.xml'), libs);

const part = join(projectRoot, 'lessons', '06-production');

function examplesIn(lang: string): readonly string[] {
  const text = readFileSync(join(part, '10-java-client', `${lang}.mdx`), 'utf8');
  return text.match(/(?<=```(?:java|properties)\n)[^`]+/g) ?? [];
}

const programAround = ([listener, counting, , send]: readonly string[]) => `package shop;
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
  static final AtomicInteger received = new AtomicInteger();
  static final Semaphore billed = new Semaphore(0);
  ${listener}${counting}
  static void bill(String order) {
    System.out.println("billed " + order);
    billed.release();
  }
  public static void main(String[] args) throws Exception {
    try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", args[0]),
        new StringSerializer(), new StringSerializer())) {
      for (String order : List.of("tea", "rice", "soup"))
        producer.send(new ProducerRecord<>("orders", "ann", order));
    }
    try (var spring = org.springframework.boot.SpringApplication.run(Shop.class,
        "--spring.kafka.bootstrap-servers=" + args[0], "--spring.main.banner-mode=off")) {
      var template = spring.getBean(org.springframework.kafka.core.KafkaTemplate.class);
      ${send}
      billed.acquire(4);
      System.out.println("received: " + received);
    }
  }
}`;

test.skipIf(!existsSync(libs))(
  'the lesson’s Spring examples print what the lesson shows',
  async () => {
    expect(examplesIn('zh')).toEqual(examplesIn('en'));
    const cwd = mkdtempSync(join(tmpdir(), 'java-lesson-'));
    const broker = await BrokerProcess.start();
    onTestFinished(() => broker.dispose().then(() => rmSync(cwd, { recursive: true })));
    writeFileSync(join(cwd, 'application.properties'), examplesIn('en')[2]!);
    writeFileSync(join(cwd, 'logback.xml'), '<configuration><root level="OFF"/></configuration>');
    writeFileSync(join(cwd, 'Shop.java'), programAround(examplesIn('en')));
    const classPath = ['-cp', [join(libs, '*'), '.'].join(delimiter)];
    await run('javac', [...classPath, '-proc:none', '-d', '.', 'Shop.java'], { cwd });
    const args = ['-XX:TieredStopAtLevel=1', ...classPath, 'shop.Shop', broker.bootstrap];
    const { stdout } = await run('java', args, { cwd, timeout: 150_000, maxBuffer: 1 << 26 });
    await expect(stdout).toMatchFileSnapshot(join(part, 'transcripts', 'java-spring.txt'));
  },
  240_000,
);
