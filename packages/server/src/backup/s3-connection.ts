/** Signed requests to an S3 server. A connection that falls silent is given up after seconds, and the request is retried. */
import {
  request as openHttp,
  type ClientRequest,
  type IncomingHttpHeaders,
  type IncomingMessage,
} from 'node:http';
import { request as openHttps } from 'node:https';
import type { Runtime } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import { type AwsCredentialProvider, AwsCredentialsError, defaultAwsCredentials } from '@grevy/runtime/aws';
import { readAll } from '@grevy/runtime/memory';
import { AwsV4Signer } from 'aws4fetch';
import {
  MAX_S3_RESPONSE_BYTES,
  S3_FIRST_BACKOFF_MS,
  S3_MAX_BACKOFF_MS,
  S3_RETRIES,
  S3_SILENCE_TIMEOUT_MS,
  S3_TRANSFER_RETRIES,
} from '../limits.js';
import { isErrorDocument, S3StatusError } from './s3-errors.js';

export interface S3Access {
  readonly region: string;
  /** Without both keys, the credentials come from the environment or from a role. */
  readonly accessKey?: string | undefined;
  readonly secretKey?: string | undefined;
  readonly sessionToken?: string | undefined;
  /** How long one attempt may take. Of a download, only the wait for its headers counts. */
  readonly timeoutMs: number;
  /** `S3_SILENCE_TIMEOUT_MS` by default. */
  readonly silenceTimeoutMs?: number;
}

export interface S3Request {
  readonly method: 'HEAD' | 'GET' | 'PUT' | 'POST' | 'DELETE';
  readonly url: URL;
  readonly body?: Uint8Array | string | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  /** The server may work on it for long without sending anything. */
  readonly isSlow?: boolean | undefined;
  /** A successful response without this element was cut short. */
  readonly resultElement?: string;
  /** `S3_RETRIES` by default. */
  readonly retries?: number;
}

export interface S3Response {
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

export class S3Connection {
  readonly #credentials: AwsCredentialProvider;

  constructor(
    private readonly access: S3Access,
    private readonly runtime: Pick<Runtime, 'after'>,
  ) {
    this.#credentials = credentialsOf(access);
  }

