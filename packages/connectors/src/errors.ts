/** How a connector fails (spec 34 §2.2). Error expressions see these errors as `error`. */
import type { JsonObject } from '@grevy/client';
import { recognizeAcrossCopies } from '@grevy/protocol/across-copies';

export interface ConnectorErrorOptions {
  /** The code that error expressions see as `error.code`. */
  readonly code?: string | undefined;
  /** The details that error expressions see as `error.variables`. */
  readonly variables?: JsonObject | undefined;
  /** The job's remaining retries after this failure. By default, its retries decrease by one. */
  readonly retries?: number | undefined;
  /** Replaces the `retryBackoff` of the element. */
  readonly retryBackoffMs?: number | undefined;
  /** The minimum delay before the next attempt. Pass the `retryAfterMs` of a response. */
  readonly retryAfterMs?: number | undefined;
  readonly cause?: unknown;
}

/** The error for a failed call. The job is retried while it has retries left. */
export class ConnectorError extends Error {
  static {
    recognizeAcrossCopies(this, 'ConnectorError');
  }

  override readonly name: string = 'ConnectorError';
  readonly code: string | undefined;
  readonly variables: JsonObject | undefined;
  readonly retries: number | undefined;
  readonly retryBackoffMs: number | undefined;
  readonly retryAfterMs: number | undefined;

  constructor(message: string, options: ConnectorErrorOptions = {}) {
    super(message, { cause: options.cause });
    this.code = options.code;
    this.variables = options.variables;
    this.retries = options.retries;
    this.retryBackoffMs = options.retryBackoffMs;
    this.retryAfterMs = options.retryAfterMs;
  }
}

/** The error for a failure that another attempt would repeat. The job gets an incident at once. */
export class ConnectorInputError extends ConnectorError {
  static {
    recognizeAcrossCopies(this, 'ConnectorInputError');
  }

  override readonly name: string = 'ConnectorInputError';

  constructor(message: string, options: Pick<ConnectorErrorOptions, 'code' | 'variables' | 'cause'> = {}) {
    super(message, { ...options, retries: 0 });
  }
}

export function errorOf(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(String(thrown));
}
