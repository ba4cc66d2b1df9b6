/** The error for a request that got no usable response. Its message never includes the URL's path, which may be a secret. */
import { messageOf } from '@grevy/protocol/message-of';

/** The advice to show when a connection fails, by error code. */
const CONNECTION_ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/, 'Renew the certificate of the server, or set the clock right'],
  [/^ERR_TLS_CERT_ALTNAME_INVALID$/, 'Address the server by a name that its certificate has'],
  [
    /^(CERT_|SELF_SIGNED_|DEPTH_ZERO_SELF_SIGNED_|UNABLE_TO_(GET|VERIFY)_)/,
    'Name the file of its certificate authority in the variable NODE_EXTRA_CA_CERTS',
  ],
  [/^(EPROTO|ERR_SSL_.*)$/, 'Perhaps the server expects http, not https'],
];

/** The error codes that occur when a TLS server gets a plain HTTP request. A server that has just stopped can also cause them. */
const ENDED_CODES = /^(ECONNRESET|HPE_.*)$/;

export class HttpFailure extends Error {
  override readonly name = 'HttpFailure';
  /** The code of the cause, such as `ECONNREFUSED`; empty if there is none. */
  readonly code: string;

  /**
   * Creates the error.
   * @param reason what went wrong. The error's message adds advice for operators to it.
   */
  constructor(
    readonly kind: 'invalid' | 'unreachable' | 'timeout' | 'unreadable' | 'tooLarge',
    url: URL,
    readonly reason: string,
    cause?: unknown,
  ) {
    super(reason + adviceFor(codeOf(cause), url), { cause });
    this.code = codeOf(cause);
  }
}

/** Converts an error of a connection, of the HTTP parser or of a decompressor to an `HttpFailure`. */
export function failureOf(url: URL, error: unknown): HttpFailure {
  if (error instanceof HttpFailure) return error;
  const kind = /^(HPE_|Z_|ERR__ERROR_)/.test(codeOf(error)) ? 'unreadable' : 'unreachable';
  return new HttpFailure(kind, url, messageOf(error).trim() || codeOf(error), error);
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

function adviceFor(code: string, { protocol }: URL): string {
  if (protocol === 'http:' && ENDED_CODES.test(code))
    return '. Perhaps the server expects https, not http, or has just stopped';
  const advice = CONNECTION_ADVICE.find(([codes]) => codes.test(code))?.[1];
  return advice === undefined ? '' : ` (${code}). ${advice}`;
}
