/** The exporter of traces, at a place where threads can load it from (built-in-exporters.ts). */
export { default } from '@grevy/exporter-opentelemetry';
