// Brokers, their threads and gateways join a cluster. The connection, the `nats-server` and the threads are mocks.
import dns from 'node:dns/promises';
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { readdirSync } from 'node:fs';
import workerThreads from 'node:worker_threads';
import { ConfigurationFile, PartitionHost, ServingThread } from '@grevy/broker';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { encodeConfiguration, initialConfiguration, KnownConfiguration } from '@grevy/scaling';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { NatsConnectionImpl } from '@nats-io/transport-node';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MemberChannels } from '../src/bus/member-channels.js';
import { natsChannel } from '../src/cluster-channel.js';
import { clusteredBroker } from '../src/clustered-broker.js';
import { joinAsGateway } from '../src/join-as-gateway.js';
import { joinCluster } from '../src/join-cluster.js';
import { HEARTBEAT_MS, RECONNECT_MS } from '../src/limits.js';
import { NatsServer } from '../src/nats/nats-server.js';
import { Membership } from '../src/roles/membership.js';
import { NodeIds } from '../src/roles/node-ids.js';
import { serveReplicas } from '../src/threads/serve-replicas.js';
import {
  containing,
  FIRST,
  FOLLOWER,
  heartbeatOf,
  LEADER,
  messagesOn,
  mockLogger,
  sendHeartbeat,
  SHAPE,
} from './mock-brokers.js';
import { replace } from './replace.js';
import { MockNats, NO_STREAM, outcomeAfter, pass, useFakeClock } from './mock-nats.js';

const runtime = { ...useFakeClock().runtime, defer: queueMicrotask };
const SETTINGS = {
  ...SHAPE,
  clusterName: 'c',
  nodeId: 0,
  maxMessageSize: 1,
  initialContactPoints: [],
  internalApi: { host: 'localhost', port: 1 },
  existingNats: { urls: ['nats://nats.invalid'], login: { kind: 'none' }, syncs: { kind: 'promised' } },
};
const ALONE = { clusterSize: 1, partitionsCount: 1, replicationFactor: 1 };
const SECOND = { ...FIRST, version: 2 };

function mockCluster() {
  const nats = new MockNats((subject) => (subject.startsWith('INFO.') ? NO_STREAM : undefined));
  Object.assign(nats, { status: () => [], setServers() {}, close: vi.fn(), flush: vi.fn(async () => {}) });
  Object.assign(nats.info, { version: '2.15.0', jetstream: true });
  const connected = new Promise((resolve) =>
    replace(NatsConnectionImpl, 'connect', async () => (resolve(), nats)),
  );
  const server = { client: {}, stop: vi.fn() };
  const start = replace(NatsServer, 'start', async () => server);
  const [channel, logger, stop] = [natsChannel(nats, 'grevy.c.'), mockLogger(), new AbortController()];
  const broker = {
    version: '8.9.0',
    host: 'h',
    port: 1,
    leadership: {},
    logger,
    runtime,
    stopped: stop.signal,
    prepare: vi.fn(),
    replicaProgram: { entry: 'entry', own: 'own' },
  };
  const own = { serve: vi.fn(), syncMs: () => 3, bus: { onJobsAvailable: vi.fn() } };
  return {
    nats,
    connected,
    server,
    start,
    channel,
    logger,
    stop,
    broker,
    own,
    sent: messagesOn(channel, 'beat'),
  };
}

/** Only the directory is real. It exists before the broker connects, and time passes only afterwards. */
async function join(changes = {}, prepare?) {
  const cluster = mockCluster();
  const settings = { ...SETTINGS, directory: directoryWith(), ...changes };
  const known = await ConfigurationFile.open(undefined, initialConfiguration('c', settings));
  replace(ConfigurationFile, 'open', async () => known);
  const refuseTwin = replace(NodeIds.prototype, 'refuseTwin', async () => {});
  prepare?.({ ...cluster, refuseTwin });
  for (const nodeId of [0, 1, 2].filter((id) => id !== settings.nodeId))
    runtime.after(1, () => sendHeartbeat(cluster.channel, nodeId));
  const joining = joinCluster(settings, cluster.broker);
  await Promise.race([cluster.connected, joining]);
  return { ...cluster, settings, known, refuseTwin, joined: await outcomeAfter(HEARTBEAT_MS, joining) };
}

