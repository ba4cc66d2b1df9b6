// Which installation a process belongs to, and the route password that follows from it (ADR 76).
import { once } from 'node:events';
import { createServer } from 'node:net';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { initialConfiguration } from '@grevy/scaling';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { bindToInstallation, installationOfBroker } from '../src/installation/broker-installation.js';
import { InstallationFollower, installationOf } from '../src/installation/find-installation.js';
import { readGreetings } from '../src/installation/greetings.js';
import { GREETING_BYTES, GREETING_PERIOD_MS, ROUNDS_UNTIL_CALLERS_COUNT } from '../src/limits.js';
import { serverConfiguration } from '../src/nats/server-configuration.js';
import { ClusterSecret } from '../src/secret/cluster-secret.js';
import { onlyPassword, routePassword } from '../src/secret/route-passwords.js';

const [A, B] = ['a', 'b'].map((digit) => `${digit.repeat(8)}-0000-4000-8000-000000000000`);
const UNFINISHED = 'unfinished-restore-1';
const SETTINGS = {
  clusterName: 'c',
  nodeId: 0,
  clusterSize: 3,
  partitionsCount: 1,
  replicationFactor: 3,
  maxMessageSize: 1,
  initialContactPoints: [],
  internalApi: { host: '127.0.0.1', port: 1 },
  directory: 'nats',
};
const FIRST = initialConfiguration('c', SETTINGS);
const RESTORED = { ...FIRST, version: 2, restore: { id: A, isCopy: false, isIsolated: true } };
const STREAMS = { 'jetstream/file': '' };

const configured = (settings) =>
  JSON.parse(
    serverConfiguration(
      { ...SETTINGS, ...settings },
      { name: 'broker-1', hasStreams: true, brokers: 3 },
      { port: 2 },
    ),
  );

/** Greets as the route port of a broker of that installation. */
async function contactPointOf(restoreId: string | undefined): Promise<string> {
  const info = {
    cluster: 'c',
    server_name: 'broker-1',
    connect_urls: [configured({ restoreId }).client_advertise],
  };
  return contactPointWith(`INFO ${JSON.stringify(info)} \r\n`);
}

