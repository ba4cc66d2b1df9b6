// How a broker starts, restarts and stops its nats-server, with a mock in place of the process.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import net from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { StreamStore } from '../src/integrity/stream-store.js';
import { RESTART_PAUSES_MS, STOP_TIMEOUT_MS } from '../src/limits.js';
import { NatsServer } from '../src/nats/nats-server.js';
import { refuseOtherNode } from '../src/nats/same-node.js';
import { cachedProgram, findServerProgram, PINNED_VERSION } from '../src/nats/server-program.js';
import { onlyPassword } from '../src/secret/route-passwords.js';
import { outcomeAfter, pass, useFakeClock } from './mock-nats.js';
import { directoryWith, put } from '@grevy/test-support/mocks/temporary-files';
import { install, mockConnections, mockProcesses } from './nats/mock-server.js';
import { replace } from './replace.js';

const waiting = useFakeClock();
const ROLE = { name: 'broker-0', tags: ['a'], hasStreams: true, brokers: 3 };

beforeEach(() => install());

async function start(
  isAdmitted = true,
  directory = directoryWith({ 'jetstream/data': '' }),
  beforeStart = vi.fn(),
) {
  const { children, starts } = mockProcesses();
  const settings = {
    directory,
    clusterName: 'c',
    maxMessageSize: 1,
    initialContactPoints: [],
    internalApi: { host: 'own', port: 1 },
  };
  const guard = { isQuarantined: false, beforeStart, afterShutdown: vi.fn() };
  const server = await NatsServer.start(
    settings,
    ROLE,
    waiting.runtime,
    isAdmitted,
    onlyPassword('old'),
    guard,
  );
  onTestFinished(() => server.stop());
  return { server, children, guard, directory, starts };
}

it.each([
  [{ 'nats-server': '2.15.0', 'grevy-nats-server': '3.0.0' }, undefined, /^grevy-nats-server$/],
  [{ 'nats-server': '2.15.0', 'grevy-nats-server': '2.14.9' }, undefined, /2.14.9, which can lose/],
  [{ 'nats-server': '2.15.0' }, 'mine', /at mine does not start: ENOENT/],
  [{}, undefined, /none was found. Run "grevy nats install"/],
  [{ [cachedProgram()]: PINNED_VERSION }, undefined, /grevy.nats-server-2\.15\.\d+.nats-server$/],
  [{ [cachedProgram()]: PINNED_VERSION, 'nats-server': '2.15.0' }, undefined, /^nats-server$/],
  [{ [cachedProgram()]: PINNED_VERSION, 'nats-server': '2.9.10' }, undefined, /.nats-server$/],
  [{ [cachedProgram()]: PINNED_VERSION, mine: '2.9.10' }, 'mine', /2.9.10, which can lose/],
  [{ [cachedProgram()]: '2.14.0' }, undefined, /none was found/],
  [{ [cachedProgram('2.15.3')]: '2.15.3' }, undefined, /grevy.nats-server-2\.15\.3.nats-server$/],
  [{ [cachedProgram('2.15.3')]: '2.15.3', [cachedProgram()]: PINNED_VERSION }, undefined, PINNED_VERSION],
])('searches the setting, the PATH and the cache for the program (%#)', async (versions, path, outcome) => {
  install(versions);
  expect(await outcomeAfter(0, findServerProgram(path))).toMatch(outcome);
});

it('uses only the data of its own node id', () => {
  for (const owner of [undefined, 'broker-1', 'broker-1-7']) refuseOtherNode({ nodeId: 1 }, owner);
  expect(() => refuseOtherNode({ nodeId: 1 }, 'broker-10')).toThrow('is that of broker-10');
});

it.each([
  ['broker-0', true],
  ['broker-0-5', false],
])('has streams only while it is admitted as %s, and keeps its old data: %s', async (name, isKept) => {
  const { server, directory, starts, children } = await start(false);
  await server.retag(['b']);
  await server.dismiss();
  await server.admit({ ...ROLE, name });
  await server.dismiss();
  expect(starts()).toEqual(['no streams', name, 'no streams']);
  expect(children.map(({ kill }) => kill.mock.calls.join())).toEqual(['SIGTERM', 'SIGTERM', '']);
  expect([existsSync(join(directory, 'jetstream')), server.unplannedRestarts]).toEqual([isKept, 0]);
});

