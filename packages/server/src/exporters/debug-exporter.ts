/** Re-exports the exporter into the server's log as a module that threads can load (built-in-exporters.ts). */
export { default } from '@grevy/exporter-debug';
