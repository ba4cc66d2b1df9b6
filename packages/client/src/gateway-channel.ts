/**
 * Makes calls over a transport: with credentials, retries, and the hooks for tracing and metrics.
 *
 * Every unary call has a deadline; a stream has one if the caller gives one.
 */
import type { ServerStreamingCalls, UnaryCalls } from '@grevy/protocol/gateway-messages/client';
import { sleep } from '@grevy/runtime/sleep';
import type { ClientSettings } from './client-settings.js';
import { GatewayError, type StatusName } from './gateway-error.js';
import type { CallInfo, CallName } from './instrumentation.js';
import { sharedSignal, unlessAborted } from './abort-signals.js';
import { UNREAD_JOB_RETRY_MS } from './limits.js';
import { type Repeatability, Retries } from './retries.js';
import { isRepeatable, repeatWindowMs, retryPolicy, type RetryPolicy } from './retry-policy.js';
import type { Attempt, Transport } from './transport.js';
import { UnreadJobs } from './unread-jobs.js';
import { yieldOf } from './worker/job-reference.js';

export interface CallOptions {
  /** The timeout for each attempt of the call, in ms. */
  readonly timeoutMs?: number;
  /** Cancels the call; it then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Overrides the client's retry policy for this call, and `false` turns retries off. It applies to unary calls only. */
  readonly retry?: Partial<RetryPolicy> | false;
  /** Whether the request may reach the gateway twice; by default that depends on the call. */
  readonly isRepeatable?: boolean;
  /**
   * Returns how many more messages of a stream the caller can accept now, which sizes the flow-control window. Without this
   * option, the gateway may send up to 64 KB ahead.
   */
  readonly readAhead?: () => number;
}

/** The empty header map that all calls share if no hook is configured. Sharing is safe, because only hooks add headers. */
const NO_HEADERS = new Map<string, string>();

export class GatewayChannel {
  readonly unreadJobs: UnreadJobs;
  #isClosed = false;

  constructor(
    private readonly settings: ClientSettings,
    private readonly transport: Transport,
  ) {
    const options = { retry: { maxTotalMs: UNREAD_JOB_RETRY_MS } };
    this.unreadJobs = new UnreadJobs(
      settings.runtime,
      (job) => this.unary('FailJob', yieldOf(job, 'The client has stopped reading'), options),
      settings.onError,
    );
  }

