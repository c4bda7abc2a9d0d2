import type { Disposable } from '../../base/disposable.ts';
import { sleep } from '../../base/scheduler.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Classroom } from '../classroom.ts';
import type { EntryMessage } from '../messages/client-messages.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import type { GradeLink, Platform, Score } from '../platforms/platform-schemas.ts';
import { classesMax, instructorTokenFor, roomOfEntry } from '../room/room-address.ts';
import type { ClassCluster, ClassHost, RoomOptions } from '../room/room-ports.ts';
import { type EventTopic, openEventTopic } from './event-topic.ts';
import { KafkaBlobStore } from './kafka-blob-store.ts';
import { KafkaEventLog } from './kafka-event-log.ts';
import { RoomAssignor } from './room-assignor.ts';
import { watchServers } from './server-watch.ts';

export interface RoomsPorts extends ClientPorts {
  /** Returns the Kafka cluster that the class in this room shares. Called once for each room. */
  clusterOf(room: number): ClassCluster;
  /** Gives a grade to a learning platform. Without it, the server has none. */
  sendScore?(platform: Platform, link: GradeLink, score: Score): Promise<void>;
  /** Reports a failure after which the server tries again. */
  warn(message: string): void;
}

export interface RoomsOptions extends EventTopic {
  /** The number of rooms at the first start. The owner can add more. */
  readonly roomCount: number;
  /** All servers of a cluster need the same. It is the owner's token. The tokens of the instructors are derived from it. */
  readonly secret: string;
  readonly learnersMax: number;
  readonly retentionMs: RoomOptions['retentionMs'];
  readonly formerSteps?: RoomOptions['formerSteps'];
  /** The address of this server. Undefined if no other server uses the topic. */
  readonly url?: string | undefined;
}

/** A room that this server leads, or is about to. */
interface LedRoom {
  readonly classroom: Classroom;
  readonly log: KafkaEventLog;
  isOpen: boolean;
  timer?: Disposable;
}

const pollMs = 1_000;
const confirmEveryMs = 2_000;
const retryMs = 1_000;
/** Apache Kafka allows no shorter session by default (`group.min.session.timeout.ms`). */
const membership = {
  'group.id': 'classroom',
  'session.timeout.ms': '6000',
  'heartbeat.interval.ms': '500',
  'max.poll.interval.ms': '10000',
  'request.timeout.ms': '5000',
  'enable.auto.commit': 'false',
};

/**
 * The classes of a Kafka cluster, one in each room. Several servers can share the cluster. They are a consumer group,
 * and the partitions that a server gets are the rooms that it leads.
 */
export class Rooms implements ClassHost {
  readonly #ports: RoomsPorts;
  readonly #options: RoomsOptions;
  readonly #led = new Map<number, LedRoom>();
  readonly #clusters = new Map<number, ClassCluster>();
  readonly #assignor: RoomAssignor;
  readonly #blobs: KafkaBlobStore;
  #consumer: Consumer | undefined;
  #following: Promise<void> | undefined;
  #watch: Disposable | undefined;
  #isClosed = false;
  #partitionCount = 0;
  #adding: Promise<unknown> = Promise.resolve();

  private constructor(ports: RoomsPorts, options: RoomsOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#blobs = new KafkaBlobStore(ports, options);
    this.#assignor = new RoomAssignor(options.url ?? '');
  }

  /** Resolves when the server has joined the others, or when it has opened its rooms if there are no others. */
  static async open(ports: RoomsPorts, options: RoomsOptions): Promise<Rooms> {
    const rooms = new Rooms(ports, options);
    rooms.#partitionCount = await openEventTopic(ports, options, options.roomCount);
    const all = Array.from({ length: rooms.classCount }, (_, room) => room);
    // One room at a time, so that the memory holds the records of only one.
    if (options.url === undefined) for (const room of all) await rooms.#take(room);
    else await rooms.#join(options.url);
    // The server may have stopped right after it deleted files.
    rooms.#blobs.compactLater();
    return rooms;
  }

  /** The addresses of all servers that share the cluster. */
  get servers(): readonly string[] {
    return this.#assignor.servers;
  }

  get roomCount(): number {
    return this.#options.roomCount;
  }

