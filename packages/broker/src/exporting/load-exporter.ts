/** Loads the module of an exporter and makes an instance (spec 04 §A9). */
import { isAbsolute } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  RecordView,
  type BatchExporter,
  type BatchExporterContext,
  type Exporter,
} from '@grevy/exporter-api';
import { RECORD_FORMATS } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { ExporterSpec } from './exporter-spec.js';
import { ObservedConfiguration } from './unknown-arguments.js';

export class ExporterLoadError extends Error {
  override readonly name = 'ExporterLoadError';
}

/** An exporter that takes records one by one, or in batches. */
export type LoadedExporter =
  | { readonly kind: 'record'; readonly exporter: Exporter }
  | { readonly kind: 'batch'; readonly exporter: BatchExporter };

/**
 * Imports an exporter's module and creates the exporter.
 * @throws {ExporterLoadError} if that fails
 */
export async function loadExporter(spec: ExporterSpec): Promise<LoadedExporter> {
  const { id, module: modulePath, exportName = 'default' } = spec;
  if (modulePath.endsWith('.jar')) {
    throw new ExporterLoadError(
      `Cannot load exporter [${id}]: ${modulePath} is a Java archive. Name a JavaScript module that implements the exporter API.`,
    );
  }
  const url = isAbsolute(modulePath) ? pathToFileURL(modulePath).href : modulePath;
  const module: unknown = await import(url).catch((cause: unknown) => {
    throw new ExporterLoadError(
      `Cannot load exporter [${id}]: ${modulePath} is not readable: ${messageOf(cause)}`,
      {
        cause,
      },
    );
  });
  const factory: unknown = isObject(module) ? Reflect.get(module, exportName) : undefined;
  if (typeof factory !== 'function') {
    throw new ExporterLoadError(
      `Cannot load exporter [${id}]: cannot load specified class: ${modulePath} has no export '${exportName}' that is a class or a function.`,
    );
  }
  const exporter = instance(id, factory);
  if (isBatchExporter(exporter)) return { kind: 'batch', exporter };
  if (isExporter(exporter)) return { kind: 'record', exporter };
  throw new ExporterLoadError(
    `Cannot load exporter [${id}]: cannot load specified class: '${exportName}' of ${modulePath} does not create an exporter with configure and exportBatch, or with configure, open, export and close.`,
  );
}

/**
 * Passes the configuration to an exporter.
 * @returns the exporter's view of the log's records
 * @throws {ExporterLoadError} when the exporter rejects its configuration
 */
export async function configureExporter(
  { exporter }: LoadedExporter,
  {
    id,
    args,
    recordFormat,
    hasJobVariables,
  }: Pick<ExporterSpec, 'id' | 'args' | 'recordFormat' | 'hasJobVariables'>,
  context: Omit<BatchExporterContext, 'configuration'>,
): Promise<RecordView> {
  // The type is checked at run time, because `startServer` may be called from plain JavaScript.
  if (recordFormat !== undefined && !RECORD_FORMATS.includes(recordFormat)) {
    throw new ExporterLoadError(
      `Cannot load exporter [${id}]: expected recordFormat to be the string '8.3', '8.9' or '8.10', but was ${JSON.stringify(recordFormat)}.`,
    );
  }
  const configuration = new ObservedConfiguration(id, args, recordFormat);
  try {
    await exporter.configure({ ...context, configuration });
  } catch (cause) {
    throw new ExporterLoadError(`Cannot load exporter [${id}]: failed validation: ${messageOf(cause)}`, {
      cause,
    });
  }
  for (const warning of configuration.warnings()) context.logger.warn(warning);
  return new RecordView(exporter, configuration, hasJobVariables);
}

function instance(id: string, factory: NewableFunction | CallableFunction): unknown {
  try {
    // The module may export a class or a factory function. `new` suits every function that has a prototype, because it results in
    // the object that a factory returns.
    return isObject(factory.prototype)
      ? Reflect.construct(factory, [])
      : Reflect.apply(factory, undefined, []);
  } catch (cause) {
    throw new ExporterLoadError(`Cannot instantiate exporter [${id}]: ${messageOf(cause)}`, { cause });
  }
}

function isExporter(value: unknown): value is Exporter {
  return isObject(value) && has(value, ['configure', 'open', 'export', 'close']);
}

function isBatchExporter(value: unknown): value is BatchExporter {
  return isObject(value) && has(value, ['configure', 'exportBatch']);
}

function has(value: object, callbacks: readonly string[]): boolean {
  return callbacks.every((callback) => typeof Reflect.get(value, callback) === 'function');
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
