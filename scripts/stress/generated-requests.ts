// `npm run fuzz:requests [-- --count N --seed N --scene N --home FOLDER]` sends generated requests to
// our broker and to Apache Kafka 3.8.0, and prints the differences that are not deliberate.
// `--scene` repeats one scene of a run. `--home` names the `sandboxes/kafka` of another build.
import { parseArgs } from 'node:util';
import {
  compare,
  formatDifference,
} from '../../src/kafka/broker/testing/requests/generated/compare.ts';
import { processNode } from '../../src/kafka/broker/testing/requests/generated/nodes.ts';
import { planScenes } from '../../src/kafka/broker/testing/requests/generated/plan.ts';
import { play } from '../../src/kafka/broker/testing/requests/generated/play.ts';
import { findApacheKafka } from '../../src/testing/processes/apache-kafka.ts';
import {
  apacheKafkaLauncher,
  brokerlabIn,
  kafkaHome,
} from '../../src/testing/processes/broker-process.ts';

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '20000' },
    seed: { type: 'string', default: '1' },
    scene: { type: 'string' },
    home: { type: 'string', default: kafkaHome },
  },
});
const plans = planScenes(Number(values.seed), Number(values.count)).filter(
  ({ number }) => values.scene === undefined || number === Number(values.scene),
);
const apache = findApacheKafka({ fetch: true });
if ('reason' in apache || plans.length === 0) {
  console.error('reason' in apache ? apache.reason : 'These options select no request.');
  process.exit(2);
}

const startedAt = performance.now();
const ours = await play(plans, processNode(brokerlabIn(values.home)));
const theirs = await play(plans, processNode(apacheKafkaLauncher(apache)));
const { comparedCount, deliberate, unexplained } = compare(ours, theirs);
for (const difference of unexplained) console.log(formatDifference(difference));
for (const [{ description }, count] of deliberate) console.log(`${count} times: ${description}`);
const sentCount = Object.values(ours).flat().length;
const seconds = Math.round((performance.now() - startedAt) / 1_000);
console.log(
  `${sentCount} requests (seed ${values.seed}) in ${seconds} s: ${comparedCount} compared, ` +
    `${unexplained.length} differences that are not deliberate`,
);
process.exitCode = unexplained.length === 0 ? 0 : 1;
