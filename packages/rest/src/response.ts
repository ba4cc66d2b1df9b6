/** The kinds of response that an operation can return besides plain JSON. */
import { promisify } from 'node:util';
import { constants, gzip } from 'node:zlib';
import type { Schema } from '@grevy/api';

/** How a response looks in the OpenAPI description. */
export interface ResponseSpec {
  readonly status: 200 | 201 | 204;
  /** The schema of a JSON response. */
  readonly schema?: Schema<unknown>;
  /** The content type of a response that is not JSON. */
  readonly contentType?: string;
}

/** An object becomes JSON; undefined is a response without body. */
export type RestResponse = object | undefined;

export const NO_CONTENT: ResponseSpec = { status: 204 };

export function ok(schema: Schema<unknown>): ResponseSpec {
  return { status: 200, schema };
}

export function created(schema: Schema<unknown>): ResponseSpec {
  return { status: 201, schema };
}

export class TextResponse {
  constructor(
    readonly contentType: string,
    readonly text: string,
  ) {}
}

const gzipped = promisify(gzip);

/** A response text that may be sent many times, and is therefore compressed only once. */
export class EncodedText {
  readonly plain: Buffer;
  #compressed: Promise<Buffer> | undefined;

  constructor(
    readonly contentType: string,
    text: string,
  ) {
    this.plain = Buffer.from(text);
  }

  get compressed(): Promise<Buffer> {
    this.#compressed ??= gzipped(this.plain, { level: constants.Z_BEST_SPEED });
    return this.#compressed;
  }
}

/** A JSON response whose delivery matters. If it cannot be sent, `undelivered` is called to undo its effects. */
export class DeliveredResponse {
  constructor(
    readonly value: object,
    readonly undelivered: () => void,
  ) {}
}

/** A JSON response to a request in which some items have failed. */
export class MultiStatusResponse {
  constructor(readonly value: object) {}
}

/** The response of another protocol's library: its status, and JSON text or nothing. */
export class RelayedResponse {
  constructor(
    readonly status: number,
    readonly json: string,
  ) {}
}

/** A file that a user has uploaded. Its content is read while it is sent. */
export class FileResponse {
  constructor(
    readonly file: { readonly fileName: string; readonly contentType: string; readonly size: number },
    readonly content: AsyncGenerator<Uint8Array>,
  ) {}
}

/** A file of unknown length, which is made as fast as the client reads it. */
export class StreamedResponse {
  constructor(
    readonly file: { readonly fileName: string; readonly contentType: string },
    readonly content: AsyncIterable<string>,
  ) {}
}

/** A response without a body that sets cookies in the browser. */
export class CookieResponse {
  constructor(readonly cookies: string[]) {}
}

/** Where server-sent events go. */
export interface EventSink {
  /** Bytes that the client has not read yet. */
  readonly unreadBytes: number;
  /** Sends one event, whose `data` must be a single line. */
  send(event: { readonly id: string; readonly name: string; readonly data: string }): void;
  /** Sends a keep-alive message, because proxies close idle connections. */
  keepOpen(): void;
}

/** A stream of events until the client leaves. */
export class EventsResponse {
  /** `begin` starts sending events to the sink, and returns a function that stops them. */
  constructor(readonly begin: (sink: EventSink) => () => void) {}
}
