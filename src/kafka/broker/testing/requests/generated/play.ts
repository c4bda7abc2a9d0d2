import { decodeMessage, encodeMessage } from '../../../../protocol/codec.ts';
import { EncodeError } from '../../../../protocol/errors.ts';
import { type Message, pruneToVersion } from '../../../../protocol/testing/sample-requests.ts';
import { askedProperties, lastVersionOf } from '../request-table.ts';
import { AskedNode, apiNamed, type NodeAccess, structsAt, type Target } from './asked-node.ts';
import { quorum } from './cluster-requests.ts';
import { Dice } from './dice.ts';
import { secondJoin } from './group-requests.ts';
import { makeMistake } from './mistakes.ts';
import type { ScenePlan } from './plan.ts';
import { Scene, type Subject } from './scene.ts';
import { showReply } from './show-reply.ts';

/** What a node did with one generated request. */
export interface Step {
  /** Such as `broker Metadata v12, topics.name: empty`. */
  readonly title: string;
  readonly request: string;
  readonly response: string;
  /** The responses to the subject's probes after the request. */
  readonly state: readonly string[];
}

/** The steps of each scene, by the scene's number. */
export type Transcript = Record<number, readonly Step[]>;

/** Starts a fresh node with these properties, calls `use`, and stops the node. */
export type WithNode = (
  properties: (port: number, controllerPort: number) => Record<string, string>,
  use: (access: NodeAccess) => Promise<void>,
) => Promise<void>;

const never = `${2 ** 31 - 1}`;
/** No periodic task may change the state, and no request waits longer than it has to. */
const properties = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
  'controller.quorum.append.linger.ms': '0',
  'broker.session.timeout.ms': '3600000',
  'log.cleaner.enable': 'false',
  'log.roll.ms': `${2 ** 50}`,
  'log.index.size.max.bytes': '4096',
  'log.segment.delete.delay.ms': '1000',
  'offsets.retention.check.interval.ms': never,
  'producer.id.expiration.check.interval.ms': never,
  'transaction.abort.timed.out.transaction.cleanup.interval.ms': never,
};

/** Sends the requests of all scenes to a node, and returns what it did. */
export async function play(plans: readonly ScenePlan[], withNode: WithNode): Promise<Transcript> {
  const transcript: Transcript = {};
  // With the consumer protocol, Kafka 3.8.0 uses another coordinator for all groups.
  const byNode = Map.groupBy(plans, ({ subject }) => subject.hasConsumerProtocol === true);
  for (const [hasConsumerProtocol, scenes] of byNode) {
    const more = hasConsumerProtocol
      ? { 'group.coordinator.rebalance.protocols': 'classic,consumer' }
      : {};
    const configure = (port: number, controllerPort: number) => ({
      ...askedProperties(port, controllerPort),
      ...properties,
      ...more,
    });
    await withNode(configure, async (access) => {
      const node = new AskedNode(access);
      await startCoordinators(node);
      // Kafka's controller starts a new epoch after some mistakes, so the quorum's scenes come first.
      const ordered = scenes.toSorted(
        (a, b) => Number(b.subject === quorum) - Number(a.subject === quorum),
      );
      for (const plan of ordered) transcript[plan.number] = await playScene(node, plan);
      node.close();
    });
  }
  return transcript;
}

async function startCoordinators(node: AskedNode): Promise<void> {
  for (const keyType of [0, 1])
    await node.ask('FindCoordinator', { keyType, coordinatorKeys: ['x'] });
  await node.until('the coordinators are ready', async () => {
    const groups = await node.ask('OffsetFetch', { groups: [{ groupId: '__x', topics: null }] });
    const producer = await node.ask('InitProducerId', {
      transactionalId: '__x',
      transactionTimeoutMs: 1,
    });
    const results = [...structsAt(groups, 'groups'), producer];
    return results.every((one) => typeof one !== 'string' && one['errorCode'] === 0);
  });
}

async function playScene(node: AskedNode, plan: ScenePlan): Promise<Step[]> {
  const { seed, number, subject, targets } = plan;
  const scene = new Scene(node, number);
  await subject.prepare?.(scene, new Dice(seed, number));
  const steps: Step[] = [];
  for (const [index, target] of targets.entries()) {
    steps.push(await playStep(scene, subject, target, new Dice(seed, number, index)));
  }
  await subject.cleanUp?.(scene);
  const topics = structsAt(await node.ask('Metadata', { topics: null }), 'topics')
    .filter(({ isInternal }) => !isInternal)
    .map(({ name }) => ({ name }));
  await node.ask('DeleteTopics', { topics, timeoutMs: 30_000 });
  await node.ask('DeleteGroups', { groupsNames: [''] });
  await node.catchUp();
  return steps;
}

async function playStep(scene: Scene, subject: Subject, target: Target, dice: Dice): Promise<Step> {
  const { api, version, listener } = target;
  const { message, mistake } = generate(scene, subject, target, dice);
  await subject.before?.(scene, api, message);
  const replies = [await scene.node.send(target, message)];
  const [first] = replies;
  const second = typeof first === 'object' ? secondJoin(message, first) : undefined;
  if (second !== undefined) replies.push(await scene.node.send(target, second));
  for (const reply of replies) scene.learn(api, message, reply);
  const isQuery = /^(Describe|List|Metadata)/.test(api);
  if (!isQuery) await subject.settle?.(scene);
  const state: string[] = [];
  for (const [name, probe] of isQuery ? [] : subject.probes(scene)) {
    state.push(`${name} ${showReply(scene, subject, name, await scene.ask(name, probe))}`);
  }
  return {
    title: `${listener} ${api} v${version}, ${mistake ?? 'valid'}`,
    request: JSON.stringify(message, (_, value) =>
      value instanceof Uint8Array ? `<${value.length} bytes>` : value,
    ),
    response: replies.map((reply) => showReply(scene, subject, api, reply)).join(' then '),
    state,
  };
}

/** Makes a request. Two of three have a mistake. */
function generate(
  scene: Scene,
  subject: Subject,
  target: Target,
  dice: Dice,
): { message: Message; mistake: string | undefined } {
  const api = apiNamed(target.api);
  const schema = api.request;
  const version = Math.min(target.version, lastVersionOf(api));
  const template = subject.templates[target.api]?.(scene, dice, version) ?? {};
  const complete = (message: Message) => {
    const bytes = encodeMessage(
      schema,
      version,
      pruneToVersion(schema, version, message) as object,
    );
    return pruneToVersion(schema, version, decodeMessage(schema, version, bytes) as Message);
  };
  const message = structuredClone(complete(template));
  if (dice.oneIn(3)) return { message, mistake: undefined };
  const mistake = makeMistake({ schema, version, message, kept: subject.kept?.[target.api] }, dice);
  try {
    return { message: complete(message), mistake };
  } catch (error) {
    // The wrong value does not fit the field's type.
    if (error instanceof EncodeError) return { message: complete(template), mistake: undefined };
    throw error;
  }
}
