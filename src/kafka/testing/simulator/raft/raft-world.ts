import { FileError } from '../../../../base/file-system.ts';
import { SeededRandom } from '../../../../base/host/virtual/seeded-random.ts';
import { VirtualClock } from '../../../../base/host/virtual/virtual-clock.ts';
import type { VirtualProcess } from '../../../../base/host/virtual/virtual-process.ts';
import { VirtualScheduler } from '../../../../base/host/virtual/virtual-scheduler.ts';
import type { Random } from '../../../../base/random.ts';
import type { QuorumEffect } from '../../../raft/quorum/quorum-types.ts';
import type { RaftRequest, RaftResponse } from '../../../raft/quorum/raft-messages.ts';
import { NotLeaderError, type RaftListener } from '../../../raft/raft-listener.ts';
import { voterOf } from '../dynamic-voters.ts';
import { noMicrotaskIsLeft } from '../settle.ts';
import { plainTraits, type Traits } from '../simulation.ts';
import { Story } from '../story.ts';
import type { Finding, Report } from '../theorems/theorem.ts';
import { MessageNetwork } from './message-network.ts';
import { type RaftDefects, type RaftLife, RaftMachine, type RaftWitness } from './raft-machine.ts';
import { RaftTeller } from './raft-teller.ts';
import { RaftTheorems } from './raft-theorems.ts';

const VOTER_CHANGE_TIMEOUT_MS = 5000;

export interface RaftWorldOptions {
  readonly seed: number;
  readonly nodes: number;
  /** Also describes votes and replication. */
  readonly isDetailed?: boolean;
  readonly traits?: Traits;
  readonly defects?: RaftDefects;
}

/** A quorum of replicas on virtual machines, with theorems that check it. */
export class RaftWorld implements RaftWitness {
  readonly clock = new VirtualClock();
  readonly scheduler = new VirtualScheduler(this.clock, { settle: noMicrotaskIsLeft });
  readonly random: Random;
  readonly network: MessageNetwork;
  readonly story = new Story(this.clock);
  readonly theorems: RaftTheorems;
  readonly machines: readonly RaftMachine[];
  /** The first broken theorem. */
  finding: Finding | undefined;
  /** Called when a replica has ended by itself. */
  onDown: (machine: RaftMachine) => void = () => undefined;
  /** Called when a replica is elected. */
  onLeader: (machine: RaftMachine) => void = () => undefined;
  leaderCount = 0;
  /** The number of confirmed changes of the voters. */
  voterChangeCount = 0;
  readonly #teller: RaftTeller;
  /** Processes that are writing a snapshot. Each writes only one at a time. */
  readonly #snapshotting = new WeakSet<VirtualProcess>();
  /** The number of values that each leader has appended in each epoch. */
  readonly #appended = new Map<string, number>();

  constructor({ seed, nodes, isDetailed = false, ...rest }: RaftWorldOptions) {
    const { traits = plainTraits, defects = {} } = rest;
    this.random = new SeededRandom(seed);
    this.network = new MessageNetwork(this.scheduler, this.random);
    this.#teller = new RaftTeller(this.story, { isDetailed });
    this.theorems = new RaftTheorems(this.report);
    const voters = Array.from({ length: nodes }, (_, index) => index + 1);
    const { clock, scheduler, network, random } = this;
    const parts = { clock, scheduler, network, random, witness: this, traits, defects };
    this.machines = voters.map((id) => new RaftMachine({ id, voters, ...parts }));
  }

  readonly report: Report = (finding) => {
    this.finding ??= finding;
  };

  async format(): Promise<void> {
    for (const machine of this.machines) await machine.format();
  }

  get lives(): readonly RaftLife[] {
    return this.machines.flatMap(({ life }) => (life === undefined ? [] : [life]));
  }

  /** The running leader with the highest epoch. */
  get leader(): RaftLife | undefined {
    const leaders = this.lives.filter(({ raft }) => raft.role.kind === 'leader');
    return leaders.sort((a, b) => b.raft.role.epoch - a.raft.role.epoch)[0];
  }

