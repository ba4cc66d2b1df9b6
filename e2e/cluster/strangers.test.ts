/** Who may join: a member, and strangers whose secret or certificate is another one. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterEach, describe, expect, test } from 'vitest';
import type { ClusterTls, MemberSettings } from '../../packages/cluster/src/cluster-settings.js';
import { refusalIn } from '../../packages/cluster/src/nats/refusals.js';
import { startConnected, type ConnectedServer } from '../../packages/cluster/src/nats/start-connected.js';
import { probeRoute } from '../../packages/cluster/src/secret/probe-route.js';
import { routePassword } from '../../packages/cluster/src/secret/route-passwords.js';
import { freePort } from '@grevy/test-support/network/free-port';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';

type Access = Pick<MemberSettings, 'secret' | 'tls'>;

const directory = mkdtempSync(join(tmpdir(), 'grevy-members-'));
const secret = 'a secret of the tests';

describe.skipIf(NATS_SERVER === undefined)('the port between members', () => {
  const servers: ConnectedServer[] = [];
  afterEach(async () => {
    await Promise.all(servers.splice(0).map((server) => server.close()));
    await rm(directory, { recursive: true, force: true });
  });

  const logOf = (name: string) => readFile(join(directory, name, 'server.log'), 'utf8');

  async function start(name: string, access: Access, contactPoint?: string): Promise<ConnectedServer> {
    const port = await freePort();
    const settings: MemberSettings = {
      clusterName: 'test',
      initialContactPoints: [contactPoint ?? `127.0.0.1:${port}`],
      internalApi: { host: '127.0.0.1', port },
      maxMessageSize: 4 * 1024 * 1024,
      directory: join(directory, name),
      ...(NATS_SERVER === undefined ? {} : { natsServer: NATS_SERVER }),
      ...access,
    };
    const role = { name, tags: [], hasStreams: false, brokers: 0 };
    const server = await startConnected(settings, role, SYSTEM_RUNTIME);
    servers.push(server);
    return server;
  }

  test.each<[string, () => Access, () => Access, RegExp]>([
    ['no secret', () => ({ secret }), () => ({}), /GREVY_CLUSTER_SECRET/],
    ['another secret', () => ({ secret }), () => ({ secret: `${secret}!` }), /GREVY_CLUSTER_SECRET/],
    ['no certificate', () => ({ tls: certificate('own') }), () => ({}), /certificate/],
    [
      'another certificate',
      () => ({ tls: certificate('own') }),
      () => ({ tls: certificate('other') }),
      /certificate/,
    ],
  ])('given a stranger with %s, then it hears nothing, and a log says why', async (_, own, other, reason) => {
    const access = own();
    const member = await start('member', access);
    const contactPoint = await routeAddress();
    const second = await start('second', access, contactPoint);
    const stranger = await start('stranger', other(), contactPoint);
    const heard: string[] = [];
    second.connection.subscribe('news', { callback: () => void heard.push('second') });
    stranger.connection.subscribe('news', { callback: () => void heard.push('stranger') });

    const refusal = async () => refusalIn(await logOf('stranger')) ?? refusalIn(await logOf('member')) ?? '';
    await expect.poll(refusal).toMatch(reason);
    await expect
      .poll(
        () => {
          member.connection.publish('news');
          return heard;
        },
        { timeout: 10_000 },
      )
      .toContain('second');

    expect(heard).not.toContain('stranger');
  });

  test('given a member with TLS, when it is probed, then the password that it accepts is found', async () => {
    const tls = certificate('own');
    const { connection } = await start('member', { secret, tls });
    const address = await routeAddress();
    const password = routePassword('test', secret);
    const probe = (...passwords: string[]) =>
      probeRoute(address, passwords, { clusterName: 'test', tls }, SYSTEM_RUNTIME);

    await expect
      .poll(() => probe('wrong', password))
      .toEqual({ serverId: connection.info?.server_id, password });
    expect(await probe('wrong')).toBeUndefined();
  });

  async function routeAddress(): Promise<string> {
    const configuration = JSON.parse(await readFile(join(directory, 'member', 'server.conf'), 'utf8')) as {
      readonly cluster: { readonly listen: string };
    };
    return configuration.cluster.listen;
  }
});

/** One certificate for all members, as Zeebe has it: it is also the list of those that are trusted. */
function certificate(name: string): ClusterTls {
  const [privateKeyPath, certificateChainPath] = [
    join(directory, `${name}.key`),
    join(directory, `${name}.crt`),
  ];
  mkdirSync(directory, { recursive: true });
  const subject = ['-subj', `/CN=${name}`, '-addext', 'subjectAltName=IP:127.0.0.1'];
  const files = ['-keyout', privateKeyPath, '-out', certificateChainPath];
  execFileSync(
    'openssl',
    ['req', '-x509', '-newkey', 'ed25519', '-nodes', '-days', '2', ...subject, ...files],
    {
      stdio: 'ignore',
    },
  );
  return { certificateChainPath, privateKeyPath, checksHostNames: true };
}
