// One replica among scripted others: when it leads, when it gives way, and what its heartbeats say (ADR 35).
import { once } from 'node:events';
import { setImmediate as afterPromises } from 'node:timers/promises';
import { LogError } from '@grevy/log';
import { InvariantError } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { KnownConfiguration } from '@grevy/scaling';
import { describe, expect, it, vi } from 'vitest';
import { ReplicaSet } from '../src/roles/replica-set.js';
import { ReplicatedPartition } from '../src/roles/replicated-partition.js';
import { FIRST, fitnessOf, FOLLOWER, heartbeatOf, LEADER } from './mock-brokers.js';
import { replace } from './replace.js';

const RESIGNED = { role: 'resigned' };
const GIVES_WAY = ['step down', 'resigned', 'close leader', 'follower'];
const batch = (entry: number, epoch = 1, leader?: object) => ({
  cursor: { entry, epoch, position: 0 },
  epoch,
  leader,
});

/** The replica of broker 1, which is second in line. Its checkpoint is at entry 5 of epoch 1. Nothing here does I/O. */
class Replica {
  runtime = new VirtualRuntime();
  configuration = new KnownConfiguration(FIRST);
  listeners = new Map();
  events = [];
  announced = [];
  attemptsMs = [];
  /** The results of the next attempts to lead; later attempts succeed. */
  results = [];
  #unread = [];

  constructor({ entry = 5, layout, ...options } = {}) {
    if (layout) this.configure(layout);
    const hooks = ['add', 'onHeartbeat', 'whenEnded', 'onRebalance', 'onEligibilityChange'];
    const hook =
      (name: string) =>
      (...parameters) => {
        this.listeners.set(name, parameters.at(-1));
        return () => this.listeners.delete(name);
      };
    this.membership = {
      ...Object.fromEntries(hooks.map((name) => [name, hook(name)])),
      nodeId: 1,
      member: 'm1',
      fitness: fitnessOf(5),
      announce: () => this.announced.push(this.heartbeat),
    };
    const record = (event: string) => this.events.push(event);
    this.partition = new ReplicatedPartition({
      runtime: this.runtime,
      membership: this.membership,
      electionTimeoutMs: 2500,
      replicas: new ReplicaSet(this.configuration, 1, 1),
      log: { partitionId: 1, follow: this.#follow.bind(this), lead: this.#lead.bind(this) },
      load: async () => this.#load(entry, record),
      onRole: record,
      onStepDown: record,
      onFailure: ({ message }) => record(message),
      claimStreams: () => record(`claim at ${this.runtime.now()}`),
      ...options,
    });
  }

  get heartbeat() {
    return this.listeners.get('add')();
  }

  /** @returns the events since the last call */
  async pass(ms = 0) {
    const endMs = this.runtime.now() + ms;
    do await afterPromises();
    while (this.runtime.runNext(endMs - this.runtime.now()));
    this.runtime.advance(endMs - this.runtime.now());
    return this.events.splice(0);
  }

  hear(nodeId: number, replica = {}, fields = {}) {
    this.listeners.get('onHeartbeat')(
      heartbeatOf(nodeId, { partitions: [{ ...FOLLOWER, ...replica }], ...fields }),
    );
  }

  /** Repeats a heartbeat every 500 ms, from now on. */
  keepHearing(...heartbeat) {
    this.hear(...heartbeat);
    this.runtime.after(500, () => this.keepHearing(...heartbeat));
  }

  /** Adds batches to the log, which the replica gets with its next fetch. */
  store(...batches) {
    this.#unread.push(...batches);
  }

  /** Adds batches to the log just before a fetch. */
  append(...batches) {
    this.store(...batches);
    void this.partition.catchUp();
  }

  setIneligible(isIneligible = true) {
    this.membership.isIneligible = isIneligible;
    this.listeners.get('onEligibilityChange')();
  }

  configure({ order = [0, 1, 2], state = 'ACTIVE', pending }) {
    const replicas = order.map((brokerId, rank) => ({
      brokerId,
      priority: 9 - rank,
      state: brokerId === 1 ? state : 'ACTIVE',
    }));
    this.configuration.update({
      ...FIRST,
      version: this.configuration.current.version + 1,
      partitions: [{ ...FIRST.partitions[0], replicas }],
      pendingChange: pending && { pending },
    });
  }

  async close() {
    void this.partition.close().then(() => this.events.push('closed'));
    const events = await this.pass();
    expect([this.listeners.size, this.runtime.nextInMs]).toEqual([0, undefined]);
    return events;
  }

  async *#follow(_cursor, signal, { pause }) {
    const aborted = once(signal, 'abort');
    while (!signal.aborted) {
      const next = this.#unread.shift();
      if (next instanceof Error) throw next;
      if (next === undefined) await Promise.race([pause(true), aborted]);
      else yield next;
    }
  }

