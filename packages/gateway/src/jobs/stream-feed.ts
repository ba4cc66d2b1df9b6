/**
 * Polls for jobs on behalf of a group of job streams that accept the same jobs. Each poll is made for the stream with the lowest
 * load (spec 01 §4.4). Only one poll runs at a time, and none while the stream's worker is polling by itself. A timer checks
 * whether the jobs that were pushed to the streams have ended.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { CROSSING_POLL_MS, HELD_JOB_CHECK_MS, NEXT_POLL_WAIT_MS } from '../limits.js';
import type { RoundResult, RunRound } from './activation-round.js';
import type { HeldJob, HeldJobs } from './held-jobs.js';
import { type Poll, type PollClient, type PolledJob, type PollRequest, workerIdOf } from './poll.js';
import { StreamRoom } from './stream-room.js';
import type { StreamedClient } from './streamed-client.js';
import type { UndeliveredJobs } from './undelivered-jobs.js';

export interface FedStream {
  readonly request: PollRequest;
  readonly streamed: StreamedClient;
  /** Sends a job to the stream. Resolves to false if the job has to be yielded. */
  deliver(job: PolledJob): Promise<boolean>;
}

export interface FeedDependencies {
  readonly heldJobs: HeldJobs;
  readonly undelivered: UndeliveredJobs;
  readonly runtime: Runtime;
  /**
   * The interval, in ms, at which the gateway checks whether the jobs that it has pushed to streams have ended. It applies only
   * while no further job is waiting to be pushed.
   */
  readonly probeMs: number;
  readonly runRound: RunRound;
}

interface Worker {
  readonly id: string;
  readonly rooms: Set<StreamRoom>;
  /** The unfinished jobs that the worker got from its own polls. */
  readonly jobs: Set<HeldJob>;
  /** The time by which the worker is expected to poll again. Undefined if it has backed off or never polls. */
  nextPollMs?: number | undefined;
  round?: Promise<RoundResult> | undefined;
}

interface Member {
  readonly stream: FedStream;
  readonly worker: Worker;
  readonly room: StreamRoom;
}

export class StreamFeed {
  /** The streams of this feed, with the one that got jobs most recently last. */
  readonly #members = new Map<FedStream, Member>();
  readonly #workers = new Map<string, Worker>();
  #mayHaveJobs = false;
  #isRunning = false;
  #isChecking = false;
  #lastPollMs = Number.NEGATIVE_INFINITY;
  #probeTimer: Timer;
  #retryTimer: Timer | undefined;

