/**
 * Finds the element instance that wrote a variable, for example through a mapping or as a decision's result. It is the element
 * instance that the engine was running at that moment.
 */
import type { AnyRecord, RecordOf } from './record.js';

type Completion = RecordOf<'JOB'> | RecordOf<'USER_TASK'>;

export class VariableWriters {
  /** The most recent log event that shows which element instance the engine is running. */
  #last: RecordOf<'PROCESS_INSTANCE'> | RecordOf<'INCIDENT'> | Completion | undefined;
  #elementInstance = 0;
  #completed: Completion | undefined;

  /** Must be called for every record, before `of` is called with that record. */
  apply(record: AnyRecord): void {
    if (record.recordType !== 'EVENT') return;
    switch (record.valueType) {
      case 'PROCESS_INSTANCE': {
        const isRunning = RUNNING.has(record.intent) && record.value.bpmnElementType !== 'PROCESS';
        this.#last = isRunning ? record : undefined;
        this.#elementInstance = record.key;
        break;
      }
      case 'JOB':
      case 'USER_TASK':
        if (record.intent !== 'COMPLETED') break;
        this.#last = this.#completed = record;
        this.#elementInstance = record.value.elementInstanceKey;
        break;
      case 'INCIDENT':
        if (record.intent !== 'RESOLVED') break;
        this.#last = record;
        this.#elementInstance = record.value.elementInstanceKey;
    }
  }

  /**
   * Returns the key of the element instance that wrote the variable, or null if no element wrote it. It also returns null if the
   * variable is the result of a job, because the job's row already refers to that element instance.
   * @param job the key of the job or the user task that delivered the value
   */
  of({ sourceRecordPosition, value }: RecordOf<'VARIABLE'>, job: number | null): number | null {
    const last = this.#last;
    if (last?.sourceRecordPosition !== sourceRecordPosition) return null;
    if (last.value.processInstanceKey !== value.processInstanceKey) return null;
    const completed = this.#completed;
    const isResult = completed?.key === job && completed.value.elementInstanceKey === this.#elementInstance;
    return isResult ? null : this.#elementInstance;
  }
}

const RUNNING: ReadonlySet<string> = new Set([
  'ELEMENT_ACTIVATING',
  'ELEMENT_ACTIVATED',
  'ELEMENT_COMPLETING',
]);
