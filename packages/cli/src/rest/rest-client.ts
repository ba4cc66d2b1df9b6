/** The API `/v2` of a server, which knows what has happened (docs/reference/rest.md). */
import { inPlainWords } from '@grevy/protocol/plain-words';
import type { ClientSettings } from '@grevy/client';
import { readAll } from '@grevy/runtime/memory';
import { readFileSync } from 'node:fs';
import { request as plainRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { request as encryptedRequest } from 'node:https';
import { pemOf } from '@grevy/runtime/text-file';
import { MAX_REST_RESPONSE_BYTES } from '../limits.js';
import { credentialsAdvice } from '../terminal/credentials-advice.js';
import { CommandFailure } from '../terminal/failure.js';

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** The server refused a request; `code` is the one that it gives, as in `NOT_FOUND`. */
export class RestFailure extends CommandFailure {
  override readonly name = 'RestFailure';

  constructor(
    message: string,
    readonly status: number,
    override readonly code: string,
  ) {
    super(message);
  }
}

export class RestClient {
  /** How far the clock of the server is ahead of this machine's, by its last response, in ms. */
  clockAheadMs = 0;

  /**
   * @param root as in `http://127.0.0.1:8080/v2`
   * @param settings of the client of the gateway: both ports take the same credentials
   * @param caCertificateFile PEM file of certificates to trust; undefined for those that the platform trusts
   */
  constructor(
    readonly root: string,
    private readonly settings: ClientSettings,
    private readonly caCertificateFile: string | undefined,
  ) {}

  /**
   * The response to a request; its form is that of the contract, which the caller names. Undefined for an empty one.
   * @throws RestFailure when the server refuses, CommandFailure when it does not answer
   */
  send<Answer>(method: Method, path: string, body?: unknown): Promise<Answer> {
    return this.sendText(method, path, body === undefined ? undefined : JSON.stringify(body));
  }

  /** The same with JSON that is there as text: parsed numbers would lose digits. */
  async sendText<Answer>(method: Method, path: string, body: string | undefined): Promise<Answer> {
    const headers = new Map([
      ['accept', 'application/json'],
      ['user-agent', this.settings.userAgent],
    ]);
    if (body !== undefined) headers.set('content-type', 'application/json');
    await this.settings.credentials?.applyCredentials(headers);
    const { status, text } = await this.#exchange(
      { method, headers: Object.fromEntries(headers) },
      path,
      body,
    );
    const answer = parsed(text);
    if (status >= 200 && status < 300 && (answer !== undefined || text === '')) return answer as Answer;
    throw this.#refusal(status, answer);
  }

  #exchange(
    options: RequestOptions,
    path: string,
    body: string | undefined,
  ): Promise<{ readonly status: number; readonly text: string }> {
    const url = new URL(`${this.root}${path}`);
    return new Promise((resolve, reject) => {
      const fail = (error: Error): void => reject(this.#noResponse(error));
      const answered = (response: IncomingMessage): void => {
        const serverMs = Date.parse(response.headers.date ?? '');
        if (!Number.isNaN(serverMs)) this.clockAheadMs = serverMs - Date.now();
        readText(response).then((text) => resolve({ status: response.statusCode ?? 0, text }), fail);
      };
      const common = { ...options, signal: AbortSignal.timeout(this.settings.requestTimeoutMs) };
      const request =
        url.protocol === 'https:'
          ? encryptedRequest(url, { ...common, ...this.#certificates() }, answered)
          : plainRequest(url, common, answered);
      request.on('error', fail);
      request.end(body);
    });
  }

  #certificates(): { readonly ca?: Buffer; readonly servername?: string } {
    const authority = this.settings.tls?.authority;
    return {
      ...(this.caCertificateFile === undefined ? {} : { ca: pemOf(readFileSync(this.caCertificateFile)) }),
      ...(authority === undefined ? {} : { servername: authority }),
    };
  }

  #noResponse(error: Error): CommandFailure {
    if (error instanceof CommandFailure) return error;
    if (error.name === 'TimeoutError' || error.name === 'AbortError') {
      return new CommandFailure(
        `No response from ${this.root} within ${this.settings.requestTimeoutMs} ms.\nAllow more time with --requestTimeout, for example 1m.`,
      );
    }
    const reason = 'code' in error && typeof error.code === 'string' ? error.code : error.message;
    return new CommandFailure(
      `The REST API is not reachable at ${this.root} (${reason}).\n${ADDRESS_ADVICE}`,
    );
  }

  #refusal(status: number, answer: unknown): CommandFailure {
    const { title, detail } = problemOf(answer);
    if (title === undefined || detail === undefined) {
      return new CommandFailure(`The server at ${this.root} is not a Grevy server.\n${ADDRESS_ADVICE}`);
    }
    const advice = status === 401 ? `\n${credentialsAdvice(detail)}` : '';
    return new RestFailure(`${inPlainWords(detail)} (${title})${advice}`, status, title);
  }
}

const ADDRESS_ADVICE =
  'Start a server with "grevy start"; its log shows the address of the REST API. Pass it with --restAddress (or ZEEBE_REST_ADDRESS).';

async function readText(response: IncomingMessage): Promise<string> {
  const tooLong = (): Error =>
    new CommandFailure(
      `The response is longer than ${MAX_REST_RESPONSE_BYTES} bytes (MAX_REST_ANSWER_BYTES); request fewer rows with --limit.`,
    );
  return (await readAll(response, MAX_REST_RESPONSE_BYTES, tooLong)).toString('utf8');
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** RFC 9457. */
function problemOf(answer: unknown): { readonly title?: string; readonly detail?: string } {
  if (typeof answer !== 'object' || answer === null) return {};
  const { title, detail } = answer as Readonly<Record<string, unknown>>;
  return typeof title === 'string' && typeof detail === 'string' ? { title, detail } : {};
}
