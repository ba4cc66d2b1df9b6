/**
 * Re-exports the exporter that writes records to the server's log, so that threads can load it as a module
 * (built-in-exporters.ts).
 */
export { default } from '@grevy/exporter-debug';
