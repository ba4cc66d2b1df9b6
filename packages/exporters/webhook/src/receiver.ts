/**
 * Posts messages to a webhook's receiver. They are signed as https://www.standardwebhooks.com specifies, so the receiver can
 * verify them with a library.
 */
import { createHmac } from 'node:crypto';
import { httpRequest } from '@grevy/exporter-api';

export { isMessageFault } from './message-faults.js';

export interface ReceiverSettings {
  /** A valid URL. Credentials in it become the header `authorization`, unless that is given. */
  readonly url: string;
  /** The signing secret: `whsec_` followed by a base64 key, or any other string. If it is empty, messages are not signed. */
  readonly secret: string;
  readonly authorization: string;
  readonly requestTimeoutMs: number;
}

export interface Receiver extends Pick<ReceiverSettings, 'authorization' | 'requestTimeoutMs'> {
  readonly url: URL;
  readonly key: Buffer | undefined;
}

export interface PostedMessage {
  /** The message's id. It stays the same on a retry, so that the receiver can detect duplicates. */
  readonly id: string;
  readonly body: string;
  readonly nowMs: number;
}

export function receiverOf(settings: ReceiverSettings): Receiver {
  const url = new URL(settings.url);
  const authorization = settings.authorization || basicAuthorization(url);
  url.username = url.password = '';
  return { url, authorization, key: readKey(settings.secret), requestTimeoutMs: settings.requestTimeoutMs };
}

/**
 * Posts a message, and returns the text of the response.
 * @throws the errors of `httpRequest`
 */
export function postMessage(
  { url, key, authorization, requestTimeoutMs }: Receiver,
  message: PostedMessage,
  signal: AbortSignal,
): Promise<string> {
  return httpRequest(url, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      ...(authorization === '' ? {} : { authorization }),
      ...signatureHeaders(message, key),
    },
    body: message.body,
    timeoutMs: requestTimeoutMs,
    signal,
  });
}

function signatureHeaders(
  { id, body, nowMs }: PostedMessage,
  key: Buffer | undefined,
): Record<string, string> {
  const timestamp = String(Math.floor(nowMs / 1_000));
  const headers = { 'webhook-id': id, 'webhook-timestamp': timestamp };
  if (key === undefined) return headers;
  const signature = createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64');
  return { ...headers, 'webhook-signature': `v1,${signature}` };
}

/** Returns the Basic authorization header for the credentials in a URL such as `https://user:password@example.org`. */
function basicAuthorization({ username, password }: URL): string {
  if (username === '' && password === '') return '';
  const credentials = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
  return `Basic ${Buffer.from(credentials).toString('base64')}`;
}

function readKey(secret: string): Buffer | undefined {
  if (secret === '') return undefined;
  const prefix = 'whsec_';
  return secret.startsWith(prefix) ? Buffer.from(secret.slice(prefix.length), 'base64') : Buffer.from(secret);
}
