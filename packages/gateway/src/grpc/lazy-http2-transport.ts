/** Loads the transport on `node:http2` when it is started. A server uses our own by default, and starts sooner without it. */
import type { startHttp2Transport as start } from './http2-transport.js';

export const startHttp2Transport: typeof start = async (...options) =>
  (await import('./http2-transport.js')).startHttp2Transport(...options);