function callBroker(channel, member: string) {
  const caller = new MemberChannels({ member: 'g', channel, runtime });
  caller.open(member);
  caller.close();
}

function blockThread(onProgress) {
  onProgress();
  vi.setSystemTime(Date.now() + HEARTBEAT_MS);
  onProgress();
}

const createdWith =
  (shape) =>
  ({ nats }) =>
    nats.store('grevy.c.snapshot.1.note.cluster', JSON.stringify(shape));

describe('a broker on an external NATS', () => {
  it.each([
    [{}, SHAPE, [], true],
    [ALONE, ALONE, [], true],
    [{ nodeId: 2, replicationFactor: 2 }, SHAPE, ['is even'], false],
  ])(
    'with %j warns of unusual settings, and creates the stream of documents only with partition 1',
    async (settings, shape, lines, hasDocuments) => {
      const { joined, logger, nats, broker, start } = await join(settings, createdWith(shape));
      expect([
        logger.lines,
        nats.bodiesOf('CREATE.grevy_c_documents').length > 0,
        joined.hasCaughtUp(),
      ]).toEqual([containing(...lines), hasDocuments, true]);
      const [[cluster]] = broker.prepare.mock.calls;
      expect([await outcomeAfter(0, cluster.untilBootstrapped()), start.mock.calls]).toEqual(['done', []]);
    },
  );

  it('says that it waits to be added, and that its settings do not apply', async () => {
    const { logger } = await join({ nodeId: 3, clusterSize: 4 }, createdWith(SHAPE));
    expect(logger.lines).toEqual(containing('apply only to the first start', 'Broker 3 is not a member'));
  });

  it.each([
    [
      'can start only from',
      { nodeId: 2 },
      ({ channel }) => runtime.after(2, () => sendHeartbeat(channel, 0, { featureLevel: 1 })),
    ],
    ['was created with', { nodeId: 2, replicationFactor: 1 }, createdWith(SHAPE)],
    [
      'twin',
      { nodeId: 3 },
      (cluster) => [createdWith(SHAPE)(cluster), cluster.refuseTwin.mockRejectedValue(new Error('twin'))],
    ],
    [
      'choose another cluster name',
      {},
      ({ nats, broker }) => [
        nats.store('grevy.c.config', encodeConfiguration(FIRST)),
        (broker.bringsData = true),
      ],
    ],
  ])('disconnects when it is refused: %s', async (reason, settings, prepare) => {
    const { joined, nats } = await join(settings, prepare);
    expect([joined, nats.close.mock.calls]).toEqual([expect.stringContaining(reason), [[]]]);
  });

  it('reads the newest configuration before it opens anything', async () => {
    const { joined } = await join({}, ({ nats }) =>
      runtime.after(1, () => nats.store('grevy.c.config', encodeConfiguration(SECOND))),
    );
    expect(joined.configuration.current).toEqual(SECOND);
  });
});

it.each([{}, { ...ALONE, existingNats: undefined }])(
  'a broker with %j checks its settings first',
  async (settings) => {
    await expect(join({ ...settings, clusterName: 'a b' })).rejects.toThrow('may contain letters');
  },
);

