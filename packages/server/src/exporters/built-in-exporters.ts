/**
 * The module paths of the built-in exporters. Each module lies in the same folder as this one, also when the server is bundled.
 */
import { fileURLToPath } from 'node:url';

const BUILT_IN = {
  alerts: './alert-exporter.js',
  jsonl: './jsonl-exporter.js',
  debug: './debug-exporter.js',
  elasticsearch: './elasticsearch-exporter.js',
  notifications: './notification-exporter.js',
  opensearch: './opensearch-exporter.js',
  opentelemetry: './opentelemetry-exporter.js',
  webhook: './webhook-exporter.js',
} as const;

export type BuiltInExporter = keyof typeof BUILT_IN;

export function isBuiltInModule(path: string): boolean {
  return Object.values(BUILT_IN).some((module) => fileURLToPath(new URL(module, import.meta.url)) === path);
}

/** The path of the module, for `ExporterSpec.module`. */
export function builtInExporter(name: BuiltInExporter): string {
  return fileURLToPath(new URL(BUILT_IN[name], import.meta.url));
}
