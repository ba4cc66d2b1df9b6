/** One connection to PostgreSQL, at an address that has passed the policy, with limits on time and result. */
import { connect, isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { checkServerIdentity } from 'node:tls';
import type { JsonObject, JsonValue } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { connectWithChannelBinding } from '@grevy/runtime/channel-binding';
import { catchParserErrors } from '@grevy/runtime/postgres-parser-errors';
import pg, { type Query } from 'pg';
import type { ConnectorContext } from '../../connector.js';
import { ConnectorError, ConnectorInputError, errorOf } from '../../errors.js';
import { MAX_SQL_RESULT_BYTES, MAX_SQL_ROWS, SQL_CANCEL_TIMEOUT_MS } from '../../limits.js';
import { secureContextOf } from '../../network/client-tls.js';
import { type Endpoint, formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import { readerOf } from './column-values.js';
import type { ConnectionSettings } from './connection-settings.js';
import type { ParameterType } from './parameter-values.js';
import {
  describeQuery,
  readParameterTypes,
  SELECT_IS_SECONDARY,
  selectTypes,
  SET_FORMATS,
} from './session-queries.js';
import type { BoundStatement, Statement } from './statement.js';

type SessionSettings = ConnectionSettings & Endpoint;

export interface StatementResult {
  readonly rows: readonly JsonObject[];
  /** The number of rows that the statement has changed or returned. */
  readonly count: number;
}

const SYNTAX_ERROR = '42601';
const INDETERMINATE_DATATYPE = '42P18';
const QUERY_CANCELED = '57014';
const CANCEL_REQUEST_CODE = 80_877_102;

export class PostgresSession {
  readonly #client: pg.Client;
  readonly #settings: SessionSettings;
  readonly #address: string;
  readonly #signal: AbortSignal;
  /** The process id and the secret key with which a statement can be cancelled. */
  #backendKey: readonly number[] = [];

  private constructor(settings: SessionSettings, address: string, usesTls: boolean, signal: AbortSignal) {
    this.#settings = settings;
    this.#address = address;
    this.#signal = signal;
    this.#client = new pg.Client({
      host: address,
      port: settings.port,
      user: settings.user,
      database: settings.database,
      // The password is a function, because the driver would otherwise fall back to this machine's PGPASSWORD and ~/.pgpass.
      password: () => {
        if (settings.password !== undefined) return settings.password;
        throw new ConnectorInputError("The database asks for a password, but 'connection' has none.");
      },
      application_name: settings.applicationName,
      options: settings.options,
      ssl: usesTls && tlsOptionsOf(settings),
      sslnegotiation: 'postgres',
      enableChannelBinding: usesTls && settings.channelBinding !== 'disable',
      keepAlive: true,
      connectionTimeoutMillis: settings.connectTimeoutMs,
    });
    catchParserErrors(this.#client.connection);
    // The event is ignored, because the running statement gets the same error.
    this.#client.on('error', () => undefined);
    this.#client.connection.once('backendKeyData', (key: { processID: number; secretKey: number }) => {
      this.#backendKey = [key.processID, key.secretKey];
    });
  }

  /**
   * Connects to one PostgreSQL server.
   * @throws ConnectorError if the connection fails
   */
  static async open(
    settings: SessionSettings,
    { network, signal }: Pick<ConnectorContext, 'network' | 'signal'>,
  ): Promise<PostgresSession> {
    const attempt = async (usesTls: boolean): Promise<PostgresSession> => {
      const session = new PostgresSession(settings, await network.checkedAddress(settings), usesTls, signal);
      await session.#connect(usesTls).catch((error: unknown) => {
        session.close();
        throw error;
      });
      return session;
    };
    const { sslMode } = settings;
    try {
      return await attempt(sslMode !== 'disable').catch((error: unknown) => {
        const isOptional = sslMode === 'prefer' || sslMode === 'allow';
        if (isOptional && messageOf(error).includes('does not support SSL')) return attempt(false);
        throw error;
      });
    } catch (error) {
      throw failureOf(error, settings);
    }
  }

  async #connect(usesTls: boolean): Promise<unknown> {
    if (this.#settings.channelBinding !== 'require') return this.#client.connect();
    const unbound = new ConnectorInputError(
      `The connection to ${formatEndpoint(this.#settings)} has no channel binding. channelBinding=require needs TLS and the authentication method scram-sha-256.`,
    );
    if (!usesTls) throw unbound;
    return connectWithChannelBinding(this.#client, unbound);
  }

  /**
   * Queries whether the server is a primary or a secondary.
   * @throws ConnectorError if the query fails
   */
  async role(): Promise<'primary' | 'secondary'> {
    const { rows } = await this.#execute(SELECT_IS_SECONDARY).catch((error: unknown) => {
      throw failureOf(error, this.#settings);
    });
    return rows[0]?.isSecondary === false ? 'primary' : 'secondary';
  }

  /**
   * Binds the parameters of a statement, and runs it.
   * @throws ConnectorError if the statement fails
   */
  async run(statement: Statement, readsRows: boolean): Promise<StatementResult> {
    try {
      await this.#execute(SET_FORMATS);
      const types = statement.hasParameters ? await this.#parameterTypesOf(statement) : [];
      return await this.#execute(statement.bind(types), readsRows);
    } catch (error) {
      throw failureOf(error, this.#settings);
    }
  }

  async #parameterTypesOf(statement: Statement): Promise<readonly ParameterType[]> {
    for (;;) {
      try {
        let oids: readonly number[] = [];
        await this.#send(describeQuery(statement.text, (described) => (oids = described)));
        return readParameterTypes((await this.#execute(selectTypes(oids))).rows, 'types');
      } catch (error) {
        const isUntyped = error instanceof pg.DatabaseError && error.code === INDETERMINATE_DATATYPE;
        if (!isUntyped || !statement.declareType(Number(/\$(\d+)/.exec(error.message)?.[1]))) throw error;
      }
    }
  }

  close(): void {
    this.#client.end().catch(() => undefined);
    const { stream } = this.#client.connection;
    setTimeout(() => stream.destroy(), SQL_CANCEL_TIMEOUT_MS).unref();
  }

  /**
   * Executes a statement whose parameters are bound.
   * @param readsRows whether to convert the columns. If not, an unreadable column cannot fail a job that does not need it.
   */
  #execute(statement: BoundStatement, readsRows = true): Promise<StatementResult> {
    const types = { getTypeParser: readsRows ? readerOf : () => String };
    // The extended protocol is used even without parameters, because it accepts only a single statement.
    const config = { ...statement, types, rowMode: 'array', queryMode: 'extended' };
    return this.#send(new pg.Query(config));
  }

  async #send(query: Query<JsonValue[]>): Promise<StatementResult> {
    this.#signal.throwIfAborted();
    const { stream } = this.#client.connection;
    const { statementTimeoutMs } = this.#settings;
    const rows: JsonObject[] = [];
    let bytes = 0;
    let isCancelled = false;
    let giveUp: NodeJS.Timeout | undefined;
    // The statement is cancelled explicitly. Closing the connection would not stop it, so it could commit while its retry runs.
    const cancel = (): void => {
      isCancelled = true;
      this.#requestCancel();
      giveUp ??= setTimeout(() => stream.destroy(), SQL_CANCEL_TIMEOUT_MS);
    };
    const timer = setTimeout(cancel, statementTimeoutMs);
    this.#signal.addEventListener('abort', cancel);
    let onData: (chunk: Buffer) => void = () => undefined;
    try {
      return await new Promise<StatementResult>((resolve, reject) => {
        const exceed = (limit: string): void => {
          reject(resultTooLarge(limit));
          stream.destroy();
        };
        // Bytes are counted as they arrive, because the driver collects a row of any size before it reports it.
        onData = (chunk) => {
          bytes += chunk.length;
          if (bytes > MAX_SQL_RESULT_BYTES) exceed(`${MAX_SQL_RESULT_BYTES} bytes (MAX_SQL_RESULT_BYTES)`);
        };
        stream.on('data', onData);
        query.on('row', (row, result) => {
          if (rows.length === MAX_SQL_ROWS) return exceed(`${MAX_SQL_ROWS} rows (MAX_SQL_ROWS)`);
          rows.push(
            Object.fromEntries((result?.fields ?? []).map(({ name }, at) => [name, row[at] ?? null])),
          );
        });
        query.on('end', ({ rowCount }) => resolve({ rows, count: rowCount ?? 0 }));
        query.on('error', (error) =>
          reject(isCancelled ? timedOut(statementTimeoutMs, error) : errorOf(error)),
        );
        this.#client.query(query);
      });
    } finally {
      clearTimeout(timer);
      clearTimeout(giveUp);
      stream.off('data', onData);
      this.#signal.removeEventListener('abort', cancel);
    }
  }

  /** Sends the protocol's `CancelRequest`. Unlike the setting `statement_timeout`, it also works through a connection pooler. */
  #requestCancel(): void {
    const message = Buffer.alloc(16);
    for (const [at, number] of [message.length, CANCEL_REQUEST_CODE, ...this.#backendKey].entries())
      message.writeInt32BE(number, at * 4);
    const socket = connect({
      host: this.#address,
      port: this.#settings.port,
      timeout: SQL_CANCEL_TIMEOUT_MS,
    });
    socket.on('error', () => undefined).on('timeout', () => socket.destroy());
    socket.resume().write(message);
  }
}

