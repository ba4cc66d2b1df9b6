/** The exporter of alerts, at a place where threads can load it from (built-in-exporters.ts). */
export { default } from '@grevy/notifications/alert-exporter';
