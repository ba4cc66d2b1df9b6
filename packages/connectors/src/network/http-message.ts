/** Defines the requests and responses of the HTTP client that connectors use. */
import { retryAfterMsOf } from '@grevy/runtime/outgoing';
import { readText } from '../text.js';
import { MAX_RETRY_AFTER_MS } from '../limits.js';

/** The TLS settings of a request. Certificates and keys are PEM texts. */
export interface ClientTls {
  readonly certificate?: string | undefined;
  readonly privateKey?: string | undefined;
  /** The password of the private key, if that is encrypted. */
  readonly password?: string | undefined;
  /** The certificate authorities to trust, instead of the default ones. */
  readonly trusted?: readonly string[] | undefined;
}

export interface HttpRequest {
  /** The URL to call, with the scheme `http:` or `https:`. */
  readonly url: string | URL;
  /** The HTTP method; GET by default. */
  readonly method?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | Uint8Array | undefined;
  /**
   * Whether to follow redirects; off by default. A redirect to another origin keeps only the headers that describe the content.
   */
  readonly followRedirects?: boolean | undefined;
  /** The timeout for connecting; 20 s by default. */
  readonly connectTimeoutMs?: number | undefined;
  /** How long the target may be silent; 20 s by default. With 0, only the time limit of the whole request applies. */
  readonly readTimeoutMs?: number | undefined;
  /** The size limit of the response's body, which also applies after decompression; 50 MB by default. */
  readonly maxResponseBytes?: number | undefined;
  /**
   * The settings for mutual TLS or a private certificate authority. A redirect to another origin does not use the client
   * certificate.
   */
  readonly tls?: ClientTls | undefined;
}

/** An HTTP response. Error statuses such as 500 are responses too, and are not thrown. */
export class HttpResponse {
  /**
   * The delay that the server requests with `Retry-After`. The field is optional, so that a mock of a response need not have it.
   */
  readonly retryAfterMs?: number | undefined;

  constructor(
    readonly status: number,
    readonly reason: string,
    /** The response's headers, in the server's order and spelling. */
    readonly headers: readonly (readonly [name: string, value: string])[],
    /** The response's body, after decompression. */
    readonly body: Buffer,
    /** The method and the host of the request, as in `POST example.com`, for messages. */
    readonly call?: string,
  ) {
    this.retryAfterMs = retryAfterMsOf((name) => this.header(name), MAX_RETRY_AFTER_MS);
  }

  /** Returns the first header with this name, ignoring case. */
  header(name: string): string | undefined {
    return this.headers.find(([each]) => each.toLowerCase() === name.toLowerCase())?.[1];
  }

  /**
   * Decodes the body in the charset that the response declares in its header or its XML, or else in UTF-8.
   * @throws ConnectorError if the bytes do not fit
   */
  text(): string {
    return readText(this.body, this.header('content-type'), 'The response');
  }
}
