// Requests as any HTTP client makes them, without a library that hides what is sent.
import { request } from 'node:http';

type Server = { readonly restAddress: string };

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  /** Parsed if it is JSON. */
  readonly body: unknown;
}

export interface Call {
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

/** `path` below `/v2`. Texts and bytes are sent as they are, everything else as JSON. */
export function send(
  { restAddress }: Server,
  method: string,
  path: string,
  { body, headers = {} }: Call = {},
): Promise<Reply> {
  const isRaw = typeof body === 'string' || body instanceof Uint8Array;
  const content = body === undefined ? undefined : isRaw ? body : JSON.stringify(body);
  const type = content === undefined ? {} : { 'content-type': 'application/json' };
  return new Promise((resolve, reject) => {
    const sent = request(
      `http://${restAddress}/v2${path}`,
      { method, headers: { ...type, ...headers } },
      (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (part: string) => (text += part));
        response.on('end', () =>
          resolve({ status: response.statusCode ?? 0, headers: response.headers, body: parsed(text) }),
        );
      },
    );
    sent.on('error', reject);
    sent.end(content);
  });
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** Deploys a process and returns the response. */
export async function deployed(
  server: Server,
  xml: string,
  fileName = 'process.bpmn',
  headers: Readonly<Record<string, string>> = {},
  tenantId?: string,
): Promise<Response> {
  const form = new FormData();
  if (tenantId !== undefined) form.append('tenantId', tenantId);
  form.append('resources', new Blob([xml]), fileName);
  return fetch(`http://${server.restAddress}/v2/deployments`, { method: 'POST', body: form, headers });
}
