/** Selects and formats the records that are visible to an exporter, before its own filter applies. */
import {
  EMPTY_DOCUMENT,
  LATEST_RECORD_FORMAT,
  valueTypesIn,
  type AnyRecord,
  type RecordFormat,
} from '@grevy/protocol';
import { ExportedRecord } from './exported-record.js';
import type { ExporterConfiguration } from './exporter-configuration.js';
import type { Exporter } from './exporter.js';
import type { RecordFilter } from './record-filter.js';

export class RecordView {
  readonly recordFormat: RecordFormat;
  readonly readsWholeLog: boolean;
  readonly #cutsJobVariables: boolean;

  /**
   * Creates the view for one exporter.
   * @param hasJobVariables whether `JOB COMPLETED` keeps its variables in the record format 8.10
   */
  constructor(
    { readsWholeLog = false }: Pick<Exporter, 'readsWholeLog'>,
    { recordFormat }: ExporterConfiguration,
    hasJobVariables = false,
  ) {
    this.readsWholeLog = readsWholeLog;
    this.recordFormat = readsWholeLog ? LATEST_RECORD_FORMAT : recordFormat;
    this.#cutsJobVariables = !readsWholeLog && recordFormat === '8.10' && !hasJobVariables;
  }

  /**
   * Narrows the exporter's own record filter, so that it also rejects the value types that the exporter's record format lacks.
   */
  narrow(filter: RecordFilter): RecordFilter {
    if (this.readsWholeLog) return filter;
    const shown = new Set(valueTypesIn(this.recordFormat));
    return {
      acceptType: (recordType) => filter.acceptType(recordType),
      acceptValue: (valueType) => shown.has(valueType) && filter.acceptValue(valueType),
    };
  }

  /** Returns the records that are visible to the exporter, in its record format. */
  show(records: readonly AnyRecord[]): readonly ExportedRecord[] {
    const { recordFormat, readsWholeLog } = this;
    return records
      .flatMap((record) =>
        readsWholeLog
          ? new ExportedRecord(record, 0, recordFormat)
          : (ExportedRecord.inFormat(recordFormat, record) ?? []),
      )
      .map((exported) => this.withSettingsApplied(exported));
  }

  /** Removes the data that the exporter's settings exclude from a record that is already in the exporter's format. */
  withSettingsApplied(exported: ExportedRecord): ExportedRecord {
    if (!this.#cutsJobVariables || exported.valueType !== 'JOB') return exported;
    if (exported.envelope.intent !== 'COMPLETED') return exported;
    const { record } = exported;
    if (record.valueType !== 'JOB' || record.value.variables === EMPTY_DOCUMENT) return exported;
    const value = { ...record.value, variables: EMPTY_DOCUMENT };
    return new ExportedRecord({ ...record, value }, 0, this.recordFormat);
  }
}