  /** Appends a unique value on a leader. Returns true if the leader has accepted it. */
  append(life: RaftLife): boolean {
    const { raft, name, process } = life;
    const { epoch } = raft.role;
    if (process.isPaused) return false;
    const writer = `${name}@${epoch}`;
    let isTaken = false;
    // After a pause, a process first handles its waiting events. So take the number only when this
    // runs.
    process.run(() => {
      const sequence = this.#appended.get(writer) ?? 0;
      try {
        raft.append(epoch, [new TextEncoder().encode(`${writer}#${sequence}`)]);
        isTaken = true;
        this.#appended.set(writer, sequence + 1);
      } catch (error) {
        // A replica with a full disk ends by itself.
        if (!(error instanceof NotLeaderError || error instanceof FileError)) throw error;
      }
    });
    return isTaken;
  }

  /** Writes a snapshot of all records that the replica has read. */
  snapshot({ id, process, raft, reader, log }: RaftLife): void {
    const { endOffset } = reader;
    if (process.isPaused || this.#snapshotting.has(process)) return;
    if (endOffset <= log.startOffset || (raft.highWatermark ?? 0) < endOffset) return;
    const machine = this.machines.find((candidate) => candidate.id === id);
    this.#snapshotting.add(process);
    raft.createSnapshot(endOffset, reader.snapshot()).then(
      () => this.#snapshotting.delete(process),
      (error: unknown) => {
        if (machine !== undefined && process.isAlive) this.fault(machine, error);
      },
    );
  }

  /** Asks a leader to add a machine to the voters, or to remove it (KIP-853). */
  changeVoters({ name, process, raft }: RaftLife, machine: RaftMachine): void {
    process.run(() => {
      const voter = voterOf(machine.id);
      const isVoter = raft.voterSet.some(({ id }) => id === machine.id);
      const what = isVoter ? `remove ${machine.name} from` : `add ${machine.name} to`;
      this.story.tell(`${name} is asked to ${what} the voters`);
      const timeoutMs = VOTER_CHANGE_TIMEOUT_MS;
      const work = raft.changeVoters(
        isVoter ? { kind: 'remove', key: voter, timeoutMs } : { kind: 'add', voter, timeoutMs },
      );
      work.then(
        ({ errorCode }) => {
          if (errorCode === 'NONE') this.voterChangeCount++;
          this.story.tell(`${name} answers ${errorCode} to who asked to ${what} the voters`);
        },
        (error: unknown) => {
          if (process.isAlive) this.theorems.fault.hasFailed(name, error);
        },
      );
    });
  }

  effect(life: RaftLife, effect: QuorumEffect): void {
    this.#teller.effect(life, effect);
    this.theorems.observe(life, life.raft.role.epoch, effect);
    if (effect.kind !== 'become' || effect.role.kind !== 'leader') return;
    this.leaderCount++;
    const machine = this.machines.find(({ id }) => id === life.id);
    if (machine !== undefined) this.onLeader(machine);
  }

  answered(life: RaftLife, to: number, request: RaftRequest, response: RaftResponse): void {
    this.#teller.answered(life, to, request, response);
  }

  listenerOf(life: RaftLife): RaftListener {
    const { theorems } = this;
    return {
      handleCommit: (batch) => theorems.hears(life, batch),
      handleLoadSnapshot: (snapshot) => theorems.hearsSnapshot(life, snapshot),
      handleLeaderChange: ({ leaderId, epoch }) => {
        if (leaderId === life.id) theorems.hearsOfOwnLeadership(life, epoch);
      },
    };
  }

  /** A replica may end by itself only if its disk has failed. */
  fault(machine: RaftMachine, error: unknown): void {
    const hasExcuse = machine.disk.hasBeenFull;
    const reason = error instanceof Error ? error.message : String(error);
    this.story.tell(`${machine.name} cannot go on: ${reason}`);
    machine.kill();
    if (!hasExcuse) this.theorems.fault.hasFailed(machine.name, error);
    this.onDown(machine);
  }
}
