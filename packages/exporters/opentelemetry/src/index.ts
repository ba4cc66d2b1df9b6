/** Sends a trace of each process instance to an OTLP endpoint. */
export { OpenTelemetryExporter, OpenTelemetryExporter as default } from './opentelemetry-exporter.js';
