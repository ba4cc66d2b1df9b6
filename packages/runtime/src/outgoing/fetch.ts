/**
 * Makes requests with the interface of `fetch`, which libraries expect. The limit on the body also applies after decompression.
 */
import type { OutgoingRequest, ResponseHead } from './messages.js';
import { openRequest, sendRequest } from './requests.js';

export type FetchOptions = RequestInit &
  Pick<OutgoingRequest, 'pool' | 'timeoutMs' | 'connectTimeoutMs' | 'silenceTimeoutMs'>;

const WITHOUT_BODY: ReadonlySet<number> = new Set([204, 205, 304]);

/**
 * Fetches a URL, and reads the whole body before it resolves.
 * @throws HttpFailure
 */
export async function fetchWithin(maxBytes: number, url: string, options: FetchOptions): Promise<Response> {
  const response = await sendRequest(new URL(url), {
    ...(await requestOf(url, options)),
    maxResponseBytes: maxBytes,
    followRedirects: (options.redirect ?? 'follow') === 'follow',
    isRepeatable: (options.method ?? 'GET') === 'GET',
  });
  return responseOf(response, WITHOUT_BODY.has(response.status) ? null : response.body);
}

/**
 * Fetches a URL and streams the body, without following redirects.
 * @param translate maps an error of the request or its body to the error to throw
 */
export async function fetchStreamed(
  maxBytes: number,
  url: URL,
  options: FetchOptions,
  translate: (error: unknown) => unknown,
): Promise<Response> {
  const fail = (error: unknown): never => {
    throw translate(error);
  };
  const response = await openRequest(url, await requestOf(url, options).catch(fail)).catch(fail);
  const chunks = response.stream({ maxBytes });
  const body = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const next = await chunks.next().catch(fail);
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
    cancel: () => response.close(),
  });
  try {
    return responseOf(response, WITHOUT_BODY.has(response.status) ? null : body);
  } catch (error) {
    // The `Response` constructor throws for a status above 599.
    response.close();
    return fail(error);
  }
}

/** Converts fetch options to an outgoing request. `Request` is used to encode any kind of body and to set its content type. */
async function requestOf(url: string | URL, options: FetchOptions): Promise<OutgoingRequest> {
  const request = new Request(url, { ...options, signal: null });
  request.headers.delete('host');
  return {
    ...options,
    method: request.method,
    // Some firewalls reject a request without these headers.
    headers: { accept: '*/*', 'user-agent': 'grevy', ...Object.fromEntries(request.headers) },
    body: request.body === null ? undefined : new Uint8Array(await request.arrayBuffer()),
    signal: options.signal ?? undefined,
  };
}

function responseOf(
  { status, reason, headerList }: ResponseHead,
  body: Buffer | ReadableStream | null,
): Response {
  return new Response(body, { status, statusText: reason, headers: headerList.map((field) => [...field]) });
}