  async #lead({ entry, epoch, position }, _leader, _timeoutMs, transfer) {
    this.attemptsMs.push(this.runtime.now());
    Object.assign(this, { transfer, writer: { epoch: epoch + 1 } });
    return {
      kind: 'leading',
      writer: this.writer,
      at: { entry: entry + 1, position },
      ...(await this.results.shift()),
    };
  }

  #load(entry: number, record) {
    record('load');
    return {
      cursor: { entry, epoch: 1 },
      apply({ cursor }) {
        this.cursor = cursor;
        record(`apply ${cursor.entry}`);
      },
      close: () => record('close follower'),
      abandon: () => record('abandon'),
      lead: ({ epoch }) => ({
        fenced: new Promise((fence, fail) => Object.assign(this, { fence, fail })),
        stepDown: () => record('step down') && { epoch, entry: 9 },
        close: () => record('close leader'),
      }),
    };
  }
}

async function follower(options?: object) {
  const replica = new Replica(options);
  expect(await replica.pass()).toEqual(['load']);
  return replica;
}

/** Leads epoch 2, and the time is 1,000 ms. */
async function leader(options?: object) {
  const replica = await follower(options);
  expect(await replica.pass(1000)).toEqual(['leader']);
  return replica;
}

describe('a follower', () => {
  it.each([
    ['falls silent', 2500, () => {}],
    ['sends one more heartbeat', 3500, (own) => own.hear(0, LEADER)],
    ['has exited', 1000, (own) => own.listeners.get('whenEnded')(0)],
    ['steps down', 1000, (own) => own.hear(0, RESIGNED)],
    ['names this replica', 1000, (own) => own.hear(0, { ...RESIGNED, successor: 1 })],
    [
      'names another replica',
      1150,
      (own) => [2, undefined].map((successor) => own.hear(0, { ...RESIGNED, successor })),
    ],
    ['left an earlier epoch', 2500, (own) => own.hear(0, { ...RESIGNED, epoch: 0 })],
    ['leaves another partition', 2500, (own) => own.hear(0, { ...RESIGNED, partitionId: 2 })],
    ['outlives a failed replica', 2500, (own) => own.hear(2, { role: 'failed' })],
    ['has a stale rival', 2500, (own) => own.hear(2, { ...LEADER, epoch: 0 })],
    [
      'is replaced',
      3650,
      (own) => [own.hear(0, { ...RESIGNED, successor: 2 }), own.append(batch(6, 2, heartbeatOf(2)))],
    ],
    ['is replaced by a late attempt of this replica', 1150, (own) => own.append(batch(6, 2, heartbeatOf(1)))],
  ])('whose leader %s after a second tries to lead at %i ms', async (_, atMs, happen) => {
    const own = await follower();
    own.hear(0, LEADER);
    await own.pass(1000);
    happen(own);
    await own.pass(5000);
    expect([own.attemptsMs, own.transfer]).toEqual([[atMs], undefined]);
  });

  it.each([
    [0, 0, { partitionId: 2 }, 5150],
    [0, 0, {}, 5150],
    [0, 0, { role: 'failed' }, 650],
    [0, 0, { isUnhealthy: true }, 650],
    [0, 2, {}, 650],
    [5, 0, {}, 650],
  ])(
    'at entry %i that hears only broker %i with %j tries to lead at %i ms',
    async (entry, nodeId, replica, atMs) => {
      const own = await follower({ entry });
      own.keepHearing(nodeId, { isCaughtUp: false, ...replica });
      await own.pass(6000);
      expect(own.attemptsMs).toEqual([atMs]);
    },
  );

  it('does not depose a leader that another replica follows, and reports that it has none', async () => {
    const own = await follower();
    own.keepHearing(2);
    await own.pass(14_999);
    expect(own.heartbeat.isUnhealthy).toBeUndefined();
    await own.pass(1);
    expect([own.heartbeat.isUnhealthy, own.attemptsMs]).toEqual([true, []]);
    own.hear(0, LEADER);
    expect(own.heartbeat.isUnhealthy).toBeUndefined();
  });

  it('retries an unavailable log after a pause, and reads to its end before the next attempt', async () => {
    const own = await follower();
    own.results.push({ kind: 'unavailable' }, { kind: 'behind', lastEntry: 7 });
    own.hear(0, LEADER);
    own.hear(0, { ...RESIGNED, finalEntry: 7 });
    await own.pass(1000);
    own.append(batch(6));
    expect([await own.pass(10), own.heartbeat.finalEntry]).toEqual([['apply 6'], undefined]);
    own.append(batch(7));
    expect(await own.pass()).toEqual(['apply 7', 'leader']);
    expect([own.attemptsMs, own.transfer]).toEqual([[0, 100, 1010], { epoch: 1, entry: 7 }]);
    expect(own.announced).toStrictEqual([{ ...LEADER, epoch: 2, entry: 8 }]);
  });

  it.each([
    ['a heartbeat', 999, [], (own) => own.hear(0, { ...LEADER, entry: 7, position: 1_999 })],
    ['a heartbeat without new entries', 2000, [], (own) => own.hear(0, { ...LEADER, entry: 6 })],
    ['nothing', 1000, ['apply 7'], () => {}],
    ['a long backlog', 0, ['apply 7'], (own) => own.hear(0, { ...LEADER, entry: 7, position: 2_000 })],
    ['a new epoch', 0, ['apply 7'], (own) => own.hear(2, { epoch: 2 })],
    [
      'a query',
      0,
      ['apply 7', 'respond'],
      (own) => own.partition.catchUp().then(() => own.events.push('respond')),
    ],
    ['a failover', 0, ['apply 7', 'leader'], (own) => own.hear(0, RESIGNED)],
  ])('that waits for its next fetch reacts to %s within %i ms with %j', async (_, ms, events, happen) => {
    const own = await follower();
    own.append(batch(6, 1, heartbeatOf(0)));
    await own.pass();
    own.store(batch(7));
    happen(own);
    expect(await own.pass(ms)).toEqual(events);
  });

  it('is caught up only with the newest leader, and starts anew when the log was compacted', async () => {
    const own = await follower({ isStalled: () => true });
    own.hear(0, { ...LEADER, entry: 6 });
    own.hear(2, { ...LEADER, epoch: 0 });
    expect(own.heartbeat).toMatchObject({ entry: 5, isCaughtUp: false });
    own.append(batch(6));
    await own.pass(100);
    own.hear(0, { ...LEADER, entry: 6 });
    own.partition.stepDown('only a leader can');
    expect(own.heartbeat).toStrictEqual({ ...FOLLOWER, entry: 6 });
    own.append(new LogError('TRIMMED', 'compacted'));
    expect([await own.pass(), own.heartbeat.isCaughtUp]).toEqual([['abandon', 'load'], false]);
    own.store(batch(6));
    expect(await own.close()).toEqual(['apply 6', 'close follower', 'closed']);
  });

  it.each([
    ['damaged', (own) => own.append(new LogError('CORRUPT', 'damaged'))],
    ['a new epoch', (own) => own.results.push({ writer: { epoch: 1 } })],
    ['the whole log', (own) => own.results.push({ at: { position: 9 } })],
  ])('fails for good with the error "%s"', async (message, happen) => {
    const own = await follower();
    happen(own);
    expect(await own.pass(1000)).toEqual(['abandon', 'failed', expect.stringContaining(message)]);
    expect(own.announced).toMatchObject([{ role: 'failed', isCaughtUp: false }]);
  });

  it.each([
    [new Error('aborted'), []],
    [new InvariantError('broken'), ['failed', expect.stringContaining('broken')]],
  ])('that closes reports only a broken invariant: %s', async (error, events) => {
    expect(await new Replica({ load: () => Promise.reject(error) }).close()).toEqual([...events, 'closed']);
  });

  it('neither reads nor leads nor claims streams while its broker is ineligible', async () => {
    const own = await follower();
    own.keepHearing(0, LEADER, { fitness: fitnessOf(2000) });
    own.setIneligible();
    await own.pass();
    own.append(batch(6));
    expect([await own.pass(6000), own.heartbeat.isCaughtUp]).toEqual([[], false]);
    own.setIneligible(false);
    expect(await own.pass(10_500)).toEqual(['apply 6', 'claim at 6500', 'claim at 16500']);
  });

  it.each([
    ['JOINING', [[{ kind: 'pause-processing' }]], { change: 'JOINING', isProcessingPaused: true }],
    ['ACTIVE', [], {}],
  ])(
    'that is %s takes over these pauses of the leader before it is caught up: %j',
    async (state, operations, reported) => {
      const pauses = {};
      const operate = vi.fn(() => Promise.resolve().then(() => (pauses.isProcessingPaused = true)));
      const own = await follower({ layout: { state }, pausable: { pauses: () => pauses, operate } });
      own.hear(0, { ...LEADER, isProcessingPaused: true });
      own.keepHearing(0, { ...LEADER, isProcessingPaused: true });
      expect(own.heartbeat.isCaughtUp).toBe(state === 'ACTIVE');
      await own.pass(500);
      expect([operate.mock.calls, own.heartbeat]).toEqual([
        operations,
        { ...FOLLOWER, epoch: 0, ...reported },
      ]);
    },
  );

  it('gives way at once if its broker became ineligible during the election', async () => {
    const own = await follower();
    own.results.push(new Promise((resolve) => own.runtime.after(1000, resolve)));
    await own.pass(900);
    own.setIneligible();
    expect(await own.pass(100)).toEqual(['leader', ...GIVES_WAY]);
  });
});

