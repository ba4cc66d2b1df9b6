/** Searches on Elasticsearch or OpenSearch, with retries. Nothing but `_search` is ever called, and no redirect is followed. */
import { setTimeout as sleep } from 'node:timers/promises';
import { canonicalJson, membersOf, type Members } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import {
  ConnectionPool,
  HttpFailure,
  openRequest,
  type OpenResponse,
  requestedPauseMs,
} from '@grevy/runtime/outgoing';
import { MAX_SEARCH_ATTEMPTS, MAX_SEARCH_RESPONSE_BYTES, SEARCH_TIMEOUT_MS } from '../limits.js';
import { UnreadableSource } from './record-source.js';

export interface SearchAccess {
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  /** The API key in its encoded form, as Elasticsearch and Kibana show it. */
  readonly apiKey?: string | undefined;
  /** The certificate authorities to trust instead of the usual ones, in PEM. */
  readonly ca?: Buffer | undefined;
  /** The pause before the first retry. It doubles with each further retry. */
  readonly retryDelayMs?: number | undefined;
}

/** The response has more than `MAX_SEARCH_RESPONSE_BYTES`. */
export class ResponseTooLarge extends UnreadableSource {}

const TRANSIENT_STATUSES: ReadonlySet<number> = new Set([408, 429, 500, 502, 503, 504]);
const CERTIFICATE_ERROR = /CERT|SELF_SIGNED|UNABLE_TO_VERIFY/;

export class SearchServer {
  /** The server's URL without credentials, for use in messages. */
  readonly name: string;
  readonly #access: SearchAccess;
  readonly #authorization: string | undefined;
  readonly #onProgress: (text: string) => void;
  readonly #closing = new AbortController();
  readonly #pool: ConnectionPool;
  #hasResponded = false;

  constructor(url: URL, access: SearchAccess, onProgress: (text: string) => void) {
    this.name = url.origin + url.pathname.replace(/\/+$/, '');
    this.#access = access;
    this.#pool = new ConnectionPool({ tls: { ca: access.ca } });
    this.#onProgress = onProgress;
    const username = access.username ?? decodeURIComponent(url.username);
    const password = access.password ?? decodeURIComponent(url.password);
    const basic =
      username === '' ? undefined : `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
    this.#authorization = access.apiKey === undefined ? basic : `ApiKey ${access.apiKey}`;
  }

  /**
   * Runs a search with retries, and returns the members of a response to which all shards have contributed.
   * @throws UnreadableSource if the search keeps failing
   */
  async search(indices: string, body: object): Promise<Members> {
    const url = new URL(
      `${this.name}/${encodeURIComponent(indices)}/_search?allow_partial_search_results=false`,
    );
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#attempt(url, JSON.stringify(body));
      } catch (cause) {
        if (cause instanceof UnreadableSource) throw cause;
        const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
        const failure = `${this.name} cannot be read: ${cause instanceof HttpFailure ? cause.reason : messageOf(cause)}.`;
        if (CERTIFICATE_ERROR.test(code)) {
          throw new UnreadableSource(`${failure} Name its certificate authority with --source-ca.`, {
            cause,
          });
        }
        // There is no retry if the server has never responded, because its address is then probably mistyped.
        if (attempt === MAX_SEARCH_ATTEMPTS || !this.#hasResponded || this.#closing.signal.aborted) {
          throw new UnreadableSource(`${failure} Check the address, and whether it needs http or https.`, {
            cause,
          });
        }
        this.#onProgress(`${failure} Trying again.`);
        const backoffMs = (this.#access.retryDelayMs ?? 500) * 2 ** (attempt - 1);
        await sleep(Math.max(backoffMs, requestedPauseMs(cause)), undefined, {
          signal: this.#closing.signal,
        });
      }
    }
  }

  close(): void {
    this.#closing.abort();
  }

  async #attempt(url: URL, body: string): Promise<Members> {
    const response = await this.#send(url, body);
    this.#hasResponded = true;
    const text = await this.#textOf(response);
    const { status, retryAfterMs } = response;
    if (TRANSIENT_STATUSES.has(status))
      throw Object.assign(new Error(`status ${status}${reasonIn(text)}`), { retryAfterMs });
    if (status !== 200) {
      throw new UnreadableSource(
        `${this.name} responded with status ${status}${reasonIn(text)}. ${adviceFor(status)}`,
      );
    }
    const json = canonicalJson(text);
    const members = json.kind === 'value' && json.type === 'OBJECT' ? membersOf(json.text) : undefined;
    const shards = members?.get('_shards');
    if (members === undefined || shards === undefined) {
      throw new UnreadableSource(`${this.name} is neither Elasticsearch nor OpenSearch. ${adviceFor(404)}`);
    }
    if (members.get('timed_out') === 'true' || Number(membersOf(shards).get('failed') ?? 0) > 0) {
      throw new Error('some shards have not responded');
    }
    return members;
  }

  #send(url: URL, body: string): Promise<OpenResponse> {
    const headers = {
      'content-type': 'application/json',
      accept: 'application/json',
      'accept-encoding': 'gzip',
      ...(this.#authorization === undefined ? {} : { authorization: this.#authorization }),
    };
    const options = { pool: this.#pool, silenceTimeoutMs: SEARCH_TIMEOUT_MS, signal: this.#closing.signal };
    return openRequest(url, { method: 'POST', headers, body, ...options });
  }

  async #textOf(response: OpenResponse): Promise<string> {
    try {
      return (await response.read(MAX_SEARCH_RESPONSE_BYTES)).toString();
    } catch (error) {
      if (!(error instanceof HttpFailure && error.kind === 'tooLarge')) throw error;
      throw new ResponseTooLarge(
        `${this.name} has a record of more than ${MAX_SEARCH_RESPONSE_BYTES} bytes (MAX_SEARCH_RESPONSE_BYTES).`,
      );
    }
  }
}

function reasonIn(text: string): string {
  const reason = /"reason"\s*:\s*"((?:[^"\\]|\\.){1,300})/.exec(text)?.[1];
  return reason === undefined ? '' : ` (${reason})`;
}

function adviceFor(status: number): string {
  if (status === 401) {
    return 'Pass --source-user with GREVY_SOURCE_PASSWORD, or an API key in GREVY_SOURCE_API_KEY.';
  }
  if (status === 403) return 'The user needs the privilege "read" on the indices of the records.';
  return 'Name the address of the search server itself, without an index; its port is usually 9200.';
}
