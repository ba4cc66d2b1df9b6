// What a cluster keeps in JetStream besides its logs, and how it creates and moves streams.
import { initialConfiguration } from '@grevy/scaling';
import { describe, expect, it } from 'vitest';
import { ensureStream } from '../src/jetstream/ensure-stream.js';
import { JetStreamObjects } from '../src/jetstream/jetstream-objects.js';
import { JetStreamPlacement } from '../src/jetstream/jetstream-placement.js';
import { refuseLostLog } from '../src/jetstream/lost-log.js';
import { streamDefinition } from '../src/jetstream/partition-streams.js';
import { LOST_LOG_MS, OBJECT_ATTEMPTS } from '../src/limits.js';
import { SystemAccount } from '../src/nats/system-account.js';
import { JetStreamPartitionMetadata } from '../src/snapshots/partition-metadata.js';
import { MockNats, NO_STREAM, outcomeAfter, refusal, useFakeClock } from './mock-nats.js';

const waiting = useFakeClock();
const SETTINGS = { clusterName: 'c', clusterSize: 3, partitionsCount: 2, replicationFactor: 3 };
const CONFIGURATION = initialConfiguration('c', SETTINGS);
const [A, B] = [Buffer.from('a'), Buffer.from('b')];

describe('objects', () => {
  const objectsIn = (nats: MockNats) => new JetStreamObjects(nats, 's', 'o', waiting.runtime);

  it('are written once, and removed only with the expected content', async () => {
    const objects = objectsIn(new MockNats());
    expect([await objects.create('f', 'x', A), await objects.create('f', 'x', B)]).toEqual([true, false]);
    await objects.remove('f', 'x', B);
    expect(await objects.read('f', 'x')).toEqual(A);
    await objects.remove('f', 'x', A);
    expect(await objects.read('f', 'x')).toBeUndefined();
  });

  it('stay removed although an erasure is moving them', async () => {
    const nats = new MockNats(() => void (nats.requests.length === 3 && nats.store('o.f.x', A)));
    nats.store('o.f.x', A);
    await objectsIn(nats).remove('f', 'x');
    expect(nats.requests.map(([subject]) => subject).join(' ')).toBe(
      'PURGE.s PURGE.s MSG.GET.s PURGE.s PURGE.s MSG.GET.s',
    );
    expect(nats.messages).toEqual([]);
  });

  it('are listed across pages, also if one is removed between two pages', async () => {
    const nats = new MockNats(
      (_, { offset }) => void (offset > 0 && (nats.messages = nats.messages.filter(({ seq }) => seq > 1))),
    );
    nats.subjectsPerPage = 2;
    for (const name of ['f.a', 'f.b', 'f.c', 'f.d', 'f.e', 'g.z']) nats.store(`o.${name}`, A);
    expect(await objectsIn(nats).list('f')).toEqual([...'abcde']);
    expect(nats.requests).toHaveLength(3);
    expect(await objectsIn(new MockNats(() => ({ state: {}, total: 1 }))).list('f')).toEqual([]);
  });

  it('do not count as absent or taken while a server does not find their stream', async () => {
    const nats = new MockNats(() => NO_STREAM);
    const reading = objectsIn(nats).read('f', 'x');
    expect([await outcomeAfter(1, reading), await outcomeAfter(5_000, reading)]).toEqual([
      'pending',
      'error 10059',
    ]);
    expect(await outcomeAfter(5_000, objectsIn(nats).create('f', 'x', A))).toBe('error 10059');
    expect(nats.requests).toHaveLength(OBJECT_ATTEMPTS);
  });
});

it('keeps the newest value of each name in the partition metadata', async () => {
  const nats = new MockNats();
  const metadata = new JetStreamPartitionMetadata(nats, 's', 'note');
  for (const [name, value] of [
    ['x', A],
    ['y', A],
    ['x', B],
  ])
    await metadata.write(name, value);
  expect(await Promise.all([...'xyz'].map((name) => metadata.read(name)))).toEqual([B, A, undefined]);
  expect(nats.messages).toHaveLength(2);
  nats.intercept = () => NO_STREAM;
  await expect(metadata.read('x')).rejects.toThrow('10059');
});