  /** Includes the classes that the owner has added through other servers. */
  get classCount(): number {
    return Math.max(this.#partitionCount, this.#assignor.roomCount);
  }

  addClass(): Promise<number> {
    const added = this.#adding.then(async () => {
      const room = await openEventTopic(this.#ports, this.#options, this.classCount);
      if (classesMax <= room) throw new RejectedError('too-many-classes');
      this.#partitionCount = await openEventTopic(this.#ports, this.#options, room + 1);
      if (this.#consumer === undefined) await this.#take(room);
      else this.#rebalanceUntilLed(room);
      return room;
    });
    this.#adding = added.catch(() => undefined);
    return added;
  }

  /** Empty if another server leads room 0. */
  get platforms(): readonly Platform[] {
    return this.classroom(0)?.platforms ?? [];
  }

  async sendScore(link: GradeLink, score: Score): Promise<void> {
    const platform = this.platforms.find(
      ({ issuer, clientId }) => issuer === link.issuer && clientId === link.clientId,
    );
    if (platform === undefined || this.#ports.sendScore === undefined)
      throw new Error('The platform is not registered on this server.');
    await this.#ports.sendScore(platform, link, score);
  }

  /** The group's leader may not know the new partition at the first try. */
  #rebalanceUntilLed(room: number): void {
    if (this.#isClosed || this.leaderOf(room) !== undefined) return;
    this.#consumer?.enforceRebalance();
    this.#ports.scheduler.after(3 * retryMs, () => this.#rebalanceUntilLed(room));
  }

  /** Returns the room for a browser's first message. Room 0 refuses the codes and tokens that lead nowhere. */
  roomOf(entry: EntryMessage | undefined, address: string): number {
    if (entry === undefined) return 0;
    const room = roomOfEntry(entry, this.roomCount);
    // The owner may know a new class before this server does.
    const named = room < this.classCount || 'room' in entry ? room : 0;
    return entry.type === 'sign-in' ? this.#roomOfPersonalCode(entry.code, named, address) : named;
  }

  /** The printed codes of a restored class name the room that it had on its old server. */
  #roomOfPersonalCode(code: string, named: number, address: string): number {
    const first = this.classroom(named);
    if (first?.mayTry(address) !== true || first.opensWith(code, 'any')) return named;
    const rooms = [...this.#led.keys()];
    return rooms.findLast((room) => this.classroom(room)?.opensWith(code, 'restored')) ?? named;
  }

  /** Returns whether this is or was the address of a server that shares the cluster. */
  isServer(url: string): boolean {
    return this.#assignor.isKnown(url);
  }

  /** Returns the class in this room. Undefined if this server does not lead it. */
  classroom(room: number): Classroom | undefined {
    const led = this.#led.get(room);
    return led?.isOpen === true ? led.classroom : undefined;
  }

  /** Returns the address of the server that leads this room, as far as this server knows. */
  leaderOf(room: number): string | undefined {
    return this.#assignor.leaderOf(room);
  }

  /** Closes all rooms. Other servers take them over at once. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#watch?.dispose();
    const logs = [...this.#led.values()].map(({ log }) => log);
    for (const room of [...this.#led.keys()]) this.#drop(room);
    await Promise.all([...logs, this.#blobs].map((each) => each.close()));
    await Promise.all([...this.#clusters.values()].map((cluster) => cluster.close()));
    await this.#following;
    if (this.#options.url !== undefined) await this.#remove(this.#options.url);
  }

  /** Joins the group of servers. Resolves when the rooms of this server are open. */
  #join(url: string): Promise<void> {
    const { bootstrapServers, topic } = this.#options;
    const properties = {
      ...membership,
      'bootstrap.servers': bootstrapServers,
      // Other servers remove a dead member by this id. A server that restarts replaces its old membership.
      'group.instance.id': instanceIdOf(url),
    };
    const consumer = new Consumer(this.#ports, properties, [this.#assignor]);
    this.#consumer = consumer;
    this.#watch = watchServers(this.#ports, {
      servers: () => this.servers.filter((server) => server !== url),
      onDead: (server) => void this.#remove(server),
    });
    return new Promise((resolve) => {
      consumer.subscribe([topic], {
        onAssigned: (partitions) => {
          // Each room reads its own events.
          consumer.pause(partitions);
          void this.#lead(partitions.map(({ partition }) => partition)).then(resolve);
        },
      });
      this.#following = this.#follow(consumer);
    });
  }

