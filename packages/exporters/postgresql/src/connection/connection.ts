/**
 * One connection to the PostgreSQL server that takes writes.
 *
 * It keeps no state in its session: statements are unnamed, names are qualified, and settings and locks end with their transaction.
 * A pooler such as PgBouncer may therefore give each transaction to another session.
 */
import { readFile } from 'node:fs/promises';
import { checkServerIdentity, type ConnectionOptions } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { connectWithChannelBinding } from '@grevy/runtime/channel-binding';
import { formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import { catchParserErrors } from '@grevy/runtime/postgres-parser-errors';
import pg from 'pg';
import { ExportProblem } from '../errors.js';
import {
  IDLE_TRANSACTION_TIMEOUT_MS,
  LOCK_TIMEOUT_MS,
  RESPONSE_TIMEOUT_MS,
  STATEMENT_TIMEOUT_MS,
} from '../limits.js';
import type { ConnectionSettings, Endpoint } from './connection-url.js';
import { problemOf, sqlStateOf, UNREACHABLE } from './problems.js';

/**
 * Begins a transaction with explicit settings. Regardless of the database's defaults, the exporter must see the latest row once
 * it has its lock, and its commits must be durable.
 */
const BEGIN = `BEGIN ISOLATION LEVEL READ COMMITTED;
  SET LOCAL statement_timeout = ${STATEMENT_TIMEOUT_MS}; SET LOCAL lock_timeout = ${LOCK_TIMEOUT_MS};
  SET LOCAL idle_in_transaction_session_timeout = ${IDLE_TRANSACTION_TIMEOUT_MS};
  SELECT set_config('synchronous_commit', 'local', true) WHERE current_setting('synchronous_commit') = 'off'`;

/** The oldest supported PostgreSQL version. It is the first whose views can use the reader's privileges (ADR 239). */
const OLDEST_VERSION = 15;

/** The SQLSTATE for a connection that `pg_hba.conf` does not allow, for example because it has or lacks TLS. */
const INVALID_AUTHORIZATION = '28000';

export type Parameter = string | number | boolean | null | readonly string[];

export class Connection {
  readonly #client: pg.Client;

  private constructor(client: pg.Client) {
    this.#client = client;
    // Connection errors are ignored here, because the next statement fails with the same error.
    client.on('error', () => undefined);
  }

  /**
   * Connects to the first usable endpoint.
   * @throws {ExportProblem} for the first endpoint that was reachable, or else for the last endpoint
   */
  static async open(settings: ConnectionSettings): Promise<Connection> {
    const problems: ExportProblem[] = [];
    for (const endpoint of settings.endpoints) {
      try {
        return await Connection.#openAt(endpoint, settings);
      } catch (error) {
        problems.push(problemOf(error, formatEndpoint(endpoint)));
      }
    }
    throw problems.reduce((first, each) => (first.summary === UNREACHABLE ? each : first));
  }

  /**
   * Runs a statement and returns its rows. `Row` declares the selected columns, and a `bigint` column is returned as a string.
   */
  async query<Row = unknown>(text: string, ...values: readonly Parameter[]): Promise<readonly Row[]> {
    try {
      return (await this.#client.query(text, [...values])).rows as Row[];
    } catch (error) {
      throw problemOf(error);
    }
  }

  async transaction<Result>(work: () => Promise<Result>): Promise<Result> {
    await this.query(BEGIN);
    try {
      const result = await work();
      await this.query('COMMIT');
      return result;
    } catch (error) {
      if (error instanceof ExportProblem && error.summary === UNREACHABLE) throw error;
      await this.query('ROLLBACK').catch(() => undefined);
      throw error;
    }
  }

  /** Takes a lock on `subject` until the transaction ends, which serializes the transactions that lock the same subject. */
  async lock(subject: string): Promise<void> {
    await this.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', `grevy ${subject}`);
  }

  /** Closes the connection without waiting, because the server may no longer respond. */
  close(): void {
    this.#client.end().catch(() => undefined);
    SYSTEM_RUNTIME.defer(() => this.#client.connection.stream.destroy());
  }

  /** Connects to one endpoint. With `sslmode` `allow` or `prefer`, a rejected attempt is repeated with TLS switched on or off. */
  static async #openAt(endpoint: Endpoint, settings: ConnectionSettings): Promise<Connection> {
    const { sslMode } = settings;
    const mayUseTls = sslMode !== 'disable' && !endpoint.host.startsWith('/');
    const usesTls = mayUseTls && sslMode !== 'allow';
    try {
      return await Connection.#connect(endpoint, settings, usesTls);
    } catch (error) {
      const lacksTls = messageOf(error).includes('does not support SSL');
      const hasOtherWay = mayUseTls && (sslMode === 'allow' || sslMode === 'prefer');
      if (!hasOtherWay || !(lacksTls || sqlStateOf(error) === INVALID_AUTHORIZATION)) throw error;
      return Connection.#connect(endpoint, settings, !usesTls);
    }
  }

  static async #connect(
    endpoint: Endpoint,
    settings: ConnectionSettings,
    usesTls: boolean,
  ): Promise<Connection> {
    const client = new pg.Client({
      ...endpoint,
      database: settings.database,
      user: settings.user,
      password: () => passwordOf(settings),
      ssl: usesTls && (await tlsOptionsOf(endpoint, settings)),
      sslnegotiation: 'postgres',
      enableChannelBinding: usesTls && settings.channelBinding !== 'disable',
      application_name: settings.applicationName,
      options: settings.options,
      keepAlive: true,
      keepAliveInitialDelayMillis: LOCK_TIMEOUT_MS,
      connectionTimeoutMillis: settings.connectTimeoutMs,
      query_timeout: RESPONSE_TIMEOUT_MS,
    });
    catchParserErrors(client.connection);
    const connection = new Connection(client);
    try {
      await (settings.channelBinding === 'require' ? connectBound(client, usesTls) : client.connect());
      await connection.#checkServer();
      return connection;
    } catch (error) {
      connection.close();
      throw error;
    }
  }

  async #checkServer(): Promise<void> {
    const [server] = await this.query<{ version: string; encoding: string; read_only: string }>(
      `SELECT current_setting('server_version_num') AS version, current_setting('server_encoding') AS encoding,
         current_setting('transaction_read_only') AS read_only`,
    );
    if (Number(server?.version) < OLDEST_VERSION * 10_000)
      throw new ExportProblem(
        'PostgreSQL is too old.',
        `The export needs version ${OLDEST_VERSION} or newer.`,
      );
    if (server?.encoding !== 'UTF8') {
      throw new ExportProblem(
        'The database cannot store all characters.',
        `Its encoding is ${server?.encoding}. Create one with ENCODING 'UTF8'.`,
      );
    }
    if (server.read_only === 'on')
      throw new ExportProblem(
        'PostgreSQL is read-only.',
        'Name the primary server in the URL, or all servers.',
      );
  }
}

