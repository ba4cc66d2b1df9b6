/**
 * Restores the variables of jobs that are read from the log, where long values are stored as references to earlier records (ADR
 * 244).
 */
import { nameOfEntry } from '../documents.js';
import { endOfString, endOfValue } from '../json-scanner.js';
import type { JsonDocument, JsonText } from '../json-text.js';
import type { AnyRecord } from '../record.js';
import type { JobValue } from '../values/job.js';
import { lastPositionOf } from '../variable-documents.js';
import { RecentVariables } from './recent-variables.js';
import { DEFINITION, mapJobVariables, REFERENCE, scopeKeyOf } from './stored-form.js';

/**
 * A JOB YIELD command that has not been processed yet. In the log, its variables may be references to earlier records, and a
 * rejection of the command would repeat those references. The resolved variables are therefore kept until the command is
 * processed.
 */
interface WaitingYield {
  readonly position: number;
  readonly variables: JsonDocument;
  readonly basePosition: number | undefined;
}

export class JobVariableReader {
  #recent = new RecentVariables();
  /** The unprocessed YIELD commands, in log order. */
  readonly #yields: WaitingYield[] = [];
  #position = 0;
  #missingValues = 0;

  /** The number of variables that the reader has omitted so far, because it never saw the records that contain their values. */
  get missingValues(): number {
    return this.#missingValues;
  }

  /** The position of the oldest record that later records may still refer to. */
  get basePosition(): number | undefined {
    return this.#yields[0]?.basePosition ?? this.#recent.oldestPosition;
  }

  /** Returns the record with its references resolved. It must be called for every record of the log, in order. */
  fromStored(record: AnyRecord): AnyRecord {
    const { position, sourceRecordPosition, valueType } = record;
    // If records were skipped, any remembered value may be outdated.
    if (position !== this.#position + 1) this.#recent = new RecentVariables();
    this.#position = lastPositionOf(record);
    this.#recent.observe(record);
    const whole = valueType === 'JOB' || valueType === 'JOB_BATCH' ? this.#withValues(record) : record;
    while ((this.#yields[0]?.position ?? Infinity) <= sourceRecordPosition) this.#yields.shift();
    return whole;
  }

  #withValues(record: AnyRecord): AnyRecord {
    const { recordType, position, sourceRecordPosition } = record;
    return mapJobVariables(record, (job) => {
      if (!job.variables.includes(REFERENCE) && !job.variables.includes(DEFINITION)) return job.variables;
      if (recordType === 'COMMAND_REJECTION') {
        const command = this.#yields.find((waiting) => waiting.position === sourceRecordPosition);
        // In the log, job variables may be references to values in earlier records. Those values may have changed between a
        // command and its rejection, so the rejection reuses the variables that were resolved for its command.
        return command?.variables ?? this.#wholeVariables(job, position, new RecentVariables());
      }
      const variables = this.#wholeVariables(job, position, this.#recent);
      const basePosition = this.#recent.oldestPosition;
      if (recordType === 'COMMAND') this.#yields.push({ position, variables, basePosition });
      return variables;
    });
  }

  #wholeVariables(job: JobValue, position: number, recent: RecentVariables): JsonDocument {
    const stored = job.variables;
    let members = '';
    for (let at = 1; at < stored.length - 1;) {
      const start = endOfString(stored, at) + 1;
      const end = endOfValue(stored, start);
      const name = nameOfEntry(stored, at, start - 1);
      let value = stored.slice(start, end) as JsonText | undefined;
      if (stored[start] === REFERENCE) {
        value = recent.get(scopeKeyOf(stored.slice(start + 1, end), job), name);
      } else if (stored[start] === DEFINITION) {
        const colon = stored.indexOf(':', start);
        value = stored.slice(colon + 1, end) as JsonText;
        recent.set(scopeKeyOf(stored.slice(start + 1, colon), job), name, value, position);
      }
      if (value === undefined) this.#missingValues += 1;
      else members += (members === '' ? '' : ',') + stored.slice(at, start) + value;
      at = end + 1;
    }
    return `{${members}}` as JsonDocument;
  }
}
