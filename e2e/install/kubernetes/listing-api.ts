// A mock of the API server of Kubernetes for a controller that only reads. It lists objects, and reports changes to watches.
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

interface KubernetesObject {
  readonly kind: string;
}

const pluralOf = (kind: string): string => kind.toLowerCase() + (kind.endsWith('s') ? 'es' : 's');

/** @param documents the responses for further paths, such as those of the discovery */
export async function startListingApi(
  objects: readonly KubernetesObject[],
  documents: Readonly<Record<string, object>> = {},
) {
  const watches: { readonly pathname: string; readonly response: ServerResponse }[] = [];
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    response.setHeader('content-type', 'application/json');
    if (pathname in documents) return void response.end(JSON.stringify(documents[pathname]));
    // A client that cannot get the existing objects from a watch falls back to a list.
    if (searchParams.has('sendInitialEvents')) return void response.writeHead(400).end();
    if (searchParams.has('watch')) {
      watches.push({ pathname, response });
      return response.flushHeaders();
    }
    if (/\/namespaces\/[^/]+\/[^/]+\/[^/]+$/.test(pathname)) return void response.writeHead(404).end();
    const items = objects.filter(({ kind }) => pathname.endsWith(`/${pluralOf(kind)}`));
    response.end(JSON.stringify({ metadata: { resourceVersion: '1' }, items }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** @param object it needs its `apiVersion`, and a new `resourceVersion` */
    modify(object: KubernetesObject): void {
      for (const { pathname, response } of watches)
        if (pathname.endsWith(`/${pluralOf(object.kind)}`))
          response.write(`${JSON.stringify({ type: 'MODIFIED', object })}\n`);
    },
    stop(): void {
      server.close().closeAllConnections();
    },
  };
}
