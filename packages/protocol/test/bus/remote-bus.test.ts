// Both sides of a remote bus, with a channel between them that ends when told to.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import type { CommandOutcome, CommandRequest, PushedJob, Respond } from '../../src/bus/bus.js';
import { BusClient } from '../../src/bus/bus-client.js';
import { BusServer, type PushJob } from '../../src/bus/bus-server.js';
import type { Channel } from '../../src/bus/channel.js';
import { makeKey } from '../../src/key.js';
import { MIN_COMMANDS_TO_GATHER } from '../../src/limits.js';
import { VALUE_TYPES } from '../../src/value-types.js';
import { arbitraryRecord } from '../arbitrary-records.js';

const STREAM = { jobType: 'charge', worker: 'w', timeoutMs: 1, fetchVariables: [], tenantIds: ['<default>'] };

/** One end of a channel in memory. */
class End implements Channel {
  #listener: (bytes: Uint8Array) => void = () => undefined;
  readonly #closed: (() => void)[] = [];
  other: End | undefined;

  send(bytes: Uint8Array): void {
    this.other?.arrived(bytes);
  }
  arrived(bytes: Uint8Array): void {
    this.#listener(bytes);
  }
  onBytes(listener: (bytes: Uint8Array) => void): void {
    this.#listener = listener;
  }
  onClosed(listener: () => void): void {
    this.#closed.push(listener);
  }
  close(): void {
    for (const listener of this.#closed.splice(0)) listener();
  }
}

function connected() {
  const [near, far] = [new End(), new End()];
  near.other = far;
  far.other = near;
  const turns: (() => void)[] = [];
  const timers = new Set<() => void>();
  const runtime = {
    defer: (callback: () => void) => void turns.push(callback),
    after: (_delayMs: number, callback: () => void) => {
      timers.add(callback);
      return { cancel: () => void timers.delete(callback) };
    },
  };
  const received: { readonly command: CommandRequest; readonly respond: Respond }[] = [];
  const posted: CommandRequest[] = [];
  const forgotten: number[] = [];
  const pushes: PushJob[] = [];
  const news: string[] = [];
  const server = new BusServer(far, runtime, {
    submit: (command, respond) => received.push({ command: command as unknown as CommandRequest, respond }),
    forget: (requestId) => forgotten.push(requestId),
    epochOf: () => 3,
    post: (command) => posted.push(command),
    openJobStream: (_, push) => {
      pushes.push(push);
      return { close: () => pushes.splice(pushes.indexOf(push), 1) };
    },
  });
  const client = new BusClient(near, runtime, {
    jobsAvailable: (jobType, partitionId) => news.push(`${jobType} on ${partitionId}`),
    onCommand: (command) => posted.push(command),
    topologyChanged: ({ clusterSize }) => news.push(`${clusterSize} brokers`),
  });
  return {
    client,
    server,
    received,
    posted,
    forgotten,
    pushes,
    news,
    /** Ends the turns of both sides, as often as they have something to say. */
    settle: () => {
      for (let turn = turns.shift(); turn !== undefined; turn = turns.shift()) turn();
    },
    timers,
    close: () => [near, far].forEach((end) => end.close()),
  };
}

const arbitraryCommand = arbitraryRecord.map(
  ({ partitionId, valueType, intent, key, value, authorizedTenants, operationReference }) =>
    ({
      partitionId,
      valueType,
      intent,
      key,
      value,
      authorizedTenants,
      operationReference,
    }) as CommandRequest,
);

it.each([{}, { epoch: 3 }])('tells the partition that the gateway is rejecting, with %o', async (leader) => {
  const bus = connected();
  const [command] = await fc.sample(arbitraryCommand, { numRuns: 1, seed: 1 });
  bus.client.submit({ ...command, ...leader, isGatewayRejecting: true }, () => undefined);
  bus.settle();
  expect(bus.received[0].command).toEqual({ ...command, ...leader, isGatewayRejecting: true });
});

const outcomes: readonly CommandOutcome[] = [
  { kind: 'rejected', rejectionType: 'NOT_FOUND', intent: 'COMPLETE', reason: 'no such job: ü' },
  { kind: 'failed', code: 'RESOURCE_EXHAUSTED', message: 'full' },
  { kind: 'failed', code: 'RESOURCE_EXHAUSTED', message: 'full', isFinal: true },
];

propertyTest(
  'given any commands, then they arrive as they were sent, and the answers as they were given',
  { quick: 10, full: 100 },
  async (numRuns) => {
    await fc.assert(
      fc.property(fc.array(arbitraryCommand, { minLength: 1, maxLength: 20 }), (commands) => {
        const bus = connected();
        const answers: CommandOutcome[] = [];
        commands.forEach((command, index) => {
          bus.client.submit(command, (outcome) => (answers[index] = outcome));
        });
        bus.settle();
        expect(bus.received.map(({ command }) => command)).toEqual(commands);

        const given = commands.map(({ valueType, intent, key, value }, index): CommandOutcome => {
          const record = { valueType, intent, key, value } as Extract<
            CommandOutcome,
            { kind: 'accepted' }
          >['record'];
          return (
            outcomes[index % 4] ?? {
              kind: 'accepted',
              record,
              ...(index % 4 === 2 ? { position: index } : {}),
            }
          );
        });
        bus.received.forEach(({ respond }, index) => respond(given[index] as CommandOutcome));
        bus.settle();
        expect(answers).toEqual(given);
      }),
      { numRuns, seed: 1 },
    );
  },
);

const JOB_KEY = makeKey(1, 7);
const COMPLETE: CommandRequest<'JOB'> = {
  partitionId: 1,
  valueType: 'JOB',
  intent: 'COMPLETE',
  key: JOB_KEY,
  value: VALUE_TYPES.JOB.value.create({}),
  authorizedTenants: ['<default>'],
};
const codeOf = (outcome: CommandOutcome) => (outcome.kind === 'failed' ? outcome.code : outcome.kind);

it('given a channel that closes, then what has left has an unknown outcome, and the rest was not sent', () => {
  const bus = connected();
  const ended: string[] = [];
  bus.client.submit(COMPLETE, (outcome) => ended.push(`first: ${codeOf(outcome)}`));
  bus.settle();
  bus.client.submit(COMPLETE, (outcome) => ended.push(`second: ${codeOf(outcome)}`));

  bus.close();
  bus.client.submit(COMPLETE, (outcome) => ended.push(`third: ${codeOf(outcome)}`));

  expect(ended.sort()).toEqual(['first: OUTCOME_UNKNOWN', 'second: NOT_SENT', 'third: NOT_SENT']);
  expect(bus.forgotten).toHaveLength(1);
});

it('given a command for another epoch of the partition, then no engine sees it', () => {
  const bus = connected();
  const ended: string[] = [];
  for (const epoch of [2, 3, 4]) {
    bus.client.submit({ ...COMPLETE, epoch }, (outcome) => ended.push(`${epoch}: ${codeOf(outcome)}`));
  }

  bus.settle();

  expect(ended).toEqual(['2: NOT_SENT', '4: NOT_SENT']);
  expect(bus.received.map(({ command }) => command.epoch)).toEqual([3]);
});

it('given a request that is forgotten, then the partition is told, and its answer reaches nobody', () => {
  const bus = connected();
  const ended: CommandOutcome[] = [];
  const requestId = bus.client.submit(COMPLETE, (outcome) => ended.push(outcome));
  bus.settle();

  bus.client.forget(requestId ?? 0);
  bus.settle();
  bus.received[0]?.respond({ kind: 'failed', code: 'TIMEOUT', message: '' });
  bus.settle();

  expect(bus.forgotten).toHaveLength(1);
  expect(ended).toEqual([]);
});

it('given jobs that are pushed, then each is answered once, also when the stream or the channel has ended', async () => {
  const bus = connected();
  const seen: PushedJob[] = [];
  const taken: boolean[] = [];
  const stream = bus.client.openJobStream(STREAM, (pushed) => {
    seen.push(pushed);
    return seen.length === 1 ? Promise.resolve(true) : Promise.reject(new Error('gone'));
  });
  bus.settle();
  const push = (): void =>
    bus.pushes[0]?.({ key: JOB_KEY, job: COMPLETE.value }, (isTaken) => taken.push(isTaken));

  push();
  push();
  bus.settle();
  await Promise.resolve();
  await Promise.resolve();
  bus.settle();
  expect(seen).toEqual([0, 1].map(() => ({ key: JOB_KEY, job: COMPLETE.value })));
  expect(taken).toEqual([true, false]);

  push();
  stream.close();
  bus.settle();
  expect(taken).toEqual([true, false, false]);
  expect(bus.pushes).toEqual([]);

  bus.client.openJobStream(STREAM, () => new Promise(() => undefined));
  bus.settle();
  push();
  bus.settle();
  bus.close();
  expect(taken).toEqual([true, false, false, false]);
});

it('given news, then the other side hears of a job type once a turn', () => {
  const bus = connected();
  bus.server.jobsAvailable('charge', 2);
  bus.server.jobsAvailable('charge', 2);
  bus.server.jobsAvailable('charge', 3);
  bus.server.topologyChanged({ clusterSize: 3, partitionsCount: 1, replicationFactor: 1, brokers: [] });
  bus.server.post(COMPLETE as unknown as CommandRequest);
  bus.settle();
  bus.server.jobsAvailable('charge', 2);
  bus.settle();

  expect([...bus.news].sort()).toEqual(['3 brokers', 'charge on 2', 'charge on 2', 'charge on 3']);
  expect(bus.posted).toEqual([{ ...COMPLETE, operationReference: undefined }]);
});

describe('commands for a side that is at work', () => {
  const ANSWER: CommandOutcome = { kind: 'failed', code: 'TIMEOUT', message: '' };

  function atWorkOn(count: number, command: CommandRequest = COMPLETE as CommandRequest) {
    const bus = connected();
    const send = (more: number, sent = COMPLETE as CommandRequest): (number | undefined)[] => {
      const ids = Array.from({ length: more }, () => bus.client.submit(sent, () => undefined));
      bus.settle();
      return ids;
    };
    const ids = send(count, command);
    return { ...bus, ids, send, arrivedSince: () => bus.received.length - count };
  }

  it('given few at work, then the next leaves with the end of its turn', () => {
    const bus = atWorkOn(MIN_COMMANDS_TO_GATHER - 1);

    bus.send(1);

    expect(bus.arrivedSince()).toBe(1);
  });

  it('given many at work, then the next ones leave together when they are as many', () => {
    const bus = atWorkOn(40);

    bus.send(39);
    expect(bus.arrivedSince()).toBe(0);
    bus.send(1);

    expect(bus.arrivedSince()).toBe(40);
    expect(bus.timers.size).toBe(0);
  });

  it('given some that wait, when the other side answers, then they leave before it runs out of work', () => {
    const bus = atWorkOn(40);
    bus.send(30);

    for (const { respond } of bus.received.slice(0, 10)) respond(ANSWER);
    bus.settle();

    expect(bus.arrivedSince()).toBe(30);
  });

  it('given one that waits, when those at work are forgotten, then it leaves', () => {
    const bus = atWorkOn(40);
    bus.send(1);

    for (const id of bus.ids) bus.client.forget(id ?? 0);
    bus.settle();

    expect(bus.arrivedSince()).toBe(1);
  });

  it('given a side that answers nothing, then a command leaves when its time to wait is over', () => {
    const bus = atWorkOn(40);
    bus.send(1);

    for (const timer of [...bus.timers]) timer();

    expect(bus.arrivedSince()).toBe(1);
  });

  it('given clients that wait for the results of their instances, then nobody waits because of them', () => {
    const bus = atWorkOn(40, {
      ...COMPLETE,
      valueType: 'PROCESS_INSTANCE_CREATION',
      intent: 'CREATE_WITH_AWAITING_RESULT',
      value: VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({}),
    } as CommandRequest);

    bus.send(1);

    expect(bus.arrivedSince()).toBe(1);
  });

  it('given one that waits, when the channel closes, then it was not sent, and may be sent elsewhere', () => {
    const bus = atWorkOn(40);
    const ended: string[] = [];
    bus.client.submit(COMPLETE, (outcome) => ended.push(codeOf(outcome)));
    bus.settle();

    bus.close();

    expect(ended).toEqual(['NOT_SENT']);
    expect(bus.timers.size).toBe(0);
  });
});