  async #follow(consumer: Consumer): Promise<void> {
    while (!this.#isClosed) {
      try {
        await consumer.poll(pollMs);
      } catch (error) {
        this.#ports.warn(`This server could not join the others: ${error}`);
        await sleep(this.#ports.scheduler, retryMs);
      }
    }
    await consumer.close();
  }

  /** Tells the group that a server has gone. Otherwise it would wait for a restart. */
  async #remove(url: string): Promise<void> {
    const { bootstrapServers } = this.#options;
    const admin = Admin.create(this.#ports, {
      'bootstrap.servers': bootstrapServers,
      'default.api.timeout.ms': '5000',
    });
    const member = { memberId: '', clientId: '', host: '', assignment: [] };
    try {
      await new GroupAdmin(admin).removeMembers(membership['group.id'], [
        { ...member, groupInstanceId: instanceIdOf(url) },
      ]);
    } catch {
      // The group notices it after a few seconds.
    } finally {
      admin.close();
    }
  }

  /** Leads exactly these rooms. Resolves when it has tried to open them. */
  async #lead(rooms: readonly number[]): Promise<void> {
    for (const room of [...this.#led.keys()]) if (!rooms.includes(room)) this.#drop(room);
    for (const [room, cluster] of this.#clusters) {
      if (!rooms.includes(room)) cluster.close().catch((error) => this.#ports.warn(String(error)));
    }
    const missing = rooms.filter((room) => !this.#led.has(room));
    await Promise.all(missing.map((room) => this.#take(room).catch(() => undefined)));
  }

  /** Opens the class in a room. Rejects if its events cannot be read. Then tries again later. */
  async #take(room: number): Promise<void> {
    const { secret, learnersMax, retentionMs, roomCount, formerSteps } = this.#options;
    const log = new KafkaEventLog(this.#ports, this.#options, room);
    const cluster = this.#clusters.get(room) ?? this.#ports.clusterOf(room);
    this.#clusters.set(room, cluster);
    const instructorToken = instructorTokenFor(room, secret, roomCount);
    const classroom = new Classroom(
      {
        ...this.#ports,
        log,
        cluster,
        blobs: this.#blobs,
        host: this,
        address: { room, roomCount },
      },
      { ownerToken: secret, instructorToken, learnersMax, retentionMs, formerSteps },
    );
    const led: LedRoom = { classroom, log, isOpen: false };
    this.#led.set(room, led);
    try {
      await classroom.open();
    } catch (error) {
      this.#lose(room, led, error);
      throw error;
    }
    led.isOpen = true;
    this.#confirmLater(room, led);
  }

  /** Asks the log now and then, so that a server that no longer leads a room notices it also in a silent class. */
  #confirmLater(room: number, led: LedRoom): void {
    if (this.#led.get(room) !== led) return;
    led.timer = this.#ports.scheduler.after(confirmEveryMs, () => {
      led.log.confirmWriter().then(
        () => this.#confirmLater(room, led),
        (error) => this.#lose(room, led, error),
      );
    });
  }

  /** The log accepts no more events of this server. Closes the room and asks for it again. */
  #lose(room: number, led: LedRoom, error: unknown): void {
    if (this.#led.get(room) !== led) return;
    this.#drop(room);
    this.#ports.warn(`The class in room ${room} is closed for now: ${error}`);
    this.#ports.scheduler.after(retryMs, () => {
      if (this.#isClosed) return;
      // Another server may lead the room by now. Only the group knows.
      if (this.#consumer !== undefined) this.#consumer.enforceRebalance();
      else this.#take(room).catch(() => undefined);
    });
  }

  /** Disconnects everybody in the room. Their browsers connect again and find the server that leads it now. */
  #drop(room: number): void {
    const led = this.#led.get(room);
    this.#led.delete(room);
    led?.timer?.dispose();
    led?.classroom.close();
    led?.log.close().catch(() => undefined);
  }
}

/** Kafka allows only these characters. */
function instanceIdOf(url: string): string {
  return url.replaceAll(/[^a-zA-Z0-9.-]+/g, '-');
}
