// Writes records as an exporter would, for the tests of what reads them.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  isListUpdate,
  recordInFormat,
  recordToJsonIn,
  UpdatedLists,
  type AnyRecord,
  type RecordFormat,
} from '@grevy/protocol';
import { onTestFinished } from 'vitest';

/** @param hasCommands without them, also without the value types that Elasticsearch does not get by default */
export function exportedLines(
  records: readonly AnyRecord[],
  format: RecordFormat,
  hasCommands: boolean,
): string[] {
  const lists = new UpdatedLists();
  return records.flatMap((written) => {
    if (isListUpdate(written)) lists.apply(written);
    const record = recordInFormat(format, (isListUpdate(written) && lists.wholeRecordOf(written)) || written);
    const isDefault = record?.recordType === 'EVENT' && !/^(JOB_BATCH|PROCESS_EVENT)$/.test(record.valueType);
    return record !== undefined && (hasCommands || isDefault) ? [recordToJsonIn(format, record)] : [];
  });
}

/** The file is removed after the test. */
export function fileOfLines(lines: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'grevy-records-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'records.jsonl'), `${lines.join('\n')}\n`);
  return join(folder, 'records.jsonl');
}
