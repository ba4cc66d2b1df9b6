// A mock of the API server of Kubernetes for a controller that only reads. It lists fixed objects, which never change.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

interface KubernetesObject {
  readonly kind: string;
}

const pluralOf = (kind: string): string => kind.toLowerCase() + (kind.endsWith('s') ? 'es' : 's');

export async function startListingApi(objects: readonly KubernetesObject[]) {
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    response.setHeader('content-type', 'application/json');
    // A client that cannot get the existing objects from a watch falls back to a list.
    if (searchParams.has('sendInitialEvents')) return void response.writeHead(400).end();
    if (searchParams.has('watch')) return response.flushHeaders();
    const items = objects.filter(({ kind }) => pathname.endsWith(`/${pluralOf(kind)}`));
    response.end(JSON.stringify({ metadata: { resourceVersion: '1' }, items }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop(): void {
      server.close().closeAllConnections();
    },
  };
}
