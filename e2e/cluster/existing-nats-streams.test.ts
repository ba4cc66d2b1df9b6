/** What a broker asks of a NATS that somebody else runs, before it keeps a log there. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { nkeys } from '@nats-io/transport-node';
import { describe, expect, onTestFinished, test } from 'vitest';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import type { ExistingNats } from '../../packages/cluster/src/cluster-settings.js';
import { connectToExisting } from '../../packages/cluster/src/nats/existing-nats.js';
import { openCluster, type Cluster } from '../../packages/cluster/src/open-cluster.js';
import {
  ForeignNats,
  LOGIN,
  SYSTEM_LOGIN,
  type ForeignNatsOptions,
} from '@grevy/test-support/nats/foreign-nats';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';

const MAX_MESSAGE_SIZE = 4 * 1024 * 1024;
const TIMEOUT_MS = 60_000;

async function started(options?: ForeignNatsOptions): Promise<ExistingNats> {
  const nats = await ForeignNats.start(options);
  onTestFinished(() => nats.destroy());
  return {
    urls: nats.urls,
    login: { kind: 'password', ...LOGIN },
    syncs: { kind: 'asked', login: { kind: 'password', ...SYSTEM_LOGIN } },
  };
}

async function opened(existingNats: ExistingNats, stopped?: AbortSignal, change = {}): Promise<Cluster> {
  const cluster = await openCluster(
    {
      clusterName: 'test',
      nodeId: 0,
      clusterSize: 1,
      partitionsCount: 1,
      replicationFactor: 1,
      initialContactPoints: [],
      internalApi: { host: '127.0.0.1', port: 0 },
      maxMessageSize: MAX_MESSAGE_SIZE,
      directory: await newDirectory(),
      existingNats,
      ...change,
    },
    { runtime: SYSTEM_RUNTIME, stopped },
  );
  onTestFinished(() => cluster.close());
  return cluster;
}

async function newDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-nats-files-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  return directory;
}

type KeyPair = ReturnType<typeof nkeys.createUser>;

/** As the tools of NATS issue them, without any limit. */
function token(issuer: KeyPair, subject: KeyPair, nats: object): string {
  const part = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url');
  const claims = { iss: issuer.getPublicKey(), sub: subject.getPublicKey(), nats: { version: 2, ...nats } };
  const signed = `${part({ typ: 'JWT', alg: 'ed25519-nkey' })}.${part(claims)}`;
  return `${signed}.${Buffer.from(issuer.sign(Buffer.from(signed))).toString('base64url')}`;
}