it('has no streams on a full disk or in quarantine, and restarts with the newest password and tags', async () => {
  const { server, guard, starts, children } = await start();
  await Promise.all([server.retag(['b']), server.setPasswords(onlyPassword('new'))]);
  await server.keepStreams(false);
  await server.keepStreams(true);
  guard.isQuarantined = true;
  await Promise.all([server.restart(), server.restart()]);
  expect(starts()).toEqual(['broker-0', 'no streams', 'broker-0', 'no streams']);
  expect(
    children.map(
      ({ configuration: { cluster, server_tags } }) => `${cluster.authorization.password}:${server_tags}`,
    ),
  ).toEqual(['old:a', 'new:', 'new:b', 'new:']);
  expect(guard.beforeStart.mock.calls.map(([, isPlanned]) => isPlanned)).toEqual([false, true, true, true]);
});

it('restarts a server that exits after growing pauses, and names its last error', async () => {
  const { server, children, directory, guard } = await start();
  server.onExit = vi.fn();
  for (const [index, pauseMs] of [...RESTART_PAUSES_MS, RESTART_PAUSES_MS.at(-1)].entries()) {
    children[index].exit(1);
    await pass(pauseMs - 1);
    expect(children).toHaveLength(index + 1);
    await pass(1);
  }
  expect([children.length, server.unplannedRestarts]).toEqual([5, 4]);
  expect(guard.beforeStart).toHaveBeenLastCalledWith('nats-server', false);
  expect(server.onExit).toHaveBeenCalledWith(expect.stringContaining('exited with code 1'));
  put(directory, { 'server.log': '[ERR] first\n[FTL] port in use\n[INF] exiting' });
  await expect(server.refuseEnded()).rejects.toThrow('during startup: [FTL] port in use');
  children[4].exit(1);
  await server.restart();
  await pass(60_000);
  expect([children.length, await server.refuseEnded()]).toEqual([6, undefined]);
});

it.each([
  [true, 0, 1],
  [true, 1, 0],
  [false, 0, 0],
])(
  'with streams (%s) and exit code %i, a stop counts as %i clean shutdowns',
  async (isAdmitted, code, count) => {
    const { server, children, guard } = await start(isAdmitted);
    children[0].kill.mockImplementation(() => children[0].exit(code));
    await server.stop();
    await server.restart();
    expect([guard.afterShutdown.mock.calls.length, children.length, vi.getTimerCount()]).toEqual([
      count,
      1,
      0,
    ]);
    await expect(server.refuseEnded()).rejects.toMatchObject({ code: 'CLOSED' });
  },
);

it('kills a server that does not stop', async () => {
  const { server, children } = await start();
  children[0].kill.mockImplementationOnce(() => {});
  expect(await outcomeAfter(STOP_TIMEOUT_MS, server.stop())).toBe('done');
  expect(children[0].kill.mock.calls.flat()).toEqual(['SIGTERM', 'SIGKILL']);
});

it('creates its directory, and runs the server in a process group of its own, with the environment', async () => {
  const { server, children } = await start(true, join(directoryWith(), 'data/nats'));
  await server.retag(['b']);
  const { detached, env } = children[0].options;
  expect([detached, Object.keys(process.env).filter((name) => !(name in env))]).toEqual([true, []]);
  expect([await server.dataOwner(), server.role.tags]).toEqual([undefined, ['b']]);
});

it('looks for the server of the last run before it starts one', async () => {
  const [{ server, directory }, { connect }] = [await start(), mockConnections()];
  await start(true, directory);
  expect(connect.mock.calls).toMatchObject([[{ pass: server.client.password }]]);
});

it.each(['error', 'exit'])('sends no signal to a server that has ended with an %s', async (event) => {
  const {
    server,
    children: [child],
  } = await start();
  server.onExit = vi.fn();
  Object.assign(child, { signalCode: 'SIGKILL' }).emit(event);
  await server.stop();
  expect([server.onExit.mock.lastCall, child.kill.mock.calls]).toEqual([
    [expect.stringContaining('SIGKILL')],
    [],
  ]);
});

