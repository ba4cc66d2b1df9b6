/** The exporter behind `--records`. */
import type { ExporterSpec } from '@grevy/broker';
import { DEFAULT_RECORD_FORMAT } from '@grevy/protocol';
import type { ServerOptions } from '../server-options.js';
import { builtInExporter } from './built-in-exporters.js';

/**
 * Returns the exporter for `--records`. It includes job variables, because `grevy replay` completes each job with the variables
 * of its `JOB COMPLETED` record.
 */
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