  constructor(
    private readonly scopeId: string,
    private readonly openPolls: ReadonlyMap<string, number>,
    private readonly dependencies: FeedDependencies,
  ) {
    this.#probeTimer = this.#probeIn(NEXT_POLL_WAIT_MS);
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  /** Yields the requests of the streams that have capacity for a job. */
  *requests(): Generator<PollRequest> {
    for (const { stream, room } of this.#members.values())
      if (stream.streamed.takesJobs && room.free(this.#nowMs, false) > 0) yield stream.request;
  }

  add(stream: FedStream): void {
    const id = workerIdOf(stream.request);
    const worker: Worker = this.#workers.get(id) ?? { id, rooms: new Set(), jobs: new Set() };
    const room = new StreamRoom(stream.request.peer?.connection);
    worker.rooms.add(room);
    this.#workers.set(id, worker);
    this.#members.set(stream, { stream, worker, room });
  }

  /** Removes a stream. Returns false if it was already removed. */
  remove(stream: FedStream): boolean {
    const member = this.#members.get(stream);
    if (member === undefined) return false;
    const { worker, room } = member;
    this.#members.delete(stream);
    worker.rooms.delete(room);
    if (worker.rooms.size === 0) this.#workers.delete(worker.id);
    for (const job of [...room.jobs.keys(), ...(worker.rooms.size === 0 ? worker.jobs : [])])
      this.dependencies.heldJobs.end(job);
    if (this.isEmpty) for (const timer of [this.#probeTimer, this.#retryTimer]) timer?.cancel();
    return true;
  }

  close(): void {
    for (const stream of this.#members.keys()) this.remove(stream);
  }

  jobsAvailable(): void {
    this.#mayHaveJobs = true;
    void this.#run(true);
  }

  /**
   * Activates jobs for a poll request of a worker that may also have job streams. The request's `maxJobs` is reduced by the
   * number of jobs just sent on those streams, because the worker had not seen them when it polled.
   */
  async runOwnPoll({ request, client }: Poll): Promise<RoundResult> {
    const worker = this.#workers.get(workerIdOf(request));
    await worker?.round;
    const crossing = roomsBeside(request, worker)
      .flatMap(({ jobs }) => [...jobs.keys()])
      .filter(({ sinceMs }) => this.#nowMs - sinceMs < CROSSING_POLL_MS);
    const maxJobs = request.maxJobs - crossing.length;
    if (crossing.length > 0 && maxJobs < 1) return { kind: 'delivered' };
    return this.dependencies.runRound({ request: { ...request, maxJobs }, client });
  }

  pollDelivered(request: PollRequest, jobs: readonly PolledJob[]): void {
    const worker = this.#workers.get(workerIdOf(request));
    if (worker === undefined) return;
    const rooms = roomsBeside(request, worker);
    for (const room of rooms) room.polledJobs += jobs.length;
    for (const { key } of jobs) {
      const job = this.dependencies.heldJobs.watch(key, request.timeoutMs, (isReported) => {
        worker.jobs.delete(job);
        if (isReported && worker.nextPollMs !== undefined)
          worker.nextPollMs = this.#nowMs + NEXT_POLL_WAIT_MS;
        for (const room of rooms) room.ended(job, isReported, this.#nowMs);
        if (worker.nextPollMs === undefined) void this.#run(false);
      });
      worker.jobs.add(job);
    }
  }

  pollEnded(request: PollRequest, hasJobs: boolean): void {
    this.#lastPollMs = this.#nowMs;
    const worker = this.#workers.get(workerIdOf(request));
    if (worker === undefined) return;
    for (const room of roomsBeside(request, worker)) room.maxJobs = Math.max(request.maxJobs, 1);
    worker.nextPollMs = hasJobs || request.waitMs > 0 ? this.#nowMs + NEXT_POLL_WAIT_MS : undefined;
    if (worker.nextPollMs === undefined) void this.#run(false);
  }

  get #nowMs(): number {
    return this.dependencies.runtime.monotonicMs();
  }

  /** The streams that the gateway may poll for now, because their workers have no poll open and are not expected to send one. */
  get #candidates(): readonly Member[] {
    const nowMs = this.#nowMs;
    return [...this.#members.values()].filter(
      ({ stream, worker: { id, nextPollMs = 0 } }) =>
        nextPollMs <= nowMs && !this.openPolls.has(id) && stream.streamed.takesJobs,
    );
  }

  #probeIn(delayMs: number): Timer {
    const { runtime, heldJobs, probeMs } = this.dependencies;
    return runtime.after(delayMs, () => {
      this.#probeTimer = this.#probeIn(probeMs);
      void heldJobs.check(jobsOf([...this.#members.values()]));
      this.jobsAvailable();
    });
  }

  /**
   * Polls for the streams for as long as jobs may be available and a stream has capacity.
   * @param checksJobs whether to ask the partitions afterwards if the jobs that fill the streams have ended
   */
  async #run(checksJobs: boolean): Promise<void> {
    if (this.#isRunning || !this.#mayHaveJobs) return;
    this.#isRunning = true;
    // Wait a tick, so that the job report that freed the capacity reaches its partition first.
    await Promise.resolve();
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      this.#mayHaveJobs = false;
      const result = await this.#feed(next.member, next.maxJobs);
      const isExhausted = result.kind === 'empty' && result.exhausted;
      this.#mayHaveJobs ||= isExhausted || result.kind === 'delivered' || result.kind === 'client-gone';
      if (isExhausted) break;
    }
    this.#isRunning = false;
    if (!this.#mayHaveJobs || this.isEmpty) return;
    this.#retryTimer ??= this.dependencies.runtime.after(HELD_JOB_CHECK_MS, () => {
      this.#retryTimer = undefined;
      void this.#run(true);
    });
    if (!checksJobs || this.#isChecking) return;
    this.#isChecking = true;
    await this.dependencies.heldJobs.check(jobsOf(this.#candidates));
    this.#isChecking = false;
  }

  #next(): { readonly member: Member; readonly maxJobs: number } | undefined {
    if (!this.#mayHaveJobs) return undefined;
    const nowMs = this.#nowMs;
    const isPollOpen = this.openPolls.has(this.scopeId);
    const isPolled = isPollOpen || nowMs - this.#lastPollMs < this.dependencies.probeMs;
    const skipsSuspects = isPolled || [...this.#members.values()].some(({ room }) => !room.isSuspect(nowMs));
    // While a worker has a long poll open, it is known to have capacity and should get the jobs. A job stream then gets a job
    // only if it currently holds none.
    const freeOf = ({ room }: Member) =>
      isPollOpen ? 1 - room.load : room.free(nowMs, !isPolled && this.#members.size === 1);
    const ready = this.#candidates.filter(
      (each) => freeOf(each) > 0 && !(skipsSuspects && each.room.isSuspect(nowMs)),
    );
    if (ready.length === 0) return undefined;
    const member = ready.reduce((least, each) => (each.room.load < least.room.load ? each : least));
    return { member, maxJobs: Math.ceil(freeOf(member) / ready.length) };
  }

  async #feed(member: Member, maxJobs: number): Promise<RoundResult> {
    const { stream, worker } = member;
    const members = this.#members;
    const client: PollClient = {
      get gone() {
        return !members.has(stream) || stream.streamed.client.gone;
      },
      send: (jobs) => {
        members.delete(stream);
        members.set(stream, member);
        for (const job of jobs) void this.#deliver(member, job);
      },
      complete: () => undefined,
      fail: () => undefined,
    };
    worker.round = this.dependencies.runRound({ request: { ...stream.request, maxJobs }, client });
    return worker.round;
  }

  async #deliver({ stream, room }: Member, polled: PolledJob): Promise<void> {
    const { heldJobs, undelivered } = this.dependencies;
    heldJobs.endAll(polled.key, false);
    const job = heldJobs.watch(polled.key, stream.request.timeoutMs, (isReported) => {
      room.ended(job, isReported, this.#nowMs);
      void this.#run(false);
    });
    room.add(job);
    if (!(await stream.deliver(polled).catch(() => false))) undelivered.yieldJobs([polled], 'CLIENT_GONE');
  }
}

/**
 * Returns the capacity trackers of the worker's job streams that share a connection with the poll request. If no stream shares
 * it, as for a REST poll, it returns the trackers of all the worker's streams.
 */
function roomsBeside({ peer }: PollRequest, worker: Worker | undefined): readonly StreamRoom[] {
  const rooms = [...(worker?.rooms ?? [])];
  const connected = rooms.filter(({ connection }) => connection === peer?.connection);
  return connected.length > 0 ? connected : rooms;
}

function jobsOf(members: readonly Member[]): readonly HeldJob[] {
  const workers = new Set(members.map(({ worker }) => worker));
  return [
    ...members.flatMap(({ room }) => [...room.jobs.keys()]),
    ...[...workers].flatMap(({ jobs }) => [...jobs]),
  ];
}