  /**
   * Makes a unary call, with retries.
   * @throws GatewayError if the gateway rejects the call or is unreachable, and retries did not help
   * @throws TypeError or RangeError for a request that the protocol does not allow
   */
  unary<N extends keyof UnaryCalls>(
    name: N,
    request: UnaryCalls[N]['request'],
    options: CallOptions = {},
  ): Promise<UnaryCalls[N]['response']> {
    try {
      const send = this.transport.unary(name, request);
      const windowMs = options.isRepeatable === true ? Infinity : repeatWindowMs(name, request);
      return this.call(name, send, isRepeatable(name, request), options, windowMs);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /**
   * Makes a unary call over any transport, with retries and hooks.
   * @param send makes one attempt
   * @param isIdempotent whether the request may arrive twice, unless the options say otherwise
   * @param windowMs how long after the first attempt the request may be repeated
   */
  call<T>(
    name: CallName,
    send: (attempt: Attempt) => Promise<T>,
    isIdempotent: Repeatability,
    options: CallOptions = {},
    windowMs = Infinity,
  ): Promise<T> {
    sharedSignal(options.signal);
    const mayRepeat = options.isRepeatable === false ? false : isIdempotent || options.isRepeatable === true;
    const info = this.#info(name);
    const { tracing } = this.settings;
    if (tracing.aroundCall === undefined)
      return this.#untilAnswered(send, info, mayRepeat, windowMs, options);
    return tracing.aroundCall(info, () => this.#untilAnswered(send, info, mayRepeat, windowMs, options));
  }

  /**
   * Yields the responses of a server-streaming call, and reads each only on demand. Leaving the loop or aborting it ends the
   * call, and gives its unread jobs back. A stream is retried only after its credentials were renewed.
   * @throws the same errors as `unary`
   */
  async *stream<N extends keyof ServerStreamingCalls>(
    name: N,
    request: ServerStreamingCalls[N]['request'],
    options: CallOptions = {},
  ): AsyncGenerator<ServerStreamingCalls[N]['response'], void, undefined> {
    const { timeoutMs, signal, readAhead } = options;
    sharedSignal(signal);
    const open = this.transport.stream(name, request);
    const info = this.#info(name);
    const onEnd = this.settings.tracing.streamOpened?.(info);
    let failure: unknown;
    try {
      for (let isRetry = false; ; isRetry = true) {
        let count = 0;
        try {
          const attempt = { ...(await this.#attempt(info, timeoutMs, signal)), readAhead };
          for await (const answer of this.unreadJobs.read(name, Number(request.timeout), open, attempt)) {
            count++;
            yield answer;
          }
          return;
        } catch (error) {
          signal?.throwIfAborted();
          const mayRetry = !isRetry && count === 0 && error instanceof GatewayError;
          if (!mayRetry || !(await this.#hasNewCredentials(error))) throw error;
        }
      }
    } catch (error) {
      failure = error;
      throw error;
    } finally {
      onEnd?.(failure);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.transport.close();
  }

  #info(call: CallName): CallInfo {
    const { tracing, address } = this.settings;
    const isTraced = tracing.aroundCall !== undefined || tracing.streamOpened !== undefined;
    return { call, address, headers: isTraced ? new Map<string, string>() : NO_HEADERS };
  }

  /**
   * Runs the attempts of a call, and reports each retry and the outcome to the metrics. This is a single function because every
   * additional `async` layer slows down every call.
   */
  async #untilAnswered<T>(
    send: (attempt: Attempt) => Promise<T>,
    info: CallInfo,
    mayRepeat: Repeatability,
    windowMs: number,
    { timeoutMs = this.settings.requestTimeoutMs, signal, retry }: CallOptions,
  ): Promise<T> {
    const { metrics, runtime } = this.settings;
    const { call } = info;
    const retries = new Retries(retryPolicy(retry, this.settings.retry), mayRepeat, runtime, windowMs);
    let code: StatusName | 'OK' = 'OK';
    try {
      for (let hasRenewed = false; ;) {
        try {
          // Always `await` the attempt's settings, even if they are available at once. Streaming calls do the same, so all calls
          // are delayed equally and are sent in the order in which they were made.
          return await send(await this.#attempt(info, timeoutMs, signal));
        } catch (error) {
          // If the gateway has rejected the credentials and new ones are available, retry once without a delay.
          hasRenewed = !hasRenewed && error instanceof GatewayError && (await this.#hasNewCredentials(error));
          if (hasRenewed) continue;
          signal?.throwIfAborted();
          if (!(error instanceof GatewayError)) throw error;
          const delayMs = retries.delayAfter(error);
          if (delayMs === undefined) throw retries.failureAfter(error);
          metrics.callRetried?.({ call, code: error.code, attempt: retries.attempts - 1, delayMs });
          await sleep(runtime, delayMs, signal);
        }
      }
    } catch (error) {
      code = signal?.aborted === true ? 'CANCELLED' : error instanceof GatewayError ? error.code : 'UNKNOWN';
      throw error;
    } finally {
      metrics.callEnded?.({ call, code, durationMs: retries.elapsedMs, attempts: retries.attempts });
    }
  }

  #attempt(
    { call, headers }: CallInfo,
    timeoutMs: number | undefined,
    signal: AbortSignal | undefined,
  ): Attempt | Promise<Attempt> {
    const { credentials } = this.settings;
    signal?.throwIfAborted();
    if (credentials === undefined) return this.#ready(call, { headers, timeoutMs, signal });
    const own = new Map(headers);
    return unlessAborted(credentials.applyCredentials(own), signal).then(() =>
      this.#ready(call, { headers: own, timeoutMs, signal }),
    );
  }

  /**
   * Returns the attempt with its header names in lower case.
   * @throws GatewayError (CANCELLED) if the client is closed
   */
  #ready(call: CallName, attempt: Attempt): Attempt {
    if (this.#isClosed) throw new GatewayError(call, 'CANCELLED', 'The client is closed');
    return attempt.headers.size === 0 ? attempt : { ...attempt, headers: lowerCased(attempt.headers) };
  }

  async #hasNewCredentials(error: GatewayError): Promise<boolean> {
    return (await this.settings.credentials?.shouldRetry(error)) ?? false;
  }
}

function lowerCased(headers: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  return new Map(Array.from(headers, ([name, value]) => [name.toLowerCase(), value]));
}
