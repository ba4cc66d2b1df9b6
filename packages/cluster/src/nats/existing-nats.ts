/** The connection to a NATS that somebody else runs, and what it must be like to keep logs (ADR 103). */
import { readFile } from 'node:fs/promises';
import {
  AuthorizationError,
  connect,
  credsAuthenticator,
  type NatsConnection,
  type NodeConnectionOptions,
} from '@nats-io/transport-node';
import { ClusterError } from '../cluster-error.js';
import type { ExistingNats, MemberSettings, NatsLogin } from '../cluster-settings.js';
import { isObject, JetStreamError, requestJetStream } from '../jetstream/jetstream-api.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { CONNECT_TIMEOUT_MS, PAYLOAD_MARGIN_BYTES, REQUEST_TIMEOUT_MS } from '../limits.js';
import { LASTING } from './connection.js';
import { isTooOld } from './server-program.js';

const JETSTREAM_NOT_ENABLED = [10039, 10076];

/**
 * Waits until one of its servers answers.
 * @throws {ClusterError} SETTINGS when it refuses the login or its messages are too small, CLOSED
 */
export async function connectToExisting(
  nats: ExistingNats,
  { maxMessageSize }: Pick<MemberSettings, 'maxMessageSize'>,
  waiting: WaitingOptions,
): Promise<NatsConnection> {
  const connection = await logIn(nats, nats.login, waiting);
  const needed = maxMessageSize + PAYLOAD_MARGIN_BYTES;
  const accepted = connection.info?.max_payload ?? 0;
  if (accepted >= needed) return connection;
  await connection.close();
  throw refusal(
    `NATS accepts messages of ${accepted} bytes, ${needed} are needed: raise max_payload or lower network.maxMessageSize.`,
  );
}

/** @throws {ClusterError} SETTINGS when it could lose what it has confirmed, or keeps no streams for this user; CLOSED */
export async function refuseUnsafeNats(
  nats: ExistingNats,
  connection: NatsConnection,
  waiting: WaitingOptions,
): Promise<void> {
  refuseOld(connection.info?.server_name, connection.info?.version);
  await untilAnswered('JetStream', () => refuseWithoutStreams(connection), waiting);
  if (nats.syncs.kind === 'promised') return;
  const system = await logIn(nats, nats.syncs.login, waiting);
  try {
    await refuseUnsynced(system);
  } finally {
    await system.close();
  }
}

async function logIn(nats: ExistingNats, login: NatsLogin, waiting: WaitingOptions): Promise<NatsConnection> {
  const options: NodeConnectionOptions = {
    ...LASTING,
    ...(await optionsOf(login)),
    ...(nats.caFile === undefined ? {} : { tls: { ca: (await fileOf(nats.caFile)).toString() } }),
    servers: [...nats.urls],
    timeout: CONNECT_TIMEOUT_MS,
  };
  const attempt = () =>
    connect(options).catch((error: unknown) => {
      if (!(error instanceof AuthorizationError)) throw error;
      throw refusal(
        `NATS refuses ${login.kind === 'password' ? `user '${login.user}'` : 'this process'}: ${error.message}.`,
      );
    });
  return untilAnswered('NATS', attempt, waiting);
}

async function optionsOf(login: NatsLogin): Promise<NodeConnectionOptions> {
  switch (login.kind) {
    case 'none':
      return {};
    case 'password':
      return { user: login.user, pass: login.password };
    case 'credentials':
      return { authenticator: credsAuthenticator(await fileOf(login.file)) };
  }
}

function fileOf(path: string): Promise<Buffer> {
  return readFile(path).catch((error: unknown) => {
    throw refusal(`A file for the connection to NATS cannot be read: ${String(error)}`);
  });
}

async function refuseWithoutStreams(connection: NatsConnection): Promise<void> {
  const notEnabled = refusal('JetStream is not enabled for this user of NATS.');
  if (connection.info?.jetstream !== true && connection.info?.cluster === undefined) throw notEnabled;
  await requestJetStream(connection, 'INFO').catch((error: unknown) => {
    throw error instanceof JetStreamError && JETSTREAM_NOT_ENABLED.includes(error.code) ? notEnabled : error;
  });
}

/** Asks every server that is there now. */
async function refuseUnsynced(system: NatsConnection): Promise<void> {
  const reports: unknown[] = [];
  try {
    const answers = await system.requestMany('$SYS.REQ.SERVER.PING.VARZ', '{}', {
      maxWait: REQUEST_TIMEOUT_MS,
    });
    for await (const answer of answers) reports.push(memberOf(answer.json(), 'data'));
  } catch {
    // Nobody answers a user of another account.
  }
  if (reports.length === 0) {
    throw refusal(
      'No NATS server tells GREVY_NATS_SYSTEMUSER how it is set up: name a user of the system account.',
    );
  }
  for (const report of reports) {
    const configuration = memberOf(memberOf(report, 'jetstream'), 'config');
    if (configuration === undefined) continue;
    const name = memberOf(report, 'server_name');
    refuseOld(name, memberOf(report, 'version'));
    if (memberOf(configuration, 'sync_always') === true) continue;
    throw refusal(
      `NATS server '${String(name)}' does not write to disk before it confirms: a power failure loses acknowledged ` +
        "records. Set 'sync_interval: always' in its jetstream block.",
    );
  }
}

function refuseOld(name: unknown, version: unknown): void {
  if (!isTooOld(String(version))) return;
  throw refusal(
    `NATS server '${String(name)}' is ${String(version)}, which can lose acknowledged records: use 2.15 or newer.`,
  );
}

function memberOf(value: unknown, name: string): unknown {
  return isObject(value) ? value[name] : undefined;
}

function refusal(message: string): ClusterError {
  return new ClusterError('SETTINGS', message);
}
