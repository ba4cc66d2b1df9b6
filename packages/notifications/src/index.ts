/** `@grevy/notifications`: what a server needs to run the exporters of `@grevy/notifications/exporter` (ADR 210). */
export type * from './alerts/alert-source.js';
export { MAX_RECIPIENTS } from './limits.js';
export type * from './settings.js';
export type { TaskEvent } from './tasks/task-event.js';
export type * from './tasks/task-source.js';
export { serveSource } from './source-link.js';
