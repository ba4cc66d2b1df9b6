/** A log goes on by itself after faults of its NATS, and the operator reads why it waited. */
import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { BrokerRequests } from '../../packages/cluster/src/bus/broker-requests.js';
import type { ClusterSettings } from '../../packages/cluster/src/cluster-settings.js';
import { openConnection } from '../../packages/cluster/src/nats/connection.js';
import { connectToExisting } from '../../packages/cluster/src/nats/existing-nats.js';
import { openCluster } from '../../packages/cluster/src/open-cluster.js';
import {
  ForeignNats,
  LOGIN,
  type Configuration,
  type ForeignNatsOptions,
} from '@grevy/test-support/nats/foreign-nats';
import { appendAt, leadEmptyLog } from '@grevy/test-support/nats/log-writing';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';

const MEGABYTE = 1024 * 1024;

async function foreignNats(options?: ForeignNatsOptions) {
  const nats = await ForeignNats.start(options);
  onTestFinished(() => nats.destroy());
  const login = { kind: 'password', ...LOGIN } as const;
  return { nats, existingNats: { urls: nats.urls, login, syncs: { kind: 'promised' } } as const };
}

/** A single broker that leads a log with one record. */
async function leader(change: Partial<ClusterSettings> = {}) {
  const directories = await TestCluster.create(1);
  const settings = { ...directories.settings(0), ...change };
  const lines: string[] = [];
  const cluster = await openCluster(settings, {
    runtime: SYSTEM_RUNTIME,
    onWaiting: (line) => lines.push(line),
  });
  const log = await cluster.log(1);
  onTestFinished(async () => {
    await log.close();
    await cluster.close();
    await directories.destroy();
  });
  const writer = await leadEmptyLog(log);
  await appendAt(writer, 1);
  return { cluster, log, writer, settings, output: () => lines.join('\n') };
}

function withAccount(change: object) {
  return (fit: Configuration) => ({
    ...fit,
    accounts: { ...fit.accounts, ENGINE: { ...fit.accounts.ENGINE, ...change } },
  });
}

