// Broker 0 goes to a new cluster secret beside a scripted broker 1 (ADR 163). All sockets are mocks.
import crypto from 'node:crypto';
import files from 'node:fs/promises';
import net from 'node:net';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import tls from 'node:tls';
import { VirtualRuntime } from '@grevy/runtime';
import { directoryWith, put } from '@grevy/test-support/mocks/temporary-files';
import { describe, expect, it } from 'vitest';
import { natsChannel } from '../src/cluster-channel.js';
import {
  CONNECT_PAUSE_MS,
  NATS_SERVER_LIMITS,
  ROTATION_ANNOUNCEMENT_MS,
  ROTATION_ROUND_MS,
} from '../src/limits.js';
import { SystemAccount } from '../src/nats/system-account.js';
import { ClusterSecret } from '../src/secret/cluster-secret.js';
import { probeRoute } from '../src/secret/probe-route.js';
import { routePassword } from '../src/secret/route-passwords.js';
import { SecretRotation } from '../src/secret/secret-rotation.js';
import { containing, messagesOn } from './mock-brokers.js';
import { replace } from './replace.js';
import { MockNats, outcomeAfter, pass, useFakeClock } from './mock-nats.js';

const [OLD, NEW] = ['old', 'new'].map((secret) => routePassword('c', secret));
const SETTINGS = {
  clusterName: 'c',
  secret: 'old',
  initialContactPoints: [],
  internalApi: { host: '::', port: 7 },
};
const ACCEPTED = 'INFO {"server_id":"ID1"}\r\nPONG\r\n';
const REFUSED = "-ERR 'Authorization Violation'\r\n";

function mockRoutePort(respond: (login: object) => string, transport = net) {
  return replace(
    transport,
    'connect',
    () =>
      new Duplex({
        read() {},
        write(bytes) {
          this.push(respond(JSON.parse(/^CONNECT (.*)\r\nPING\r\n$/.exec(bytes)[1])));
        },
      }),
  );
}

