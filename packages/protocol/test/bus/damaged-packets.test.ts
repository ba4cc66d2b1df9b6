// Packets that were damaged on their way, or come from a program that is none of ours.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { BusClient } from '../../src/bus/bus-client.js';
import { BusServer, type PushJob } from '../../src/bus/bus-server.js';
import type { CommandRequest, Respond } from '../../src/bus/bus.js';
import type { Channel } from '../../src/bus/channel.js';
import { DecodeError } from '../../src/codec/decode-error.js';
import { makeKey } from '../../src/key.js';
import { VALUE_TYPES } from '../../src/value-types.js';

const KEY = makeKey(1, 7);
const COMPLETE: CommandRequest<'JOB'> = {
  partitionId: 1,
  valueType: 'JOB',
  intent: 'COMPLETE',
  key: KEY,
  value: VALUE_TYPES.JOB.value.create({ type: 'charge' }),
  authorizedTenants: ['<default>'],
};
const STREAM = { jobType: 'charge', worker: 'w', timeoutMs: 1, fetchVariables: [], tenantIds: ['<default>'] };
const TOPOLOGY = { clusterSize: 1, partitionsCount: 1, replicationFactor: 1, brokers: [] };

type Side = 'client' | 'server';

/** A client and a server whose packets a test delivers itself. */
function sides() {
  const sent: Record<Side, Uint8Array[]> = { client: [], server: [] };
  const receivers: Partial<Record<Side, (bytes: Uint8Array) => void>> = {};
  const channel = (side: Side): Channel => ({
    send: (bytes) => sent[side].push(bytes),
    onBytes: (listener) => (receivers[side] = listener),
    onClosed: () => undefined,
  });
  const runtime = { defer: () => undefined, after: () => ({ cancel: () => undefined }) };
  const requests: Respond[] = [];
  const pushes: PushJob[] = [];
  const client = new BusClient(channel('client'), runtime, {
    jobsAvailable: () => undefined,
    onCommand: () => undefined,
    topologyChanged: () => undefined,
  });
  const server = new BusServer(channel('server'), runtime, {
    submit: (_, respond) => requests.push(respond),
    forget: () => undefined,
    epochOf: () => 3,
    post: () => undefined,
    openJobStream: (_, push) => {
      pushes.push(push);
      return { close: () => undefined };
    },
  });
  const deliver = (to: Side, bytes: Uint8Array): void => receivers[to]?.(bytes);
  return { client, server, sent, requests, pushes, deliver };
}

/** One packet of each kind, as they leave in a turn of each side. */
async function everyPacket(): Promise<Readonly<Record<Side, readonly Uint8Array[]>>> {
  const { client, server, sent, requests, pushes, deliver } = sides();
  const stream = client.openJobStream(STREAM, () => Promise.resolve(true));
  const ids = [1, 2, 3].map(() => client.submit(COMPLETE, () => undefined));
  client.submit({ ...COMPLETE, epoch: 3 }, () => undefined);
  client.forget(ids[0] ?? 0);
  client.flush();
  for (const packet of sent.client) deliver('server', packet);

  requests[1]?.({ kind: 'accepted', record: COMPLETE as never, position: 5 });
  requests[2]?.({ kind: 'rejected', rejectionType: 'NOT_FOUND', intent: 'COMPLETE', reason: 'gone' });
  requests[3]?.({ kind: 'failed', code: 'RESOURCE_EXHAUSTED', message: 'full', isFinal: true });
  pushes[0]?.({ key: KEY, job: COMPLETE.value }, () => undefined);
  server.jobsAvailable('charge', 1);
  server.topologyChanged(TOPOLOGY);
  server.post(COMPLETE as unknown as CommandRequest);
  server.flush();
  for (const packet of sent.server) deliver('client', packet);

  await Promise.resolve();
  stream.close();
  client.flush();
  return sent;
}

it('given everything that the sides tell each other, then each kind leaves in a packet of its own', async () => {
  const { client, server } = await everyPacket();

  const kindsOf = (packets: readonly Uint8Array[]): readonly (number | undefined)[] =>
    packets.map((packet) => packet[1]);
  expect(kindsOf(client)).toEqual([3, 0, 2, 3, 5]);
  expect(kindsOf(server)).toEqual([7, 1, 4, 0, 6]);
});

/** Commands go both ways. */
const isCommands = (packet: Uint8Array): boolean => packet[1] === 0;

it('given packets for the other side, then each says what it has expected', async () => {
  const packets = await everyPacket();
  const { deliver } = sides();
  const refusalsOf = (to: Side, given: readonly Uint8Array[]): readonly string[] =>
    given
      .filter((packet) => !isCommands(packet))
      .flatMap((packet) => {
        try {
          deliver(to, packet);
          return [];
        } catch (error) {
          return [String(error).replace(/ \(at byte.*/, '')];
        }
      });

  expect(refusalsOf('server', packets.server)).toEqual(
    ['topology', 'answers', 'pushed-jobs', 'jobs-available'].map(
      (kind) => `DecodeError: Expected a request, but was ${kind}`,
    ),
  );
  expect(refusalsOf('client', packets.client)).toEqual(
    ['job-streams', 'forgotten-requests', 'job-streams', 'push-answers'].map(
      (kind) => `DecodeError: Expected news of a broker, but was ${kind}`,
    ),
  );
});

propertyTest(
  'given bytes that were changed, cut or made up, then they are read, or refused with a reason',
  { quick: 200, full: 2_000 },
  async (numRuns) => {
    const { client, server } = await everyPacket();
    let refused = 0;
    const damage = fc.record({
      at: fc.nat(400),
      byte: fc.nat(255),
      length: fc.nat(400),
      kind: fc.constantFrom('changed', 'cut', 'made up'),
      madeUp: fc.uint8Array({ maxLength: 40 }),
    });
    const packet = fc.oneof(
      fc.constantFrom(...client).map((bytes) => ({ to: 'server' as const, bytes })),
      fc.constantFrom(...server).map((bytes) => ({ to: 'client' as const, bytes })),
    );

    await fc.assert(
      fc.property(packet, damage, ({ to, bytes }, { kind, at, byte, length, madeUp }) => {
        const { deliver } = sides();
        const changed = bytes.slice();
        changed[at % bytes.length] = byte;
        const damaged = { changed, cut: bytes.slice(0, length % bytes.length), 'made up': madeUp }[kind];
        try {
          deliver(to, damaged);
        } catch (error) {
          expect(error).toBeInstanceOf(DecodeError);
          refused += 1;
        }
      }),
      { numRuns },
    );
    expect(refused).toBeGreaterThan(numRuns / 4);
  },
);
