/** Re-exports the exporter of notifications as a module that threads can load (built-in-exporters.ts). */
export { default } from '@grevy/notifications/exporter';
