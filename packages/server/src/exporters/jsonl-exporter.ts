/** Re-exports the exporter of JSON lines as a module that threads can load (built-in-exporters.ts). */
export { default } from '@grevy/exporter-jsonl';
