/** Re-exports the exporter of traces as a module that threads can load (built-in-exporters.ts). */
export { default } from '@grevy/exporter-opentelemetry';
