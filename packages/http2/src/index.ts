/** @grevy/http2: the framing of HTTP/2, as much of it as gRPC needs. */
export { ClientConnection } from './client-connection.js';
export type { ResponseReceiver } from './client-stream.js';
export { ErrorCode } from './frames.js';
export type { HeaderFields } from './hpack/header-list.js';
export { ServerConnection, type ServerConnectionOptions } from './server-connection.js';
export type { ServerStream } from './server-stream.js';
export type { StreamEnd } from './stream.js';
