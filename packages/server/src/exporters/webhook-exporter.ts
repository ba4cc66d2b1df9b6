/** Re-exports the exporter of alarms as a module that threads can load (built-in-exporters.ts). */
export { default } from '@grevy/exporter-webhook';
