/** An exporter that writes each record to the server's application log, for debugging. */
export { DebugLogExporter, DebugLogExporter as default } from './debug-log-exporter.js';
