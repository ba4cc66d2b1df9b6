/** Re-exports the exporter of alerts as a module that threads can load (built-in-exporters.ts). */
export { default } from '@grevy/notifications/alert-exporter';