/**
 * Returns the TLS options for an `sslmode`. As in PostgreSQL's own clients, `require` verifies the server only if a root
 * certificate is given.
 */
function tlsOptionsOf({ host, sslMode, tls }: SessionSettings): ConnectionOptions {
  return {
    secureContext: secureContextOf(tls),
    ...(isIP(host) === 0 && { servername: host }),
    rejectUnauthorized: sslMode.startsWith('verify') || tls.trusted !== undefined,
    checkServerIdentity: (_name, certificate) =>
      sslMode === 'verify-full' ? checkServerIdentity(host, certificate) : undefined,
  };
}

function resultTooLarge(limit: string): ConnectorError {
  return new ConnectorError(
    `The result of the statement has more than ${limit}. The statement may have taken effect, and is not repeated. Select fewer rows or columns.`,
    { code: 'RESPONSE_TOO_LARGE', retries: 0 },
  );
}

function timedOut(timeoutMs: number, cause: Error): Error {
  const isAnswered = cause instanceof pg.DatabaseError;
  if (isAnswered && cause.code !== QUERY_CANCELED) return cause;
  const outcome = isAnswered ? 'and was cancelled' : 'and the database has not confirmed its cancellation';
  return new ConnectorError(`The statement took longer than ${timeoutMs} ms (socketTimeout), ${outcome}.`, {
    code: QUERY_CANCELED,
    cause,
  });
}

/**
 * Converts a failure to a connector error. The error's code is PostgreSQL's SQLSTATE. If the connection has failed, the code is
 * `408`, like HTTP's timeout status.
 */
function failureOf(error: unknown, settings: SessionSettings): ConnectorError {
  if (error instanceof ConnectorError) return error;
  if (!(error instanceof pg.DatabaseError)) {
    return new ConnectorError(`The connection to ${formatEndpoint(settings)} failed: ${messageOf(error)}`, {
      code: '408',
      cause: error,
    });
  }
  const { code, detail = null, hint = null, table = null, column = null, constraint = null } = error;
  const message = `The database responded with SQLSTATE ${code}: ${error.message}`;
  const options = { code, variables: { detail, hint, table, column, constraint }, cause: error };
  return code === SYNTAX_ERROR
    ? new ConnectorInputError(message, options)
    : new ConnectorError(message, options);
}
