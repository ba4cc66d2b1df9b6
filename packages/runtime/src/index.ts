/**
 * `@grevy/runtime`: time, timers and randomness, of the platform or virtual (port: `Runtime` of `@grevy/protocol`), and
 * what servers need of the platform: listening, HTTP requests, cores and the heap.
 */
export { afterAligned } from './after-aligned.js';
export { BoundedMap } from './bounded-map.js';
export { drive } from './drive.js';
export { tuneGarbageCollection } from './garbage-collection.js';
export { type Budget, Housekeeping, type Pace, staggerMs, type Work } from './housekeeping.js';
export { BodyRejection, type IncomingRequest } from './http/incoming-request.js';
export { hostNameOf, isFromOtherOrigin, isOwnHostName, isPrivateName } from './http/other-sites.js';
export { isPathPrefix } from './http/path-prefix.js';
export { serveRequests } from './http/serve-requests.js';
export { MIN_HOUSEKEEPING_PAUSE_MS } from './limits.js';
export { listen, type ListenAddress } from './listen.js';
export { privateDirectoryMode, restrictUmask } from './private-files.js';
export { seededRandom } from './seeded-random.js';
export { sendUntilWritten } from './send-until-written.js';
export { sendWithin } from './send-within.js';
export { serveBus } from './serve-bus.js';
export { sleep } from './sleep.js';
export { SYSTEM_RUNTIME } from './system-runtime.js';
export { systemZone } from './system-zone.js';
export { VirtualRuntime } from './virtual-runtime.js';
export { rememberLast } from './http/remember-last.js';
export { whileWaiting } from './while-waiting.js';
export { withTimeout } from './with-timeout.js';
