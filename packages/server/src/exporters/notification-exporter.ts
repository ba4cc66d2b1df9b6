/** The exporter of notifications, at a place where threads can load it from (built-in-exporters.ts). */
export { default } from '@grevy/notifications/exporter';