  /** @throws Error when the server rejects the request, or the last attempt fails */
  call(request: S3Request): Promise<S3Response> {
    const { isSlow, resultElement } = request;
    return this.#withRetries(request, async (response) => {
      const text = await this.#textOf(response, isSlow);
      const lacksResult = resultElement !== undefined && !text.includes(`<${resultElement}`);
      if (isErrorDocument(text) || lacksResult) throw statusError(request, response, text);
      return { headers: response.headers, text };
    });
  }

  /** A download that breaks continues where it was, provided that the ETag shows that the object is still the same. */
  async *download(url: URL): AsyncGenerator<Uint8Array> {
    let [offset, failures] = [0, 0];
    let etag: string | undefined;
    for (;;) {
      const rest =
        offset > 0 && etag !== undefined
          ? { headers: { range: `bytes=${offset}-`, 'if-match': etag }, retries: S3_TRANSFER_RETRIES }
          : {};
      const response = await this.#withRetries({ method: 'GET', url, ...rest }, (opened) =>
        Promise.resolve(opened),
      );
      etag = response.headers.etag;
      // A server may ignore the range and send the whole object.
      let position = response.statusCode === 206 ? offset : 0;
      try {
        for await (const piece of this.#bodyOf(response)) {
          const unseen = piece.subarray(offset - position);
          position += piece.length;
          if (unseen.length === 0) continue;
          [offset, failures] = [position, 0];
          yield unseen;
        }
        return;
      } catch (error) {
        if ((offset > 0 && etag === undefined) || failures === S3_RETRIES) throw describedFailure(error, url);
        await this.#backOff(failures++);
      }
    }
  }

  get #silenceTimeoutMs(): number {
    return this.access.silenceTimeoutMs ?? S3_SILENCE_TIMEOUT_MS;
  }

  get #silence(): string {
    return `the connection to S3 was silent for ${this.#silenceTimeoutMs} ms`;
  }

  async #withRetries<Result>(request: S3Request, read: ReadResponse<Result>): Promise<Result> {
    for (let retries = 0; ; retries++) {
      try {
        return await this.#attempt(request, read);
      } catch (error) {
        const rejection = error instanceof S3StatusError ? error : undefined;
        if (rejection !== undefined) rejection.isAfterRetry = retries > 0;
        if (rejection?.hasExpiredCredentials === true) this.#credentials.invalidate();
        if (rejection?.isTransient === false || retries === (request.retries ?? S3_RETRIES)) {
          throw describedFailure(error, request.url);
        }
        await this.#backOff(retries, rejection?.retryAfterMs);
      }
    }
  }

  #backOff(retries: number, atLeastMs = 0): Promise<void> {
    const delayMs = Math.min(Math.max(backoffMs(retries, S3_FIRST_BACKOFF_MS), atLeastMs), S3_MAX_BACKOFF_MS);
    return new Promise((resolve) => this.runtime.after(delayMs, resolve));
  }

  async #attempt<Result>(request: S3Request, read: ReadResponse<Result>): Promise<Result> {
    const { body, isSlow = false } = request;
    const { timeoutMs } = this.access;
    const sent = await this.#open(request);
    let response: IncomingMessage | undefined;
    const abort = (reason: string) => (response ?? sent).destroy(new Error(reason));
    const deadline = this.runtime.after(timeoutMs, () =>
      abort(`no response within ${timeoutMs} ms (zeebe.broker.data.backup.s3.apiCallTimeout)`),
    );
    try {
      response = await new Promise<IncomingMessage>((resolve, reject) => {
        sent.on('error', reject).on('response', resolve);
        // The socket's own timeout sees that an upload makes progress.
        sent.on('timeout', () => {
          if (!isSlow && response === undefined) abort(this.#silence);
        });
        sent.end(body);
      });
      const { statusCode: status = 0 } = response;
      if (status >= 200 && status < 300) return await read(response);
      throw statusError(request, response, await this.#textOf(response));
    } catch (error) {
      sent.destroy();
      throw error;
    } finally {
      deadline.cancel();
    }
  }

  async #open({ method, url, body, headers: given = {} }: S3Request): Promise<ClientRequest> {
    // For S3 the signer leaves the body out of the signature.
    const signer = new AwsV4Signer({
      method,
      url: url.href,
      headers: given,
      ...(await this.#credentials.get()),
      region: this.access.region,
      service: 's3',
    });
    const signed = await signer.sign();
    const headers: Record<string, string> = {};
    signed.headers.forEach((value, name) => (headers[name] = value));
    if (body !== undefined) headers['content-length'] = String(Buffer.byteLength(body));
    const open = url.protocol === 'https:' ? openHttps : openHttp;
    return open(signed.url, { method, headers, timeout: this.#silenceTimeoutMs });
  }

  /** Only the time spent waiting for the server counts, not the time that the reader takes. */
  async *#bodyOf(response: IncomingMessage): AsyncGenerator<Uint8Array> {
    const startTimer = () =>
      this.runtime.after(this.#silenceTimeoutMs, () => response.destroy(new Error(this.#silence)));
    let timer = startTimer();
    try {
      for await (const piece of response as AsyncIterable<Uint8Array>) {
        timer.cancel();
        yield piece;
        timer = startTimer();
      }
    } finally {
      timer.cancel();
    }
  }

  async #textOf(response: IncomingMessage, isSlow = false): Promise<string> {
    const tooLarge = (): Error =>
      new Error(`its response is larger than ${MAX_S3_RESPONSE_BYTES} bytes (MAX_S3_RESPONSE_BYTES)`);
    const body = isSlow ? response : this.#bodyOf(response);
    return (await readAll(body, MAX_S3_RESPONSE_BYTES, tooLarge)).toString();
  }
}

type ReadResponse<Result> = (response: IncomingMessage) => Promise<Result>;

function credentialsOf({ accessKey, secretKey, sessionToken, region }: S3Access): AwsCredentialProvider {
  if (accessKey === undefined || secretKey === undefined) return defaultAwsCredentials(region);
  const keys = {
    accessKeyId: accessKey,
    secretAccessKey: secretKey,
    ...(sessionToken === undefined ? {} : { sessionToken }),
  };
  return { get: () => Promise.resolve(keys), invalidate: () => undefined };
}

function statusError({ method, url }: S3Request, response: IncomingMessage, body: string): S3StatusError {
  const retryAfterMs = (Number(response.headers['retry-after']) || 0) * 1_000;
  return new S3StatusError(`${method} ${url.pathname}`, response.statusCode ?? 0, body, retryAfterMs);
}

function describedFailure(error: unknown, { origin }: URL): Error {
  if (error instanceof S3StatusError || error instanceof AwsCredentialsError) return error;
  const reason = error instanceof Error && error.message !== '' ? error.message : String(error);
  return new Error(`S3 at ${origin} cannot be reached: ${reason}`, { cause: error });
}