describe('a rotation', () => {
  const { runtime, timers } = useFakeClock();
  const routesTo = (id: string, name: string) =>
    Array(NATS_SERVER_LIMITS.routePoolSize + 1).fill({ remote_id: id, remote_name: name, ip: '127.0.0.1' });

  async function rotating({ accepts = OLD, ...settings } = {}) {
    const server = { status: 'ok', routes: routesTo('ID1', 'broker-1') };
    const connection = new MockNats(() => ({ data: server }));
    const channel = natsChannel(connection, 'grevy.c.');
    const [events, closed, peer] = [[], new AbortController(), { accepts }];
    const announcements = messagesOn(channel, 'secret-rotation');
    const connect = mockRoutePort((login) => (login.pass === peer.accepts ? ACCEPTED : REFUSED));
    const secret = new ClusterSecret(
      { ...SETTINGS, nextSecret: 'new', secretFile: 'ignored', ...settings },
      runtime,
    );
    const initial = await secret.initialPasswords();
    replace(crypto, 'scrypt', (password, _salt, _bytes, _cost, done) =>
      done(null, Buffer.of(password === NEW)),
    );
    replace(files, 'readdir', async () => events.push('mask log') && []);
    const nameOf = (password: string) => ({ [OLD]: 'old', [NEW]: 'new' })[password];
    const setPasswords = ({ accepted, dialled }) =>
      events.push(
        `accept ${nameOf(accepted)}, dial ${[...dialled].map(([address, { password, redials }]) => `${address} ${nameOf(password)} ${redials}`)}`,
      );
    secret.follow(
      {
        connection,
        system: new SystemAccount(connection),
        server: { setPasswords },
        members: () => ['broker-0', 'broker-1'],
        log: (line) => events.push(line),
      },
      closed.signal,
    );
    const announce = (state: object) =>
      channel.publish(
        'secret-rotation',
        JSON.stringify({
          serverId: 'ID1',
          fingerprint: '01',
          hasSwitched: false,
          isSettled: true,
          address: { port: 8 },
          brokers: [],
          ...state,
        }),
      );
    async function rounds(count: number, state?: object) {
      if (state) announce(state);
      await pass(count * ROTATION_ROUND_MS);
      return events.splice(0);
    }
    await pass(ROTATION_ROUND_MS);
    return { secret, initial, server, connection, connect, closed, peer, announcements, announce, rounds };
  }

  it('switches when the other broker has the same secret, and dials that broker with the password that it accepts', async () => {
    const { secret, initial, connection, connect, peer, announcements, rounds } = await rotating();
    expect(initial).toEqual({ accepted: OLD, dialled: new Map() });
    expect(await rounds(4, { fingerprint: 'other' })).toEqual(
      containing('broker-1 to get the same new secret'),
    );
    expect(await rounds(2, {})).toEqual([]);
    expect(await rounds(1)).toEqual(
      containing('accept new, dial 127.0.0.1:8 old 0', 'mask log', 'has switched'),
    );
    expect(announcements.at(-1)).toEqual({
      serverId: 'ID0',
      fingerprint: '01',
      hasSwitched: true,
      isSettled: true,
      address: { port: 7 },
      brokers: ['127.0.0.1:8'],
    });
    connect.mockClear();
    expect([await rounds(3, {}), secret.isRotating]).toEqual([containing('broker-1 to switch'), true]);
    expect(await rounds(0, { hasSwitched: true })).toEqual([]);
    peer.accepts = NEW;
    await pass(CONNECT_PAUSE_MS);
    expect(await rounds(0)).toEqual(['accept new, dial 127.0.0.1:8 new 0', 'mask log']);
    expect([await rounds(3), secret.isRotating]).toEqual([containing('is complete'), false]);
    expect([connection.bodiesOf('RELOAD').length, connection.subscriptions.size, timers.size]).toEqual([
      2, 1, 0,
    ]);
    expect(connect).toHaveBeenCalledTimes(3);
  });

  it.each([
    ['broker-0 to catch up', { status: 'unavailable' }],
    [
      'broker-1 to connect',
      { routes: [...routesTo('ID1', 'broker-1').slice(1), ...routesTo('G', 'gateway')] },
    ],
  ])('waits for %s, and says that it is not settled', async (reason, state) => {
    const { server, rounds, announcements } = await rotating();
    Object.assign(server, state);
    expect([await rounds(3, {}), announcements.at(-1).isSettled]).toEqual([containing(reason), false]);
  });

  it('forgets a broker that has stopped announcing, and ends with its process', async () => {
    const { rounds, closed, connection } = await rotating();
    expect(await rounds(ROTATION_ANNOUNCEMENT_MS / ROTATION_ROUND_MS + 2, { isSettled: false })).toEqual(
      containing('to catch up'),
    );
    expect(await rounds(1)).toEqual(containing('to get the same new secret'));
    closed.abort();
    expect([connection.subscriptions.size, timers.size]).toEqual([1, 0]);
  });

  it('has begun once any process has switched, and then dials the advertised addresses of brokers only', async () => {
    const { server, rounds, announce, announcements } = await rotating();
    server.routes.push(...routesTo('G', 'gateway'));
    announce({ serverId: 'G', hasSwitched: true });
    expect(await rounds(1, { address: { advertised: 'localhost:9' } })).toEqual([
      'accept old, dial ',
      'mask log',
      'accept old, dial localhost:9 old 0',
      'mask log',
    ]);
    expect(announcements.at(-1).brokers).toEqual(['localhost:9']);
  });

  it('never accepts the old secret in a server that starts after another one has switched', async () => {
    const { initial } = await rotating({ accepts: NEW, initialContactPoints: ['localhost:8'] });
    expect(initial).toEqual({
      accepted: NEW,
      dialled: new Map([['localhost:8', { password: NEW, redials: 0 }]]),
    });
  });

  it.each([
    ['refuses every password', REFUSED, 0, 2],
    ['is silent', 'INFO', 2000, 1],
    ['is no nats-server', 'x'.repeat(NATS_SERVER_LIMITS.controlLineBytes + 1), 0, 1],
  ])('learns nothing from a route port that %s', async (_, response, ms, logins) => {
    const connect = mockRoutePort(() => response);
    expect(await outcomeAfter(ms, probeRoute('[::1]:8', [NEW, OLD], SETTINGS, runtime))).toBe('done');
    expect([connect.mock.calls, timers.size]).toEqual([Array(logins).fill([{ host: '::1', port: 8 }]), 0]);
  });

  it.each([undefined, 'ca'])(
    'sends a password only over TLS where the routes use it (CA: %s)',
    async (caFile) => {
      const directory = directoryWith({ cert: 'cert', key: 'key', ca: 'ca' });
      const [plain, secure] = [net, tls].map((transport) => mockRoutePort(() => ACCEPTED, transport));
      const settings = {
        tls: {
          certificateChainPath: join(directory, 'cert'),
          privateKeyPath: join(directory, 'key'),
          caPath: caFile && join(directory, caFile),
          checksHostNames: true,
        },
      };
      expect(await probeRoute('localhost:8', [NEW], settings, runtime)).toEqual({
        serverId: 'ID1',
        password: NEW,
      });
      const [cert, key, ca] = ['cert', 'key', caFile ?? 'cert'].map((text) => Buffer.from(text));
      expect([plain.mock.calls, secure.mock.calls]).toEqual([
        [],
        [[{ host: 'localhost', port: 8, cert, key, ca, rejectUnauthorized: true }]],
      ]);
    },
  );
});

it('starts a rotation for each new secret in the file, and says once that the file is unusable', async () => {
  const [directory, runtime, events, logins] = [directoryWith(), new VirtualRuntime(), [], []];
  const [start] = ['start', 'close'].map((name) =>
    replace(SecretRotation.prototype, name, () => events.push(name)),
  );
  mockRoutePort((login) => logins.push(login.pass) && REFUSED);
  const secret = new ClusterSecret(
    { ...SETTINGS, initialContactPoints: ['localhost:8'], secretFile: join(directory, 'secret') },
    runtime,
  );
  expect([await secret.initialPasswords(), secret.isRotating]).toEqual([
    { accepted: OLD, dialled: new Map() },
    undefined,
  ]);
  secret.follow({ log: (line) => events.push(line) }, new AbortController().signal);
  const [second, third] = ['2', '3'].map((digit) => digit.repeat(16));
  for (const text of [undefined, 'short', second, `${second}\r\n`, third, '']) {
    if (text !== undefined) put(directory, { secret: text });
    runtime.runNext();
    await expect.poll(() => runtime.nextInMs, { interval: 1 }).toBeDefined();
  }
  expect(events).toEqual(containing('stays as it is', 'start', 'close', 'start', 'stays as it is'));
  for (const rotation of start.mock.contexts) await rotation.initialPasswords();
  expect(logins).toEqual([second, 'old', third, 'old', second].map((text) => routePassword('c', text)));
});