describe('the stream of a log', () => {
  const [, partition] = CONFIGURATION.partitions;
  const absent = () => new MockNats((subject) => (subject.startsWith('INFO') ? NO_STREAM : undefined));
  const ensure = (connection, of = partition, settings = SETTINGS) =>
    outcomeAfter(
      10_000,
      ensureStream(() => streamDefinition(settings, of, 'log'), { ...waiting, connection }),
    );

  it('is created on its brokers without limits, and is refused if somebody has changed it', async () => {
    const nats = absent();
    await ensure(nats);
    const [config] = nats.bodiesOf('CREATE');
    const changed = (change: object) =>
      new MockNats(() => ({ config: { ...config, deny_purge: undefined, ...change } }));
    expect(config).toMatchObject({
      num_replicas: 3,
      placement: { tags: ['partition:2'] },
      republish: { src: 'grevy.c.log.2', dest: 'grevy.c.tail.2' },
      storage: 'file',
      allow_direct: true,
      deny_delete: true,
    });
    expect(await ensure(changed({ num_replicas: 1 }))).toBe('done');
    expect(await ensure(changed({ max_age: 5 }))).toContain('max_age = 5, must be 0');
    expect(await ensure(changed({}), partition, { ...SETTINGS, existingNats: { replicas: 5 } })).toContain(
      'num_replicas = 3, must be 5',
    );
  });

  it('differs from that of the documents, which an older cluster on an external NATS still creates', async () => {
    const [connection, moved] = [absent(), { ...partition, replicas: [{ state: 'JOINING' }] }];
    const definition = streamDefinition({ ...SETTINGS, existingNats: {} }, moved, 'documents');
    await outcomeAfter(
      0,
      ensureStream(() => definition, { ...waiting, connection }),
    );
    const [{ subjects, placement, republish }] = connection.bodiesOf('CREATE');
    expect([subjects, placement, republish]).toEqual([['grevy.c.documents.2.>'], undefined, undefined]);
  });

  it.each([
    { placement: { tag: 'moved', brokerIds: [0] } },
    { replicas: [{ state: 'ACTIVE' }, { state: 'JOINING' }] },
  ])('is not created anew after %j', async (change) => {
    expect(await ensure(absent(), { ...partition, ...change })).toBe('pending');
    expect(waiting.onWaiting.mock.calls).toEqual([
      ['Waiting for stream grevy_c_log_2: NATS does not find it.'],
    ]);
  });

  it.each([
    [NO_STREAM, 'is gone, but this broker has its state up to position 9'],
    [refusal(503, 10008), 'pending'],
  ])('counts as lost only if it stays missing: %j', async (response, outcome) => {
    const check = refuseLostLog({ ...waiting, connection: new MockNats(() => response), statePosition: 9 });
    expect(await outcomeAfter(LOST_LOG_MS - 1, check)).toBe('pending');
    expect(await outcomeAfter(1, check)).toContain(outcome);
  });

  function placed(change: object, sequences = { leader: 9, 'broker-1': 9, 'broker-2': 9 }) {
    const config = { max_age: 0, num_replicas: 3, placement: { tags: ['partition:2'] }, ...change };
    const cluster = {
      leader: 'broker-0',
      replicas: [1, 2].map((id) => ({ name: `broker-${id}`, current: true })),
    };
    const nats = new MockNats((subject, { server_name }) => {
      if (!subject.endsWith('JSZ')) return { config, cluster, state: { last_seq: sequences.leader } };
      const stream_detail = ['log', 'snapshot'].map((kind) => ({
        name: `grevy_c_${kind}_2`,
        state: { last_seq: sequences[server_name] },
      }));
      return { data: { account_details: [{ stream_detail }] } };
    });
    const placement = new JetStreamPlacement(nats, new SystemAccount(nats), SETTINGS);
    return { nats, isDone: async () => (await placement.place(partition, CONFIGURATION)).isDone };
  }

  it.each([{ num_replicas: 1 }, { placement: { tags: ['old'] } }])(
    'keeps its other settings when %j is corrected',
    async (change) => {
      const { nats, isDone } = placed(change);
      expect(await isDone()).toBe(false);
      expect(nats.bodiesOf('UPDATE')).toEqual(
        Array(2).fill({ max_age: 0, num_replicas: 3, placement: { tags: ['partition:2'] } }),
      );
    },
  );

  it('has moved when its slowest follower has the entries of that time', async () => {
    const sequences = { leader: 9, 'broker-1': 9, 'broker-2': 8 };
    const { isDone } = placed({}, sequences);
    expect(await isDone()).toBe(false);
    Object.assign(sequences, { leader: 20, 'broker-2': 9 });
    expect(await isDone()).toBe(true);
  });
});