describe.skipIf(NATS_SERVER === undefined)('a NATS that exists', { timeout: TIMEOUT_MS }, () => {
  test.each<{ what: string; nats?: ForeignNatsOptions; given?: Partial<ExistingNats>; message: string }>([
    {
      what: 'one of three servers that does not sync',
      nats: {
        size: 3,
        change: (fit, index) =>
          index === 2 ? { ...fit, jetstream: { ...fit.jetstream, sync_interval: '2m' } } : fit,
      },
      message: "NATS server 'server-2' does not sync writes to disk before it acknowledges them",
    },
    {
      what: 'messages of one megabyte',
      nats: { change: (fit) => ({ ...fit, max_payload: 1_048_576 }) },
      message: 'NATS accepts messages of 1048576 bytes, 5242880 are needed',
    },
    {
      what: 'an account without JetStream',
      nats: { change: (fit) => ({ ...fit, accounts: { ...fit.accounts, ENGINE: { users: [LOGIN] } } }) },
      message: 'JetStream is not enabled for this user',
    },
    {
      what: 'a wrong password',
      given: { login: { kind: 'password', user: LOGIN.user, password: 'wrong' } },
      message: "NATS refuses user 'engine'",
    },
    {
      what: 'a system user of another account',
      given: { syncs: { kind: 'asked', login: { kind: 'password', ...LOGIN } } },
      message: 'name a user of the system account',
    },
    {
      what: 'a missing file of credentials',
      given: { login: { kind: 'credentials', file: 'missing.creds' } },
      message: 'missing.creds',
    },
  ])('given $what, then a broker does not start, and says why', async ({ nats, given, message }) => {
    const existing = { ...(await started(nats)), ...given };

    await expect(opened(existing)).rejects.toMatchObject({
      code: 'SETTINGS',
      message: expect.stringContaining(message) as string,
    });
  });

  test.skipIf(!hasOpenssl)(
    'given TLS, then a broker that trusts its certificate keeps a log there, and no other',
    async () => {
      const directory = await newDirectory();
      for (const name of ['own', 'other']) makeCertificate(join(directory, name), { host: 'DNS:localhost' });
      const certificateOf = (name: string) => join(directory, name, 'certificate.pem');
      const tls = { cert_file: certificateOf('own'), key_file: join(directory, 'own', 'key.pem') };
      const plain = await started({ change: (fit) => ({ ...fit, tls }) });
      const existing = { ...plain, urls: plain.urls.map((url) => url.replace('127.0.0.1', 'localhost')) };

      const log = await (await opened({ ...existing, caFile: certificateOf('own') })).log(1);

      expect(await log.find('start')).toMatchObject({ position: 0 });
      await log.close();
      const distrusting = opened({ ...existing, caFile: certificateOf('other') }, AbortSignal.timeout(1000));
      await expect(distrusting).rejects.toMatchObject({ code: 'CLOSED' });
    },
  );

  test('given an operator who issues credentials, then a process logs in with their file', async () => {
    const [operator, account, user] = [nkeys.createOperator(), nkeys.createAccount(), nkeys.createUser()];
    const unlimited = { subs: -1, data: -1, payload: -1 };
    const accountToken = token(operator, account, { type: 'account', limits: { ...unlimited, conn: -1 } });
    const { urls } = await started({
      change: ({ listen, max_payload }) => ({
        listen,
        max_payload,
        operator: token(operator, operator, { type: 'operator' }),
        resolver: 'MEMORY',
        resolver_preload: { [account.getPublicKey()]: accountToken },
      }),
    });
    const file = join(await newDirectory(), 'engine.creds');
    const block = (name: string, text: string) =>
      `-----BEGIN ${name}-----\n${text}\n------END ${name}------\n`;
    const userToken = token(account, user, { type: 'user', ...unlimited });
    await writeFile(
      file,
      block('NATS USER JWT', userToken) + block('USER NKEY SEED', Buffer.from(user.getSeed()).toString()),
    );

    const connection = await connectToExisting(
      { urls, login: { kind: 'credentials', file }, syncs: { kind: 'promised' } },
      { maxMessageSize: MAX_MESSAGE_SIZE },
      { runtime: SYSTEM_RUNTIME, onWaiting: () => undefined, closed: AbortSignal.timeout(TIMEOUT_MS / 2) },
    );

    expect(connection.info?.auth_required).toBe(true);
    await connection.close();
  });
});

test.skipIf(NATS_SERVER === undefined)(
  'brokers with empty directories learn from NATS whether they are members',
  async () => {
    const nats = await started();
    const first = await opened(nats);
    await (await first.log(1)).close();
    const founded = first.configuration.current;

    const waiting = await opened(nats, undefined, { nodeId: 1, clusterSize: 2 });
    await waiting.refuseOtherSettings();
    expect(waiting.configuration.current).toEqual(founded);

    const added = { ...founded.brokers[0], id: 1, serverName: 'broker-1-2' };
    expect(
      await first.configuration.write({ ...founded, version: 2, brokers: [...founded.brokers, added] }),
    ).toBe(true);
    expect(await first.voters.add(added)).toEqual({ isDone: true });
    const replaced = await opened(nats, undefined, { nodeId: 1, clusterSize: 4 });
    await replaced.refuseOtherSettings();
    expect(replaced.configuration.current.brokers).toContainEqual(added);
  },
  TIMEOUT_MS,
);
