/** Requests and responses of the guarded HTTP client. */
import { retryAfterMsOf } from '@grevy/runtime/outgoing';
import { asWindows1252 } from '@grevy/xml';
import { MAX_RETRY_AFTER_MS } from '../limits.js';

/** Certificates and keys are PEM texts. */
export interface ClientTls {
  readonly certificate?: string | undefined;
  readonly privateKey?: string | undefined;
  /** Of the private key, if that is encrypted. */
  readonly password?: string | undefined;
  /** They take the place of the authorities that are trusted by default. */
  readonly trusted?: readonly string[] | undefined;
}

export interface HttpRequest {
  /** `http:` or `https:` */
  readonly url: string | URL;
  /** GET by default. */
  readonly method?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | Uint8Array | undefined;
  /** Off by default. Another origin gets none of the headers but those that describe the content. */
  readonly followRedirects?: boolean | undefined;
  /** 20 s by default. */
  readonly connectTimeoutMs?: number | undefined;
  /** How long the target may be silent; 20 s by default, and 0 for as long as the request may take. */
  readonly readTimeoutMs?: number | undefined;
  /** Of the body, also after decompression; 50 MB by default. */
  readonly maxResponseBytes?: number | undefined;
  /** For mutual TLS and for a private authority. A redirect to another origin goes without the client certificate. */
  readonly tls?: ClientTls | undefined;
}

/** Every status is a response, also 500. */
export class HttpResponse {
  /** The pause that the server asks for with `Retry-After`. It is optional, because mocks that were written for 1.0 lack it. */
  readonly retryAfterMs?: number | undefined;

  constructor(
    readonly status: number,
    readonly reason: string,
    /** In the server's order and spelling. */
    readonly headers: readonly (readonly [name: string, value: string])[],
    /** Decompressed. */
    readonly body: Buffer,
    /** The method and the host of the request, as in `POST example.com`, for messages. */
    readonly call?: string,
  ) {
    this.retryAfterMs = retryAfterMsOf((name) => this.header(name), MAX_RETRY_AFTER_MS);
  }

  /** The first header of this name, in any spelling. */
  header(name: string): string | undefined {
    return this.headers.find(([each]) => each.toLowerCase() === name.toLowerCase())?.[1];
  }

  text(): string {
    return decodeText(this.body, this.header('content-type'));
  }
}

/** In the charset that the content type names; in UTF-8 if it names none, or an unknown one. */
export function decodeText(bytes: Uint8Array, contentType = ''): string {
  try {
    const decoder = new TextDecoder(/charset="?([\w.:-]+)/i.exec(contentType)?.[1]);
    const text = decoder.decode(bytes);
    // Some versions of Node.js, among them 20.20, decode all labels of this encoding as ISO-8859-1.
    return decoder.encoding === 'windows-1252' ? asWindows1252(text) : text;
  } catch {
    return new TextDecoder().decode(bytes);
  }
}