async function contactPointWith(greeting: string): Promise<string> {
  const server = createServer((socket) => socket.on('error', () => {}).end(greeting));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${server.address().port}`;
}

it.each([undefined, 'a secret of the tests'])(
  'gives each restore its own route password, with the secret %s',
  (secret) => {
    const passwords = [undefined, A, B].map(
      (restoreId) => configured({ secret, restoreId }).cluster.authorization.password,
    );
    expect(new Set(passwords).size).toBe(3);
  },
);

it('keeps the login of 1.5.0 where nothing was restored', () => {
  expect(configured({}).cluster.authorization).toMatchObject({
    user: 'grevy',
    password: '0LplIcKbFQlIRRVj_oJRL9J9FNH0pjye',
  });
});

it.each([
  ['a member of an original', { 'broker-1': undefined, 'gateway-of-broker-2': A }, { restoreId: undefined }],
  [
    'members of a restore',
    { 'broker-1': A, 'broker-2': A, 'gateway-of-broker-0': undefined },
    { restoreId: A },
  ],
  [
    'a broker that waits with its data',
    { 'gateway-of-broker-0': A, 'gateway-of-broker-1': undefined },
    { restoreId: A },
  ],
  ['waiting brokers that disagree', { 'gateway-of-broker-0': A, 'gateway-of-broker-1': B }, undefined],
  ['an unfinished restore', { 'broker-1': UNFINISHED }, undefined],
  ['nobody', {}, undefined],
])('finds the installation from %s', (_, servers, expected) => {
  const found = installationOf(
    Object.entries(servers).map(([serverName, restoreId]) => ({ serverName, restoreId })),
  );
  expect(found && { restoreId: found.restoreId }).toEqual(expected);
});

it('reads only the greetings of its own cluster', async () => {
  const initialContactPoints = await Promise.all(
    [
      'INFO {"cluster":"c","server_name":"broker-1"}\r\n',
      'INFO {"cluster":"other","server_name":"broker-2"}\r\n',
      'INFO null\r\n',
      'INFO {"cluster":\r\n',
      'HTTP/1.1 400 Bad Request\r\n',
      `INFO {"cluster":"c","padding":"${'x'.repeat(3 * GREETING_BYTES)}"}\r\n`,
    ].map(contactPointWith),
  );
  expect(await readGreetings({ ...SETTINGS, initialContactPoints }, SYSTEM_RUNTIME)).toEqual([
    { contactPoint: initialContactPoints[0], serverName: 'broker-1', restoreId: undefined },
  ]);
});

async function installation(files, known, contacted, settings = {}) {
  const initialContactPoints = await Promise.all(contacted.map(contactPointOf));
  const own = { ...SETTINGS, directory: directoryWith(files), initialContactPoints, ...settings };
  return installationOfBroker(own, known, { runtime: SYSTEM_RUNTIME });
}

it.each([
  ['an empty broker', {}, FIRST, {}, B, false],
  ['a broker that has not been added', { 'restore-id': A }, RESTORED, { nodeId: 3 }, B, false],
  ['an original', STREAMS, FIRST, {}, undefined, true],
  ['a restored broker', STREAMS, RESTORED, {}, A, true],
  ['a restored broker that has lost its streams', {}, RESTORED, {}, A, true],
  ['a removed broker with its streams', STREAMS, RESTORED, { nodeId: 3 }, A, true],
  [
    'a replacement of 1.5.0',
    STREAMS,
    { ...RESTORED, restore: { id: A, isCopy: false } },
    {},
    undefined,
    true,
  ],
  ['a founder of a converted cluster', { ...STREAMS, 'restore-id': `${A}\n` }, FIRST, {}, A, true],
  ['a single broker that brings its data', {}, FIRST, { bringsData: true }, undefined, true],
])(
  'only a broker without data follows its contact points: %s',
  async (_, files, known, settings, restoreId, isBound) => {
    expect(await installation(files, known, [B], settings)).toEqual({ restoreId, isBound });
  },
);

it.each([A, undefined])(
  'stays with the installation %s in which it has first started JetStream',
  async (restoreId) => {
    const directory = directoryWith(STREAMS);
    await bindToInstallation(directory, restoreId);
    expect(await installation({}, FIRST, [], { directory })).toEqual({ restoreId, isBound: true });
  },
);

it('refuses contact points of two installations, and a restore among running brokers', async () => {
  await expect(installation({}, FIRST, [A, undefined])).rejects.toThrow('lead to different installations');
  const restoring = { restoreId: UNFINISHED };
  await expect(installation({}, FIRST, [undefined], restoring)).rejects.toThrow(
    'takes no part in this restore',
  );
  expect(await installation({}, FIRST, [UNFINISHED], restoring)).toMatchObject(restoring);
});

it.each([undefined, 'new'])(
  'takes its secret to another installation, with the next secret %s',
  async (nextSecret) => {
    const secret = new ClusterSecret({ ...SETTINGS, secret: 'old', nextSecret }, SYSTEM_RUNTIME);
    await secret.initialPasswords();
    const restart = vi.fn();
    await secret.moveTo(A, restart);
    expect(restart).toHaveBeenCalledWith(onlyPassword(routePassword('c', 'old', A)));
    expect(secret.isRotating).toBe(nextSecret && true);
  },
);

describe('a process without data', () => {
  /** The follower's rounds are begun by the test. @returns a function that runs one round, and what the follower has done */
  async function follower(
    contacted: readonly (string | undefined)[],
    peers = [],
    ownName = 'gateway-1',
    { restoreId, directory = 'nats' } = {},
  ) {
    const initialContactPoints = await Promise.all(contacted.map(contactPointOf));
    let nextRound: () => void;
    let onEnded = () => {};
    const after = (delayMs: number, callback: () => void) => {
      if (delayMs > GREETING_PERIOD_MS) return SYSTEM_RUNTIME.after(delayMs, callback);
      nextRound = callback;
      onEnded();
      return { cancel() {} };
    };
    const [moveTo, onWaiting] = [vi.fn(async () => {}), vi.fn()];
    const connected = {
      system: { askOwnServer: async () => ({ routes: peers.map((name) => ({ remote_name: name })) }) },
      connection: { info: { server_name: ownName } },
      server: { restoreId },
      moveTo,
    };
    const waiting = { runtime: { ...SYSTEM_RUNTIME, after }, onWaiting };
    const following = new InstallationFollower(
      { ...SETTINGS, directory, initialContactPoints },
      connected,
      waiting,
    );
    onTestFinished(() => following.stop());
    const round = () =>
      new Promise<void>((resolve) => {
        onEnded = resolve;
        nextRound();
      });
    return { round, moveTo, onWaiting };
  }

  it.each([
    ['moves to the restored cluster at its contact points', [A], ['gateway-2'], 'gateway-1', [[A]]],
    ['stays while a broker is connected', [A], ['gateway-2', 'broker-2'], 'gateway-1', []],
    ['stays if the contact points are of its installation', [undefined], [], 'gateway-1', []],
    ['does not follow its own greeting', [A], [], 'broker-1', []],
  ])('%s', async (_, contacted, peers, ownName, moves) => {
    const { round, moveTo, onWaiting } = await follower(contacted, peers, ownName);
    await round();
    expect([moveTo.mock.calls, onWaiting.mock.calls.length]).toEqual([moves, moves.length]);
  });

  it('moves back to a cluster that was not restored', async () => {
    const { round, moveTo, onWaiting } = await follower([undefined], [], 'gateway-1', { restoreId: A });
    await round();
    expect([moveTo.mock.calls, onWaiting.mock.calls]).toEqual([
      [[undefined]],
      [['This process joins the cluster that it has found.']],
    ]);
  });

  it.each([
    ['one restore', [A, A], [[A]]],
    ['two restores', [A, B], []],
  ])('as the only contact point, judges by the refused logins of %s', async (_, callers, moves) => {
    const refusal = (id: string) => `authentication error - User "grevy-${id}"`;
    const log = [refusal(B), 'Starting nats-server', ...callers.map(refusal)].join('\n');
    const directory = directoryWith({ 'server.log': log });
    const { round, moveTo } = await follower([undefined], [], 'broker-1', { directory });
    for (let rounds = 1; rounds < ROUNDS_UNTIL_CALLERS_COUNT; rounds++) await round();
    expect(moveTo).not.toHaveBeenCalled();
    await round();
    expect(moveTo.mock.calls).toEqual(moves);
  });

  it('says once that its contact points lead to two installations', async () => {
    const { round, moveTo, onWaiting } = await follower([A, B]);
    await round();
    await round();
    expect([moveTo.mock.calls, onWaiting.mock.calls]).toEqual([
      [],
      [[expect.stringContaining('different installations')]],
    ]);
  });
});