describe('a member', () => {
  function member(shape = SHAPE, parts = {}) {
    const mocks = mockCluster();
    const configuration = Object.assign(new KnownConfiguration(initialConfiguration('c', shape)), {
      heardOf: vi.fn(),
    });
    const cluster = { channel: mocks.channel, configuration, close: vi.fn(), ...parts };
    const joined = clusteredBroker({ cluster, settings: SETTINGS, broker: mocks.broker, member: 'm0' });
    expect(() => joined.openPartition()).toThrow('after the broker has joined');
    joined.joined(mocks.own);
    return { ...mocks, ...cluster, joined };
  }

  it('serves and observes the others, and leaves nothing behind when it closes', async () => {
    const { joined, channel, own, configuration, logger, nats, close } = member();
    sendHeartbeat(channel, 1, {
      wallMs: Date.now() + 5000,
      featureLevel: undefined,
      partitions: [LEADER, { ...FOLLOWER, partitionId: 2, role: 'resigned', isCaughtUp: undefined }],
    });
    callBroker(channel, 'm0');
    expect(joined.observe()).toMatchObject([
      { brokerId: 0, featureLevel: heartbeatOf(0).featureLevel },
      {
        brokerId: 1,
        featureLevel: 1,
        replicas: [
          { role: 'leader', isCaughtUp: true },
          { role: 'follower', isCaughtUp: false },
        ],
      },
    ]);
    expect([logger.lines, configuration.heardOf.mock.calls]).toEqual([containing('5.0 s ahead'), [[1]]]);
    expect([1, 9].map((id) => joined.replicaSetOf(id))).toMatchObject([
      { others: [1, 2], electable: [0, 1, 2] },
      { others: [], electable: [] },
    ]);
    expect([joined.hasCaughtUp(), joined.openOnThreads, joined.stalls().length]).toEqual([
      true,
      undefined,
      1,
    ]);
    await outcomeAfter(RECONNECT_MS, joined.close());
    for (const each of [own.serve, own.bus.onJobsAvailable, close]) expect(each).toHaveBeenCalledOnce();
    expect([nats.subscriptions.size, vi.getTimerCount()]).toEqual([1, 0]);
  });

  it('delivers commands to its own partitions itself, and reports damaged replicas', () => {
    const storeReports = () => [
      { store: 'log', isDamaged: true },
      { store: 'snapshot', isDamaged: false },
    ];
    const { joined, channel } = member(SHAPE, { storeReports, hasCaughtUp: () => false });
    sendHeartbeat(channel, 0, { partitions: [LEADER] });
    const deliver = vi.fn();
    for (const partitionId of [1, 2]) joined.links.carry({ partitionId }, deliver);
    expect([deliver.mock.calls, joined.hasCaughtUp()]).toEqual([[[{ partitionId: 1 }]], false]);
    expect(joined.stalls().slice(1)).toEqual([
      { subject: "This broker's replica of the log", reason: 'is damaged', affectsReadiness: false },
    ]);
  });

  it('sends heartbeats and keeps its channels open during a long command', () => {
    const { joined, channel, nats } = member();
    sendHeartbeat(channel, 1);
    const publish = vi.spyOn(channel, 'publish');
    blockThread(joined.onProgress);
    expect([publish.mock.calls.map(([subject]) => subject), nats.flush.mock.calls]).toEqual([
      ['beat', 'call.m1.m0.1'],
      [[]],
    ]);
  });

  it.each([
    [SHAPE, () => {}, [true, false], ['stops replicating', 'replicating again']],
    [ALONE, undefined, [false], []],
  ])(
    'of %j leaves the lead to others, if there are any, while its disk is full',
    async (shape, keepReplicas, changes, lines) => {
      const { joined, logger } = member(shape, { keepReplicas });
      const setIneligible = replace(Membership.prototype, 'setIneligible', () => {});
      for (const hasCapacity of [false, true]) joined.setLogCapacity(hasCapacity);
      await pass(0);
      expect([setIneligible.mock.calls.flat(), logger.lines]).toEqual([changes, containing(...lines)]);
    },
  );
});

