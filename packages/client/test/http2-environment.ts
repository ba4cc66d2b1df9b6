import type { Environment } from '../src/client-settings.js';

/**
 * The environment of clients in tests. Any of these tests runs over the platform's HTTP/2 as well: `test/platform-http2/`, or
 * `GREVY_CLIENT_HTTP2=platform npx vitest run packages/client`.
 */
export const HTTP2_ENVIRONMENT: Environment = { ZEEBE_CLIENT_HTTP2: process.env['GREVY_CLIENT_HTTP2'] };
