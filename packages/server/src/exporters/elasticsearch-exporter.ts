/** Re-exports the Elasticsearch exporter as a module that threads can load (built-in-exporters.ts). */
export { default } from '@grevy/exporter-elasticsearch';
