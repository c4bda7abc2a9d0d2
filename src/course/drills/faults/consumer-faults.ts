import { configPath } from '../../model/service-paths.ts';
import { clientServers, machineOf } from '../places.ts';
import {
  describeGroup,
  describeTopic,
  type FaultOf,
  moveOffsets,
  on,
  replayJournal,
  resetOffsets,
  setConfig,
  setTopicConfig,
  showLog,
  skippingBacklog,
  tool,
} from './fault.ts';

export const rebalanceLoop: FaultOf = (scene) => {
  // A similar failure: https://github.com/AronChung/blog/issues/97
  const { consumer } = scene;
  const intervalMs = scene.number('interval', 4, 6) * 500;
  const repair = [setConfig(consumer, 'max.poll.records', 5), `systemctl restart ${consumer}`];
  return {
    symptom: 'late',
    producer: { unit: { rush: 200 } },
    consumer: {
      unit: { 'work.ms': 200 },
      config: { threads: 4, 'max.poll.interval.ms': intervalMs },
    },
    diagnosis: [showLog(consumer), `grep max.poll ${configPath(consumer)}`],
    evidence: 'poll timeout has expired',
    repair,
    shortcut: skippingBacklog(scene, repair),
    values: { intervalMs },
  };
};

export const retention: FaultOf = (scene) => {
  // A similar failure: https://github.com/getsentry/self-hosted/issues/2986
  const { consumer, topic } = scene;
  const hours = scene.number('hours', 1, 3) * 24;
  const repair = [
    setTopicConfig(scene, `retention.ms=${hours * 3_600_000}`),
    ...moveOffsets(scene, '--to-earliest'),
  ];
  const starts = tool('get-offsets', `--topic ${topic} --time earliest`);
  return {
    symptom: 'stopped',
    broker: () => ({ 'log.retention.check.interval.ms': 2000, 'log.initial.task.delay.ms': 0 }),
    consumer: { config: { 'auto.offset.reset': 'none' } },
    // Without committed offsets, this consumer would not start at all.
    prepare: [resetOffsets(scene, '--to-earliest')],
    strike: [
      `systemctl stop ${consumer}`,
      setTopicConfig(scene, `retention.ms=${hours}`),
      'sleep 8',
      `systemctl start ${consumer}`,
    ],
    diagnosis: [showLog(consumer), describeGroup(scene), starts, describeTopic(scene)],
    evidence: `OffsetOutOfRange[^]*retention.ms=${hours}\\b`,
    repair: [...repair, replayJournal(scene)],
    shortcut: repair,
    values: { hours },
  };
};

export const poisonRecord: FaultOf = (scene) => {
  // A similar failure: https://github.com/spotify/heroic/issues/53
  const { topic, consumer } = scene;
  const key = `c-${scene.number('key', 100, 999)}`;
  const write = `--topic ${topic} --property parse.key=true --property key.separator=:`;
  const partition = `$(grep -o '${topic}-[0-9]* at offset' /var/log/${consumer}.log | tail -n 1 | tr -dc 0-9)`;
  return {
    symptom: 'gaps',
    strike: [`echo '${key}:test, please ignore' | ${tool('console-producer', write)}`],
    diagnosis: [`grep ERROR /var/log/${consumer}.log | tail -n 3`, describeGroup(scene)],
    evidence: `${topic}-\\d at offset \\d+`,
    repair: moveOffsets(scene, '--shift-by 1', `${topic}:${partition}`),
    shortcut: moveOffsets(scene, '--to-latest'),
  };
};

export const sharedGroup: FaultOf = (scene) => {
  const { topic, group, consumer } = scene;
  const [node] = scene.nodes;
  const twin = `${consumer}-staging`;
  const separate = [
    on(node, setConfig(twin, 'group.id', `${group}-staging`)),
    on(node, `systemctl restart ${twin}`),
  ];
  return {
    symptom: 'gaps',
    extra: {
      name: twin,
      machine: machineOf(node),
      unit: { role: 'consumer', 'work.ms': 10 },
      config: {
        'bootstrap.servers': clientServers,
        'client.id': 'app',
        topic,
        'group.id': group,
        threads: scene.number('threads', 2, 3),
      },
    },
    strike: [on(node, `systemctl start ${twin}`)],
    diagnosis: [`${describeGroup(scene)} --members`, on(node, 'systemctl list-units')],
    evidence: `app-1[^]*${twin}`,
    repair: [...separate, ...moveOffsets(scene, '--to-earliest')],
    shortcut: separate,
    values: { twin },
  };
};

/** Only one of the six threads is a member at a time, and one thread is slower than the producer. */
export const sharedInstanceId: FaultOf = (scene) => {
  const { consumer } = scene;
  const id = `${consumer}-${scene.region}`;
  const repair = [
    `sed -i '/^group.instance.id/d' ${configPath(consumer)}`,
    `systemctl restart ${consumer}`,
  ];
  return {
    symptom: 'late',
    producer: { unit: { rush: 80 } },
    consumer: {
      unit: { 'work.ms': 250 },
      config: { threads: 6, 'max.poll.records': 5, 'group.instance.id': id },
    },
    diagnosis: [
      showLog(consumer),
      `${describeGroup(scene)} --members`,
      `grep -E 'threads|instance' ${configPath(consumer)}`,
    ],
    evidence: `FencedInstanceIdException[^]*group.instance.id=${id}`,
    repair,
    shortcut: skippingBacklog(scene, repair),
    values: { id },
  };
};