it('holds its port through a restart, until it has stopped or its start has failed', async () => {
  const connect = replace(net, 'connect');
  const heldPorts = () =>
    connect.mock.results.flatMap(({ value }) => (value.destroyed ? [] : value.remotePort));
  await expect(start(true, undefined, () => Promise.reject(new Error('closed')))).rejects.toThrow('closed');
  const { server, guard, children } = await start();
  guard.beforeStart.mockReturnValue(new Promise((resolve) => setTimeout(resolve, 10)));
  await outcomeAfter(1, server.restart());
  const stopped = server.stop();
  expect([await outcomeAfter(1, stopped), heldPorts()]).toEqual(['pending', [server.client.port]]);
  expect([await outcomeAfter(10, stopped), heldPorts(), children.length]).toEqual(['done', [], 1]);
});

describe('the check before a start', () => {
  const STREAM = 'jetstream/GREVY/streams/log';
  const storeWith = (files) => new StreamStore(directoryWith(files), waiting);

  it.each([
    [3, true, { isQuarantined: true, isIrreparable: false }],
    [1, true, { isQuarantined: false, isIrreparable: true }],
    [3, false, { isQuarantined: false, isIrreparable: false }],
  ])(
    'of a missing block, with %i replicas and a healthy last run (%s), gives %j',
    async (replicas, isRecovered, outcome) => {
      const store = storeWith({
        [`${STREAM}/meta.inf`]: `"num_replicas":${replicas}`,
        [`${STREAM}/msgs/1.blk`]: 'a',
      });
      await store.beforeStart('nats-server', false);
      store.isRecovered = isRecovered;
      await store.afterShutdown();
      rmSync(join(store.directory, STREAM, 'msgs/1.blk'));
      await store.beforeStart('nats-server', false);
      expect({ ...store, isIrreparable: store.damaged.isIrreparable('log') }).toMatchObject({
        ...outcome,
        starts: 2,
        isRecovered: false,
      });
      expect(readdirSync(store.directory)).not.toContain('shutdown-manifest');
    },
  );

  it('reads the older blocks only at a start that was not planned', async () => {
    const store = storeWith(
      Object.fromEntries(['bad', 'bad', '', ''].map((text, at) => [`${STREAM}/msgs/${at}.blk`, text])),
    );
    for (const isPlanned of [true, false]) {
      await store.beforeStart('nats-server', isPlanned);
      expect(store.isQuarantined).toBe(!isPlanned);
    }
    expect(waiting.onWaiting.mock.calls).toEqual([[expect.stringContaining('0.blk and 1 more are')]]);
  });

  it('knows the Raft group of a stream although its metadata is damaged, and no other group', async () => {
    const groups = 'jetstream/SYS/_js_';
    const store = storeWith({
      [`${groups}/a/meta.inf`]: '"stream":"log"',
      [`${groups}/b/meta.inf`]: '"stream":"other"',
    });
    await store.beforeStart('nats-server', false);
    put(store.directory, { [`${groups}/a/meta.inf`]: '' });
    expect(await store.replica('log')).toEqual({ name: 'log', groups: [join(groups, 'a')] });
  });

  it('remembers damage until the data is moved away', async () => {
    const store = storeWith({ 'jetstream/data': '', 'damaged/a.pending': '', 'damaged/b.irreparable': '' });
    await store.beforeStart('nats-server', true);
    expect([store.isQuarantined, store.report().length]).toEqual([true, 4]);
    rmSync(join(store.directory, 'jetstream'), { recursive: true });
    await store.beforeStart('nats-server', true);
    expect([store.isQuarantined, readdirSync(join(store.directory, 'damaged'))]).toEqual([false, []]);
  });

  it('calls the files of an untested version neither damaged nor intact, and says so once', async () => {
    install({ 'nats-server': '2.16.0' });
    const store = storeWith({ [`${STREAM}/msgs/1.blk`]: 'new format', [`${STREAM}/msgs/2.blk`]: '' });
    for (const isPlanned of [false, true]) await store.beforeStart('nats-server', isPlanned);
    expect([store.isQuarantined, store.report()]).toEqual([false, []]);
    expect(waiting.onWaiting.mock.calls).toEqual([
      [expect.stringContaining('not tested with nats-server 2.16')],
    ]);
    store.isRecovered = true;
    await store.afterShutdown();
    expect(readdirSync(store.directory)).toEqual(['jetstream']);
    await store.damaged.add('log', 'the server says so');
    expect(store.report()).toMatchObject([{ isDamaged: true }]);
  });
});