it('a single broker runs a server without streams, and shows gateways the health of its partitions', async () => {
  const { joined, own, sent, start, server, nats, channel } = await join({
    ...ALONE,
    existingNats: undefined,
  });
  const statuses = [
    { health: 'HEALTHY' },
    { health: 'UNHEALTHY', isCommitOverdue: true },
    { health: 'DEAD', isThreadHung: true },
  ];
  const configuration = new KnownConfiguration(initialConfiguration('c', ALONE));
  expect(() => joined.bus).toThrow('when the broker has joined');
  joined.joined({
    ...own,
    configuration,
    partitions: () => statuses.map((status, at) => ({ partitionId: at + 1, status })),
  });
  await pass(HEARTBEAT_MS);
  expect(sent.at(-1)).toMatchObject({ nodeId: 0, host: 'h', partitions: [{ partitionId: 1, epoch: 0 }] });
  expect(sent.at(-1).layout).toBeUndefined();
  configuration.update({ ...initialConfiguration('c', { ...ALONE, partitionsCount: 4 }), version: 2 });
  await pass(HEARTBEAT_MS);
  expect(
    sent.at(-1).partitions.map(({ role, isUnhealthy, isStalled }) => [role, isUnhealthy, isStalled]),
  ).toEqual([
    ['leader', false, undefined],
    ['leader', true, true],
    ['failed', true, true],
    ['follower', true, undefined],
  ]);
  callBroker(channel, joined.requests.member);
  await joined.close();
  expect([start.mock.lastCall[1], joined.bus]).toMatchObject([
    { name: 'broker-0', hasStreams: false },
    own.bus,
  ]);
  expect([
    own.serve.mock.calls.length,
    server.stop.mock.calls.length,
    nats.subscriptions.size,
    vi.getTimerCount(),
  ]).toEqual([1, 1, 1, 0]);
});

describe('threads of replicas', () => {
  class Port extends EventEmitter {
    posted = [];
    postMessage = (message) => this.posted.push(message);
  }

  async function withThreads() {
    const cluster = await join();
    cluster.joined.joined(cluster.own);
    const Worker = replace(workerThreads, 'Worker', function () {
      return new Port();
    });
    const open = (cancelled?) =>
      cluster.joined.openOnThreads([1], (startWorker) => [startWorker('limits')], cancelled);
    return { ...cluster, Worker, open };
  }

  it('are told of changes once, and their replicas are in the heartbeats until they are closed', async () => {
    const { joined, open, Worker, settings, known, stop, sent } = await withThreads();
    const [first] = await open();
    joined.setLogCapacity(false);
    const [second] = await open(new AbortController().signal);
    expect(Worker.mock.lastCall).toMatchObject([
      'entry',
      {
        resourceLimits: 'limits',
        workerData: { settings, configuration: FIRST, identity: { nodeId: 0 }, own: 'own' },
      },
    ]);
    await known.follow(SECOND);
    first.emit('message', { kind: 'answer' });
    first.emit('message', { kind: 'heartbeats', partitions: [LEADER], hasChanged: true });
    first.emit('exit');
    joined.partitionClosed(1);
    stop.abort();
    await pass(HEARTBEAT_MS);
    expect(sent.slice(-3).map(({ partitions }) => partitions)).toEqual([
      [LEADER],
      [{ ...LEADER, role: 'failed' }],
      [],
    ]);
    const told = [
      { kind: 'eligibility', isIneligible: true },
      { kind: 'configuration', configuration: SECOND },
    ];
    expect([first.posted, second.posted]).toEqual([told, [...told, { kind: 'stop-waiting' }]]);
  });

  it.each([
    ['a twin', 'twin', ({ refuseTwin }) => void refuseTwin.mockRejectedValue(new Error('twin'))],
    [
      'a stop',
      'aborted',
      ({ refuseTwin, stop }) => void refuseTwin.mockImplementation(async () => stop.abort()),
    ],
    [
      'an early cancellation',
      'aborted',
      ({ nats }, cancel) => [(nats.request = () => new Promise(() => {})), cancel.abort()],
    ],
    [
      'a late cancellation',
      'aborted',
      ({ nats }, cancel) => [
        (nats.request = () => new Promise(() => {})),
        runtime.after(5, () => cancel.abort()),
      ],
    ],
  ])('do not start after %s', async (_, reason, happen) => {
    const [cluster, cancel] = [await withThreads(), new AbortController()];
    happen(cluster, cancel);
    expect([await outcomeAfter(5, cluster.open(cancel.signal)), cluster.Worker.mock.calls]).toEqual([
      expect.stringContaining(reason),
      [],
    ]);
  });

  function serve() {
    for (const [name, method] of Object.entries(runtime)) replace(SYSTEM_RUNTIME, name, method);
    const [port, serving] = [new Port(), replace(ServingThread.prototype, 'serve', () => {})];
    replace(PartitionHost, 'open', (_settings, context) => context);
    serveReplicas(port, { settings: SETTINGS, configuration: FIRST, identity: heartbeatOf(0) }, () => {});
    return { port, open: () => serving.mock.lastCall[0]({}, { logger: 'logger' }) };
  }

  it('follow their broker, report to it during a long command, and respond to no probe', async () => {
    const [{ nats }, { port, open }] = [mockCluster(), serve()];
    const followers = [
      replace(Membership.prototype, 'setIneligible', () => {}),
      replace(KnownConfiguration.prototype, 'update', () => {}),
    ];
    port.emit('message', { kind: 'eligibility', isIneligible: true });
    port.emit('message', { kind: 'configuration', configuration: SECOND });
    const { onProgress, logger } = await open();
    port.posted.length = 0;
    blockThread(onProgress);
    expect([port.posted, logger]).toEqual([
      [{ kind: 'heartbeats', partitions: [], hasChanged: false }],
      'logger',
    ]);
    expect([...followers, nats.flush].map(({ mock }) => mock.calls)).toEqual([[[true]], [[SECOND]], [[]]]);
    expect([...nats.subscriptions].map(({ filter }) => filter)).toEqual(
      containing('beat', 'ended.m0t', 'beat', 'alert'),
    );
  });

  it('stop waiting for NATS when their broker stops', async () => {
    mockCluster();
    const { port, open } = serve();
    port.emit('message', { kind: 'stop-waiting' });
    await expect(open()).rejects.toThrow('was stopped');
  });
});