describe.skipIf(NATS_SERVER === undefined)('faults of NATS', () => {
  test('a connection leaves a frozen server, also when its send buffer is full', async () => {
    const { nats, existingNats } = await foreignNats({ size: 2 });
    const waiting = {
      runtime: SYSTEM_RUNTIME,
      onWaiting: () => undefined,
      closed: new AbortController().signal,
    };
    const connection = await connectToExisting(existingNats, { maxMessageSize: MEGABYTE }, waiting);
    onTestFinished(() => connection.close());
    const frozen = nats.urls.indexOf(`nats://${connection.getServer()}`);

    await nats.freeze(frozen);
    for (let count = 0; count < 32; count += 1) connection.publish('grevy.filler', new Uint8Array(MEGABYTE));

    await expect.poll(() => connection.info?.server_name, { timeout: 30_000 }).toBe(`server-${1 - frozen}`);
    await connection.flush();
  });

  test('a connection fails over to a server that was down when it was opened', async () => {
    const { nats } = await foreignNats({ size: 2 });
    await nats.freeze(0);
    const options = { servers: [...nats.urls], noRandomize: true, user: LOGIN.user, pass: LOGIN.password };
    const connection = await vi.waitFor(() => openConnection({ ...options, timeout: 1000 }), 30_000);
    onTestFinished(() => connection.close());
    expect(connection.info?.server_name).toBe('server-1');

    nats.resume(0);
    await nats.kill(1);

    await expect.poll(() => connection.info?.server_name).toBe('server-0');
  });

  test('a log outlasts a password that is wrong for a while', async () => {
    const { nats, existingNats } = await foreignNats();
    const { writer, output } = await leader({ existingNats });

    await nats.reload(withAccount({ users: [{ ...LOGIN, password: 'another password' }] }));
    await expect.poll(() => nats.logCount(/authentication error/)).toBeGreaterThan(3);
    const appended = appendAt(writer, 2);
    await nats.reload();

    expect(await appended).toBe('durable');
    expect(output()).toContain('Authorization Violation');
  });

  test('a subscription outlasts a permission that is withdrawn for a while', async () => {
    const { nats, existingNats } = await foreignNats();
    const { cluster, output } = await leader({ existingNats });
    cluster.channel.subscribe('echo', ({ bytes, answer }) => answer(bytes));
    const echo = async () => (await cluster.channel.request('echo', new Uint8Array(1), 1000)).kind;
    expect(await echo()).toBe('answer');

    await nats.reload(withAccount({ users: [{ ...LOGIN, permissions: { subscribe: ['_INBOX.>'] } }] }));
    await expect.poll(output).toContain('Permissions Violation');
    await nats.reload();

    await expect.poll(echo).toBe('answer');
  });

  test('a request fails when NATS has dropped its response, and a slow one beside it succeeds', async () => {
    const { nats, existingNats } = await foreignNats();
    const { cluster, output } = await leader({ existingNats });
    const view = { members: new Map([[0, 'broker']]), onChange: () => () => undefined };
    const [gateway, broker] = ['gateway', 'broker'].map(
      (member) => new BrokerRequests({ member, channel: cluster.channel, view, runtime: SYSTEM_RUNTIME }),
    );
    const responders = [];
    broker.answer(() => new Promise((respond) => responders.push(respond)));
    const [slow, lost] = ['slow', 'lost'].map((request) => gateway.ask(0, request).catch(String));
    await expect.poll(() => responders.length).toBe(2);

    await nats.reload(
      withAccount({ users: [{ ...LOGIN, permissions: { publish: { deny: ['_INBOX.>'] } } }] }),
    );
    await expect.poll(() => nats.logCount(/Reloaded server configuration/)).toBe(1);
    responders[1]('found');
    await expect.poll(output).toContain('Permissions Violation');
    await nats.reload();

    expect(await lost).toContain('the request or its response was lost');
    responders[0]('found');
    expect(await slow).toBe('found');
  });

  test('a limit of connections is named while a start waits for it', async () => {
    const { existingNats } = await foreignNats({ change: (fit) => ({ ...fit, max_connections: 1 }) });
    const lines: string[] = [];
    // The line is logged every ten seconds.
    const runtime = { ...SYSTEM_RUNTIME, monotonicMs: () => 100 * SYSTEM_RUNTIME.monotonicMs() };
    const waiting = {
      runtime,
      onWaiting: (line: string) => lines.push(line),
      closed: new AbortController().signal,
    };
    const connect = () => connectToExisting(existingNats, { maxMessageSize: MEGABYTE }, waiting);
    const first = await connect();

    const second = connect();
    await expect.poll(() => lines.join()).toContain('max_connections');
    await first.close();

    await (await second).close();
  });

  test('a storage limit is named, and the log goes on when it is raised', async () => {
    const { nats, existingNats } = await foreignNats({
      change: withAccount({ jetstream: { max_file: MEGABYTE } }),
    });
    const { writer, output } = await leader({ existingNats });

    const appended = appendAt(writer, 2, 2 * MEGABYTE);
    await expect.poll(output).toContain('jetstream.max_file');
    await nats.reload();

    expect(await appended).toBe('durable');
  });

  test.skipIf(process.platform !== 'linux')(
    'the server beside a broker is restarted after a failed write, and nothing acknowledged is lost',
    async () => {
      const { log, writer, settings, output } = await leader();
      const pid = await readFile(join(settings.directory, 'server.pid'), 'utf8');

      execFileSync('prlimit', ['--pid', pid, `--fsize=${MEGABYTE}`]);

      expect(await appendAt(writer, 2, 2 * MEGABYTE)).toBe('durable');
      expect(output()).toContain('Restarting nats-server');
      expect((await log.find(3)).position).toBe(2);
    },
  );
});
