/** Finds the JavaScript module of each exporter in the configuration (spec 15 §8.1). */
import { isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ExporterSpec } from '@grevy/broker';
import {
  ConfigurationError,
  isTree,
  relaxed,
  sectionsOf,
  SETTINGS,
  type Configuration,
} from '@grevy/configuration';
import { parseRecordFormat, RECORD_FORMATS } from '@grevy/protocol';
import { builtInExporter, type BuiltInExporter } from '../exporters/built-in-exporters.js';
import { isReplacedByReadModel, replacedExportersNotice } from './read-model-exporters.js';

const DEBUG_LOG_EXPORTER = 'io.camunda.zeebe.broker.exporter.debug.DebugLogExporter';

/** Exporters that come with the server, by the class names that existing configurations have. */
const BUILT_IN: Readonly<Record<string, BuiltInExporter>> = {
  'io.camunda.zeebe.exporter.ElasticsearchExporter': 'elasticsearch',
  'io.camunda.zeebe.exporter.opensearch.OpensearchExporter': 'opensearch',
  [DEBUG_LOG_EXPORTER]: 'debug',
  'io.grevy.exporter.JsonlExporter': 'jsonl',
  'io.grevy.exporter.OpenTelemetryExporter': 'opentelemetry',
  'io.grevy.exporter.WebhookExporter': 'webhook',
};

/** The exporters that are installed as separate npm packages, by the Java class name that configures them. */
const PACKAGES: Readonly<Record<string, string>> = {
  'io.zeebe.exporters.kafka.KafkaExporter': '@grevy/exporter-kafka',
  'io.zeebe.redis.exporter.RedisExporter': '@grevy/exporter-redis',
};

type Tree = ReturnType<Configuration['tree']>;
type Entry = readonly [id: string, exporter: Tree[string]];

/**
 * Returns the specs of the configured exporters.
 * @throws ConfigurationError for an exporter whose module cannot be found
 */
export function exporterSpecs(configuration: Configuration): readonly ExporterSpec[] {
  const configured = entriesOf(configuration)
    .filter((entry) => !isReplaced(entry))
    .map(([id, exporter]) => {
      if (!isTree(exporter)) throw problem(id, 'needs a className, and optionally a jarPath and args');
      return exporterSpec(id, exporter);
    });
  const debug = configuration.value(SETTINGS['zeebe.debug'])
    ? [exporterSpec('DebugLogExporter', { className: DEBUG_LOG_EXPORTER })]
    : [];
  const { exporters: policies } = sectionsOf(configuration);
  const isImplied = isRecordFormatImplied(configuration);
  return [...configured, ...debug].map((spec) => ({
    ...policies,
    ...spec,
    ...(isImplied && spec.recordFormat === undefined && { isFormatImplied: true }),
  }));
}

/** Returns whether the default record format was not set explicitly, but derived from other settings (ADR 11). */
export function isRecordFormatImplied(configuration: Configuration): boolean {
  return [SETTINGS['grevy.exporting.recordFormat'], SETTINGS['grevy.compatibility']].every(
    (setting) => (configuration.given(setting)?.origin.kind ?? 'derived') === 'derived',
  );
}

/** Returns a notice that names the configured exporters which are not started, because the read model replaces them. */
export function exporterNotices(configuration: Configuration): readonly string[] {
  const ids = entriesOf(configuration)
    .filter(isReplaced)
    .map(([id]) => id);
  return ids.length === 0 ? [] : [replacedExportersNotice(ids)];
}

function entriesOf(configuration: Configuration): readonly Entry[] {
  return Object.entries(configuration.tree(SETTINGS['zeebe.broker.exporters']));
}

function isReplaced([id, exporter]: Entry): boolean {
  return (
    isTree(exporter) && isReplacedByReadModel(id, textOf(exporter, 'className'), textOf(exporter, 'jarPath'))
  );
}

function exporterSpec(id: string, exporter: Tree): ExporterSpec {
  const className = textOf(exporter, 'className');
  const path = textOf(exporter, 'jarPath');
  const args = memberOf(exporter, 'args');
  const given = { ...(isTree(args) ? { args } : {}), ...recordFormatOf(id, exporter) };
  // Settings written for Zeebe may name the JAR of an exporter that has a built-in equivalent, which is then used instead.
  const hasEqual = path?.endsWith('.jar') === true && className !== undefined && isKnown(className);
  if (path !== undefined && !hasEqual) {
    const module = isAbsolute(path) ? path : resolve(path);
    return { id, module, ...(className === undefined ? {} : { exportName: className }), ...given };
  }
  if (className === undefined) throw problem(id, 'has neither a className nor a jarPath');
  return { id, module: moduleOf(id, className), ...given };
}

function recordFormatOf(id: string, exporter: Tree): Pick<ExporterSpec, 'recordFormat'> {
  const given = memberOf(exporter, 'recordFormat') ?? '';
  if (given === '') return {};
  const recordFormat = parseRecordFormat(given);
  if (recordFormat !== undefined) return { recordFormat };
  throw problem(
    id,
    `has the unknown recordFormat ${JSON.stringify(given)}: name one of ${RECORD_FORMATS.join(', ')}`,
  );
}

function isKnown(className: string): boolean {
  return Object.hasOwn(BUILT_IN, className) || Object.hasOwn(PACKAGES, className);
}

function moduleOf(id: string, className: string): string {
  const builtIn = Object.hasOwn(BUILT_IN, className) ? BUILT_IN[className] : undefined;
  if (builtIn !== undefined) return builtInExporter(builtIn);
  const name = Object.hasOwn(PACKAGES, className) ? PACKAGES[className] : undefined;
  if (name === undefined) {
    const known = Object.keys({ ...BUILT_IN, ...PACKAGES }).join(', ');
    throw problem(
      id,
      `has the unknown className ${className}: name one of ${known}, or a module with jarPath`,
    );
  }
  try {
    return fileURLToPath(import.meta.resolve(name));
  } catch {
    throw problem(
      id,
      `has the className ${className}, but the package ${name} is not installed: install it, ` +
        'or remove the settings of this exporter to start without it',
    );
  }
}

function textOf(tree: Tree, name: string): string | undefined {
  const value = memberOf(tree, name);
  return typeof value === 'string' && value !== '' ? value : undefined;
}

function memberOf(tree: Tree, name: string): Tree[string] | undefined {
  return Object.entries(tree).find(([each]) => relaxed(each) === relaxed(name))?.[1];
}

function problem(id: string, text: string): ConfigurationError {
  return new ConfigurationError([`The exporter ${id} (zeebe.broker.exporters.${id}) ${text}.`]);
}
