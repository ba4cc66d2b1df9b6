/** The exporter behind `--records`. */
import type { ExporterSpec } from '@grevy/broker';
import { DEFAULT_RECORD_FORMAT } from '@grevy/protocol';
import type { ServerOptions } from '../server-options.js';
import { builtInExporter } from './built-in-exporters.js';

/** `grevy replay` reads the file, and completes jobs with the variables of `JOB COMPLETED`. */
export function recordsExporter(
  file: string,
  options: Pick<ServerOptions, 'recordsFileFormat' | 'isRecordsFileFormatImplied'>,
): ExporterSpec {
  return {
    id: 'records',
    module: builtInExporter('jsonl'),
    recordFormat: options.recordsFileFormat ?? DEFAULT_RECORD_FORMAT,
    isFormatImplied: options.isRecordsFileFormatImplied === true,
    hasJobVariables: true,
    args: { path: file },
  };
}