describe('a standalone gateway', () => {
  it('refuses bad settings, warns of loopback, and logs once that a broker is too old', async () => {
    const { logger, channel, nats } = mockCluster();
    await expect(joinAsGateway({ ...SETTINGS, clusterName: '' }, runtime, logger)).rejects.toThrow(
      'may contain',
    );
    replace(dns, 'lookup', async () => []);
    const gateway = await joinAsGateway(
      { ...SETTINGS, initialContactPoints: ['broker.invalid:1'] },
      runtime,
      logger,
    );
    channel.publish('beat', '{}');
    sendHeartbeat(channel, 0);
    for (const member of 'abc') sendHeartbeat(channel, 1, { member, featureLevel: 1 });
    await outcomeAfter(RECONNECT_MS, gateway.close());
    expect([logger.lines, nats.close.mock.calls, vi.getTimerCount()]).toEqual([
      containing('localhost only', 'Broker 1 runs a version'),
      [[]],
      0,
    ]);
  });

  it('removes the directory of its own server, also when that does not start', async () => {
    const [{ logger, start, server }, parent] = [mockCluster(), directoryWith()];
    for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, parent);
    onTestFinished(() => void vi.unstubAllEnvs());
    replace(childProcess, 'spawn', () => ({ on() {}, unref() {}, kill() {} }));
    const joinOwn = () => joinAsGateway({ ...SETTINGS, existingNats: undefined }, runtime, logger);
    start.mockRejectedValueOnce(new Error('no server'));
    await expect(joinOwn()).rejects.toThrow('no server');
    await (await joinOwn()).close();
    expect(start.mock.lastCall.slice(0, 2)).toMatchObject([
      { clusterName: 'c', directory: expect.stringContaining(parent) },
      { hasStreams: false },
    ]);
    expect([readdirSync(parent), server.stop.mock.calls, vi.getTimerCount()]).toEqual([[], [[]], 0]);
  });
});