describe('a leader', () => {
  it.each([true, false])('reports its confirmed entry, and its faults: %s', async (has) => {
    const own = await leader({
      neededPosition: () => 3,
      isUnhealthy: () => has,
      isBlocked: () => has,
      isStalled: () => has,
    });
    own.writer.confirmed = { entry: 8 };
    await own.pass(20_000);
    expect(own.heartbeat).toStrictEqual({
      ...LEADER,
      epoch: 2,
      entry: 8,
      neededPosition: 3,
      ...(has && { isUnhealthy: true, isBlocked: true, isStalled: true }),
    });
  });

  it.each([
    ['is fenced', (own) => own.fence()],
    ['hears of a later epoch', (own) => own.hear(2, { epoch: 3 })],
  ])('that %s drops its state, and gives its successor four election timeouts', async (_, happen) => {
    const own = await leader();
    own.writer.confirmed = { entry: 8 };
    happen(own);
    expect([await own.pass(), own.heartbeat.entry]).toEqual([['close leader', 'follower', 'load'], 5]);
    own.hear(0, { ...LEADER, epoch: 3 });
    expect(await own.pass(9999)).toEqual([]);
    expect(await own.close()).toEqual(['close follower', 'closed']);
  });

  it.each([
    ['is ineligible', (own) => own.setIneligible()],
    ['is leaving', (own) => own.configure({ state: 'LEAVING' })],
    ['is no longer listed', (own) => own.configure({ order: [0, 2] })],
  ])('that %s gives way and loads nothing', async (_, happen) => {
    const own = await leader();
    happen(own);
    expect([await own.pass(9000), await own.close()]).toEqual([GIVES_WAY, ['closed']]);
  });

  it('steps down once for each fault, names no successor, and leads again if nobody else does', async () => {
    const own = await leader({ layout: { order: [0, 1] } });
    for (const reason of ['stalled', 'stalled again']) {
      own.hear(0);
      own.partition.stepDown(reason);
      own.partition.stepDown(reason);
      expect(await own.pass(1000)).toEqual([reason, ...GIVES_WAY, 'load', 'leader']);
    }
    expect(own.announced[1]).toEqual({
      ...RESIGNED,
      partitionId: 1,
      epoch: 2,
      entry: 6,
      finalEntry: 9,
      isCaughtUp: false,
    });
    expect(own.attemptsMs).toEqual([650, 1300, 2300]);
  });

  it.each([
    [new Error('log closed'), 'follower'],
    [new InvariantError('broken'), 'failed'],
  ])('that meets %s while it steps down becomes %s', async (error, role) => {
    const own = await leader();
    own.partition.stepDown('stalled');
    own.fail(error);
    await own.pass();
    expect(own.partition.role).toBe(role);
  });

  it('leaks no listener, however often it is elected', async () => {
    const [own, emitWarning] = [await leader(), replace(process, 'emitWarning', () => {})];
    for (let epoch = 0; epoch < 12; epoch++) {
      own.partition.stepDown('stalled');
      expect(await own.pass(1000)).toContain('leader');
    }
    expect(emitWarning).not.toHaveBeenCalled();
  });

  const rebalance = (own) => own.listeners.get('onRebalance')();
  const hearing = (replica?, fields?) => (own) => own.keepHearing(0, { epoch: 2, ...replica }, fields);
  const after =
    (...layouts) =>
    (own) => [layouts.map((layout) => own.configure(layout)), own.hear(0), own.hear(2)];
  const PAUSED = { isProcessingPaused: true };
  const pausable = { pauses: () => PAUSED };
  const MORE_LINKS = { fitness: fitnessOf(5, 'abcd') };

  it.each([
    ['a request to rebalance', 1000, {}, rebalance],
    ['that request as the preferred replica', 'never', { layout: { order: [1, 0] } }, rebalance],
    ['a fault of the only replica', 'never', { layout: { order: [1] } }, (own) => own.partition.stepDown('')],
    [
      'a change after which the preferred replica has led',
      'never',
      {},
      (own) => [own.configure({ order: [2, 1] }), own.hear(2, LEADER), own.hear(2)],
    ],
    ['new priorities', 1000, {}, after({ order: [2, 1, 0] })],
    [
      'a change that still has steps',
      'never',
      {},
      after({ order: [2, 1, 0], pending: [{}, { partitionId: 1 }] }),
    ],
    [
      'a change that has ended',
      1000,
      { layout: { pending: [{ partitionId: 1 }] } },
      after({ pending: [{ partitionId: 2 }] }),
    ],
    ['the preferred replica', 6000, { rebalanceDelayMs: 3000 }, hearing()],
    ['that replica without rebalancing', 'never', {}, hearing()],
    ['that replica during a change', 'never', { rebalanceDelayMs: 3000, layout: { pending: [] } }, hearing()],
    ['that replica with the same pause', 6000, { rebalanceDelayMs: 3000, pausable }, hearing(PAUSED)],
    [
      'that replica with fewer links',
      'never',
      { rebalanceDelayMs: 5000 },
      hearing({}, { fitness: fitnessOf(5, 'a') }),
    ],
    ['that replica in a new partition', 1000, { rebalanceDelayMs: 3000, entry: 0 }, hearing()],
    [
      'that replica after it has led',
      6000,
      { rebalanceDelayMs: 3000, entry: 0 },
      (own) => [own.hear(0, LEADER), hearing()(own)],
    ],
    ['a replica with more links', 6000, {}, hearing({}, MORE_LINKS)],
    ['such a replica with the same pause', 6000, { pausable }, hearing(PAUSED, MORE_LINKS)],
  ])('gives way for %s at: %s', async (_, atMs, options, happen) => {
    const times = [];
    const own = await follower({
      ...options,
      onRole: (role) => role === 'resigned' && times.push(own.runtime.now()),
    });
    await own.pass(1000);
    happen(own);
    await own.pass(6000);
    expect(times[0] ?? 'never').toBe(atMs);
  });

  it.each([
    ['ACTIVE', 2],
    ['LEAVING', undefined],
  ])(
    'that closes while it is %s names the successor %s before its last checkpoint',
    async (state, successor) => {
      const own = await leader();
      own.hear(0, { entry: 6 });
      own.hear(2, {}, { isIdle: true });
      await own.pass(1000);
      own.configure({ state });
      expect(await own.close()).toEqual(['step down', 'resigned', 'close leader', 'closed']);
      expect([own.announced[1].successor, own.announced[1].finalEntry]).toEqual([successor, 9]);
    },
  );
});