function passwordOf({ password = process.env['PGPASSWORD'] }: ConnectionSettings): string {
  if (password !== undefined) return password;
  throw new ExportProblem(
    'PostgreSQL asks for a password.',
    'Put it into the URL or into grevy.postgresql.password.',
  );
}

async function connectBound(client: pg.Client, usesTls: boolean): Promise<void> {
  const unbound = new ExportProblem(
    'PostgreSQL does not support channel binding.',
    'channel_binding=require needs TLS and the authentication method scram-sha-256.',
  );
  if (!usesTls) throw unbound;
  await connectWithChannelBinding(client, unbound);
}

/**
 * Returns the TLS options, and reads their files anew for each connection. As in libpq, the modes below `verify-full` verify the
 * certificate only if a CA is given.
 */
async function tlsOptionsOf({ host }: Endpoint, settings: ConnectionSettings): Promise<ConnectionOptions> {
  const { sslMode, caFile, certificateFile, keyFile, keyPassword } = settings;
  return {
    ca: await contentOf(caFile),
    cert: await contentOf(certificateFile),
    key: await contentOf(keyFile),
    passphrase: keyPassword,
    rejectUnauthorized: sslMode === 'verify-full' || caFile !== undefined,
    checkServerIdentity: (_name, certificate) =>
      sslMode === 'verify-full' ? checkServerIdentity(host, certificate) : undefined,
  };
}

async function contentOf(file: string | undefined): Promise<Buffer | undefined> {
  if (file === undefined) return undefined;
  return readFile(file).catch((cause: unknown) => {
    throw new ExportProblem('A file for TLS cannot be read.', messageOf(cause), { cause });
  });
}
