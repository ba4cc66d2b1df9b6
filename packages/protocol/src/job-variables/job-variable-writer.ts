/**
 * Replaces long values in the variables of jobs with references to earlier records that contain the same values (ADR 244).
 * Invariant: a value is replaced only if it equals the value to which a reader will resolve the reference.
 */
import { nameOfEntry } from '../documents.js';
import { endOfString, endOfValue } from '../json-scanner.js';
import type { JsonDocument, JsonText } from '../json-text.js';
import type { Key } from '../key.js';
import { MIN_SHARED_JSON_LENGTH } from '../limits.js';
import type { AnyRecord } from '../record.js';
import type { JobValue } from '../values/job.js';
import { RecentVariables } from './recent-variables.js';
import { DEFINITION, mapJobVariables, REFERENCE, scopeText } from './stored-form.js';

/**
 * Finds the key of the scope that holds the named variable, as seen from an element instance. A wrong result is harmless: the
 * job's record then repeats the value instead of referring to it.
 */
export type FindScope = (elementInstanceKey: Key, name: string) => Key | undefined;

export class JobVariableWriter {
  readonly #recent = new RecentVariables();
  readonly #findScope: FindScope;
  #omittedLength = 0;

  constructor(findScope: FindScope) {
    this.#findScope = findScope;
  }

  /** The number of characters that were saved so far by storing references instead of repeating variable values. */
  get omittedLength(): number {
    return this.#omittedLength;
  }

  /** Returns the record in its stored form. It must be called for every record that is appended to the log, in order. */
  toStored(record: AnyRecord): AnyRecord {
    this.#recent.observe(record);
    const { valueType, recordType } = record;
    const isJobCommand = valueType === 'JOB' && recordType === 'COMMAND';
    return valueType === 'JOB_BATCH' || isJobCommand ? this.#withReferences(record) : record;
  }

  #withReferences(record: AnyRecord): AnyRecord {
    return mapJobVariables(record, (job) => this.#storedVariables(job, record));
  }

  #storedVariables(job: JobValue, { position, recordType }: AnyRecord): JsonDocument {
    const { variables } = job;
    let stored = '';
    let copied = 0;
    for (let at = 1; at + MIN_SHARED_JSON_LENGTH < variables.length;) {
      const start = endOfString(variables, at) + 1;
      const name = nameOfEntry(variables, at, start - 1);
      const scopeKey = this.#findScope(job.elementInstanceKey, name);
      const recent = scopeKey === undefined ? undefined : this.#recent.get(scopeKey, name);
      const isRecent = recent !== undefined && isValueAt(variables, start, recent);
      const end = isRecent ? start + recent.length : endOfValue(variables, start);
      at = end + 1;
      if (scopeKey === undefined || end - start < MIN_SHARED_JSON_LENGTH) continue;
      if (isRecent) {
        stored += variables.slice(copied, start) + REFERENCE + scopeText(scopeKey, job);
        copied = end;
        this.#omittedLength += end - start;
      } else if (recordType === 'EVENT') {
        // A large value is stored once with a marker, and later records refer to that marker. Only events get a marker. A marker
        // in a command could appear in the log twice, because a rejection is a copy of its command.
        stored += `${variables.slice(copied, start)}${DEFINITION}${scopeText(scopeKey, job)}:`;
        copied = start;
        this.#recent.set(scopeKey, name, variables.slice(start, end) as JsonText, position);
      }
    }
    return copied === 0 ? variables : ((stored + variables.slice(copied)) as JsonDocument);
  }
}

function isValueAt(document: JsonDocument, start: number, value: JsonText): boolean {
  const end = start + value.length;
  return (document[end] === ',' || end === document.length - 1) && document.slice(start, end) === value;
}
