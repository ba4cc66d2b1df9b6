// What connectors call in tests: servers on loopback, and names that lead nowhere else.
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** No test asks DNS: `localhost` and all names below `.test` are this machine, and no other name exists. */
export async function loopbackResolver(host: string): Promise<string[]> {
  if (host === 'localhost' || host.endsWith('.test')) return ['127.0.0.1'];
  throw new Error(`getaddrinfo ENOTFOUND ${host}`);
}

export interface ReceivedRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** What `respond` returns is sent as JSON; if it returns nothing, it writes the response itself. */
export async function startTarget(respond: (request: ReceivedRequest, response: ServerResponse) => unknown) {
  const requests: ReceivedRequest[] = [];
  const server = createServer(async (message, response) => {
    const body = await buffer(message);
    const request = { method: message.method, url: message.url, headers: message.headers, body };
    requests.push(request);
    const json = await respond(request, response);
    if (json === undefined || json === response) return;
    response.setHeader('Content-Type', 'application/json').end(JSON.stringify(json));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const close = () => {
    server.closeAllConnections();
    return new Promise((resolve) => server.close(resolve));
  };
  return { port, url: `http://127.0.0.1:${port}`, requests, close };
}
