// Starts a server for a test and tells the parent process where it listens. Settings come as one JSON argument.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
// The bundle starts in a third of the time that the modules of the packages take.
import { startServer } from '../../grevy/dist/index.js';

const settings = JSON.parse(process.argv[2] ?? '{}');
/** `GREVY_HTTP2=platform` runs any test with a gateway on the platform's HTTP/2 (ADR 94). */
if (process.env['GREVY_HTTP2'] === 'platform') {
  const { DEFAULT_CONNECTION_SETTINGS } = await import('@grevy/gateway');
  settings.gateway ??= { settings: { connections: { ...DEFAULT_CONNECTION_SETTINGS, http2: 'platform' } } };
}
const quiet = () => undefined;
const complain = (fields, message) => console.error(message, fields.error ?? fields);
const logger = { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: complain };

try {
  const server = await startServer({
    host: '127.0.0.1',
    port: 0,
    managementPort: 0,
    logger,
    ...settings,
  });
  process.send?.({ gateway: server.gatewayAddress, management: server.managementAddress });
  process.on('message', (question) => {
    if (question === 'usage') process.send?.(usage());
  });
  process.on('SIGTERM', () => void server.stop().then(() => process.exit(0)));
} catch (error) {
  process.send?.({ error: String(error) });
  process.exit(1);
}

/** Memory that is reachable, all memory, and open connections. */
function usage() {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  const { heapUsed, external, rss } = process.memoryUsage();
  const sockets = process.getActiveResourcesInfo().filter((name) => name === 'TCPSocketWrap').length;
  return { heapBytes: heapUsed + external, rssBytes: rss, sockets };
}

// A test that fails leaves no server behind.
process.on('disconnect', () => process.exit(0));
