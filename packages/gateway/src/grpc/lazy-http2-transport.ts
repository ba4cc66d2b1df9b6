/**
 * Loads the `node:http2` transport only when it is started. Servers use `@grevy/http2` by default, and start faster without this
 * import.
 */
import type { startHttp2Transport as start } from './http2-transport.js';

export const startHttp2Transport: typeof start = async (...options) =>
  (await import('./http2-transport.js')).startHttp2Transport(...options);
