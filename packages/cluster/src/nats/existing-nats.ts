/** Connects to an external NATS, and checks that it is safe for storing logs (ADR 36). */
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import {
  AuthorizationError,
  credsAuthenticator,
  type NatsConnection,
  type NodeConnectionOptions,
} from '@nats-io/transport-node';
import { messageOf } from '@grevy/protocol/message-of';
import { pemOf } from '@grevy/runtime/pem';
import { ClusterError } from '../cluster-error.js';
import type { ExistingNats, MemberSettings, NatsLogin } from '../cluster-settings.js';
import { isObject, JetStreamError, requestJetStream } from '../jetstream/jetstream-api.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { PAYLOAD_MARGIN_BYTES, REMOTE_CONNECT_TIMEOUT_MS } from '../limits.js';
import { logConnection } from './connection-log.js';
import { openConnection } from './connection.js';
import { connectionLimit, withLimit } from './nats-limits.js';
import { isTooOld } from './server-program.js';
import { SystemAccount } from './system-account.js';

const JETSTREAM_NOT_ENABLED = [10039, 10076];

/**
 * Connects to an external NATS, and waits until one of its servers responds.
 * @throws {ClusterError} SETTINGS if NATS rejects the login or its maximum payload is too small, CLOSED
 */
export async function connectToExisting(
  nats: ExistingNats,
  { maxMessageSize }: Pick<MemberSettings, 'maxMessageSize'>,
  waiting: WaitingOptions,
): Promise<NatsConnection> {
  const connection = await logIn(nats, nats.login, waiting);
  const problemOfServer = () => payloadProblem(connection.info?.max_payload, maxMessageSize);
  const problem = problemOfServer();
  if (problem !== undefined) {
    await connection.close();
    throw refusal(problem);
  }
  void logConnection(connection, waiting, problemOfServer);
  return connection;
}

function payloadProblem(accepted: unknown, maxMessageSize: number): string | undefined {
  const needed = maxMessageSize + PAYLOAD_MARGIN_BYTES;
  if (typeof accepted !== 'number' || accepted >= needed) return undefined;
  return `NATS accepts messages of ${accepted} bytes, ${needed} are needed: raise max_payload or lower network.maxMessageSize.`;
}

/**
 * Checks that an external NATS is safe for storing logs.
 * @throws {ClusterError} SETTINGS if NATS could lose acknowledged messages, or offers no JetStream to this user; CLOSED
 */
export async function refuseUnsafeNats(
  nats: ExistingNats,
  connection: NatsConnection,
  { maxMessageSize }: Pick<MemberSettings, 'maxMessageSize'>,
  waiting: WaitingOptions,
): Promise<void> {
  refuseOld(connection.info?.server_name, connection.info?.version);
  await untilAnswered('JetStream', () => refuseWithoutStreams(connection), waiting);
  if (nats.syncs.kind === 'promised') return;
  const system = await logIn(nats, nats.syncs.login, waiting);
  try {
    await refuseUnfitServers(system, maxMessageSize);
  } finally {
    await system.close();
  }
}

async function logIn(nats: ExistingNats, login: NatsLogin, waiting: WaitingOptions): Promise<NatsConnection> {
  const options: NodeConnectionOptions = {
    ...(await optionsOf(login)),
    ...(nats.caFile === undefined ? {} : { tls: await trustOf(nats.caFile) }),
    servers: [...nats.urls],
    timeout: REMOTE_CONNECT_TIMEOUT_MS,
  };
  const attempt = () =>
    openConnection(options).catch(async (error: unknown) => {
      // A login that has timed out is not treated as a rejection.
      if (error instanceof AuthorizationError && !/timeout/i.test(error.message)) {
        const who = login.kind === 'password' ? `user '${login.user}'` : 'this process';
        throw refusal(`NATS refuses ${who}: ${error.message}.`);
      }
      throw (await limitError(options)) ?? error;
    });
  return untilAnswered('NATS', attempt, waiting);
}

/**
 * Finds out whether NATS refuses connections because of a limit, and returns an error that says so. It connects with reconnection
 * switched off, because only then does the client report the server's reason.
 */
async function limitError(options: NodeConnectionOptions): Promise<Error | undefined> {
  try {
    await (await openConnection({ ...options, reconnect: false })).close();
    return undefined;
  } catch (error) {
    const message = messageOf(error);
    // A server at its connection limit closes the socket right after its greeting, and the client may never read the reason.
    if (/EPIPE|ECONNRESET/.test(message)) {
      return new Error(
        'the server closes new connections at once, as it does when max_connections is reached',
      );
    }
    const limit = connectionLimit(message);
    return limit === undefined ? undefined : new Error(withLimit(message, limit));
  }
}

async function optionsOf(login: NatsLogin): Promise<NodeConnectionOptions> {
  switch (login.kind) {
    case 'none':
      return {};
    case 'password':
      return { user: login.user, pass: login.password };
    case 'credentials':
      return { authenticator: credsAuthenticator(await currentContent(login.file)) };
  }
}

/**
 * Returns the CA as the option `ca`, which the client reads for each connection. The client's option `caFile` cannot read a file
 * with a byte order mark.
 */
async function trustOf(caFile: string): Promise<{ readonly ca: string }> {
  const content = await currentContent(caFile);
  return {
    get ca() {
      return content().toString();
    },
  };
}

/**
 * Returns a function that rereads a credentials or CA file at each login, because such files expire and are replaced. If the file
 * cannot be read, the function returns its last content.
 */
async function currentContent(path: string): Promise<() => Buffer> {
  let content = await fileOf(path);
  return () => {
    try {
      content = pemOf(readFileSync(path));
    } catch {
      // The file is probably being replaced, so the last content is used.
    }
    return content;
  };
}

function fileOf(path: string): Promise<Buffer> {
  return readFile(path).then(pemOf, (error: unknown) => {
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

/** Checks the settings of every server that is currently running. */
async function refuseUnfitServers(system: NatsConnection, maxMessageSize: number): Promise<void> {
  // The servers respond only to a user of the system account, so an empty list points to a wrong user.
  const reports = await new SystemAccount(system).askAllServers('VARZ').catch(() => []);
  if (reports.length === 0) {
    throw refusal(
      'No NATS server reports its configuration to GREVY_NATS_SYSTEMUSER: name a user of the system account.',
    );
  }
  for (const report of reports) {
    const configuration = memberOf(memberOf(report, 'jetstream'), 'config');
    if (configuration === undefined) continue;
    const name = memberOf(report, 'server_name');
    refuseOld(name, memberOf(report, 'version'));
    const problem = payloadProblem(memberOf(report, 'max_payload'), maxMessageSize);
    if (problem !== undefined) throw refusal(problem);
    if (memberOf(configuration, 'sync_always') === true) continue;
    throw refusal(
      `NATS server '${String(name)}' does not sync writes to disk before it acknowledges them: a power failure loses acknowledged ` +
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
