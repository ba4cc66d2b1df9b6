/** Sends signed requests to an S3 server. A silent connection is closed after some seconds, and the request is retried. */
import type { IncomingHttpHeaders } from 'node:http';
import type { Runtime } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import { type AwsCredentialProvider, AwsCredentialsError, defaultAwsCredentials } from '@grevy/runtime/aws';
import { HttpFailure, openRequest, type OpenResponse } from '@grevy/runtime/outgoing';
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
  /** The access key. Unless both keys are set, the credentials come from the environment or from a role. */
  readonly accessKey?: string | undefined;
  readonly secretKey?: string | undefined;
  readonly sessionToken?: string | undefined;
  /** The timeout of one attempt. For a download, it covers only the wait for the headers. */
  readonly timeoutMs: number;
  /** How long a connection may be silent. The default is `S3_SILENCE_TIMEOUT_MS`. */
  readonly silenceTimeoutMs?: number;
}

export interface S3Request {
  readonly method: 'HEAD' | 'GET' | 'PUT' | 'POST' | 'DELETE';
  readonly url: URL;
  readonly body?: Uint8Array | string | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  /** Whether the server may work on this request for a long time without sending anything. */
  readonly isSlow?: boolean | undefined;
  /** The XML element that a complete response contains. A successful response without it was cut short. */
  readonly resultElement?: string;
  /** The number of retries. The default is `S3_RETRIES`. */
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

  /**
   * Sends a request with retries, and returns the headers and the text of the response.
   * @throws Error when the server rejects the request, or the last attempt fails
   */
  call(request: S3Request): Promise<S3Response> {
    const { resultElement } = request;
    return this.#withRetries(request, async (response) => {
      const text = await textOf(response);
      const lacksResult = resultElement !== undefined && !text.includes(`<${resultElement}`);
      if (isErrorDocument(text) || lacksResult) throw statusError(request, response, text);
      return { headers: response.headers, text };
    });
  }

  /** Downloads an object. A broken download resumes at its offset, provided that the ETag shows that the object is unchanged. */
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
      let position = response.status === 206 ? offset : 0;
      try {
        for await (const piece of response.stream({ isRaw: true })) {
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
    const { method, body, isSlow = false } = request;
    const { timeoutMs, silenceTimeoutMs = S3_SILENCE_TIMEOUT_MS } = this.access;
    const { url, headers } = await this.#sign(request);
    const late = new AbortController();
    const deadline = this.runtime.after(timeoutMs, () =>
      late.abort(
        new Error(`no response within ${timeoutMs} ms (zeebe.broker.data.backup.s3.apiCallTimeout)`),
      ),
    );
    try {
      const timeouts = { signal: late.signal, silenceTimeoutMs: isSlow ? 0 : silenceTimeoutMs };
      const response = await openRequest(url, { method, headers, body, ...timeouts });
      if (response.status >= 200 && response.status < 300) return await read(response);
      throw statusError(request, response, await textOf(response));
    } finally {
      deadline.cancel();
    }
  }

  async #sign({ method, url, headers: given = {} }: S3Request): Promise<Pick<S3Request, 'url' | 'headers'>> {
    // The body is not passed to the signer, because it leaves the body out of the signature for S3 anyway.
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
    return { url: signed.url, headers };
  }
}

type ReadResponse<Result> = (response: OpenResponse) => Promise<Result>;

async function textOf(response: OpenResponse): Promise<string> {
  return (await response.read(MAX_S3_RESPONSE_BYTES)).toString();
}

function credentialsOf({ accessKey, secretKey, sessionToken, region }: S3Access): AwsCredentialProvider {
  if (accessKey === undefined || secretKey === undefined) return defaultAwsCredentials(region);
  const keys = {
    accessKeyId: accessKey,
    secretAccessKey: secretKey,
    ...(sessionToken === undefined ? {} : { sessionToken }),
  };
  return { get: () => Promise.resolve(keys), invalidate: () => undefined };
}

function statusError({ method, url }: S3Request, response: OpenResponse, body: string): S3StatusError {
  return new S3StatusError(`${method} ${url.pathname}`, response.status, body, response.retryAfterMs);
}

function describedFailure(error: unknown, { origin }: URL): Error {
  if (error instanceof S3StatusError || error instanceof AwsCredentialsError) return error;
  const reason = error instanceof Error && error.message !== '' ? error.message : String(error);
  const limit = error instanceof HttpFailure && error.kind === 'tooLarge' ? ' (MAX_S3_RESPONSE_BYTES)' : '';
  return new Error(`S3 at ${origin} cannot be reached: ${reason}${limit}`, { cause: error });
}
