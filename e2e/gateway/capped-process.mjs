// A server or a client in a process whose memory the test measures: `server <http2>` or `client <http2> <address>`.
import { subscribe } from 'node:diagnostics_channel';

const [role, http2, address] = process.argv.slice(2);

process.on('disconnect', () => process.exit());
process.on('message', () => {
  // The second collection waits until the buffers that the first one found have been freed.
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  process.send(heapUsed + external);
});

if (role === 'server') {
  // Reading a million chunks in a small heap may take longer on a busy machine than the server waits for a request.
  subscribe('http.server.request.start', ({ server }) => Object.assign(server, { requestTimeout: 0 }));
  const patience = { requestReceiveTimeoutMs: 600_000, handshakeTimeoutMs: 600_000 };
  const { DEFAULT_CONNECTION_SETTINGS } = await import('@grevy/gateway');
  const { startServer } = await import('@grevy/server');
  const quiet = () => undefined;
  const local = { host: '127.0.0.1', port: 0 };
  const server = await startServer({
    ...local,
    managementPort: 0,
    gateway: { settings: { connections: { ...DEFAULT_CONNECTION_SETTINGS, ...patience, http2 } } },
    rest: { ...local, hostNames: [] },
    logger: { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: console.error },
  });
  const { gatewayAddress, restAddress, managementAddress } = server;
  process.send({ grpc: gatewayAddress.port, rest: restAddress.port, management: managementAddress.port });
} else {
  const { GrevyClient } = await import('@grevy/client');
  const client = new GrevyClient({ address, http2, tls: false, requestTimeoutMs: 600_000 });
  void client.topology().catch(() => undefined);
  // Takes the first job and no further ones, as a worker does that is full.
  globalThis.jobs = client.streamActivatedJobs({ type: 'a', timeout: 1_000 });
  await globalThis.jobs.next();
  process.send({});
}
