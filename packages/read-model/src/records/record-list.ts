/**
 * Sorts the records that were rebuilt from the read model's tables into the order in which they happened, and gives them their
 * final form.
 */
import {
  NO_KEY,
  VALUE_TYPES,
  type AnyRecord,
  type IntentOf,
  type Key,
  type RecordType,
  type ValueType,
} from '@grevy/protocol';

/** The record of a deployed file. Its content is bytes. */
export type FileRecord = RecordOfType<'PROCESS' | 'DECISION_REQUIREMENTS' | 'FORM' | 'RESOURCE'>;
/** A record of what happened to a process instance. */
export type InstanceRecord = RecordOfType<
  | `PROCESS_INSTANCE${'' | '_CREATION' | '_BUSINESS_ID'}`
  | `${'MESSAGE_START_EVENT' | 'PROCESS_MESSAGE' | 'SIGNAL'}_SUBSCRIPTION`
  | ('DECISION_EVALUATION' | 'INCIDENT' | 'JOB' | 'SIGNAL' | 'TIMER' | 'USER_TASK' | 'VARIABLE_DOCUMENT')
>;
type RebuiltRecord = FileRecord | InstanceRecord;
type RecordOfType<V extends ValueType> = Extract<AnyRecord, { readonly valueType: V }> & {
  readonly operationReference: undefined;
};

/** The input of a value type's `create` function. */
type InputOf<V extends ValueType> = Parameters<(typeof VALUE_TYPES)[V]['value']['create']>[0];

/** The sort order of rebuilt records that share one log position: a cause comes before its effect. */
export const Order = { CAUSE: -1, EFFECT: 0, FOLLOWING: 1 } as const;

export interface RecordDraft<V extends ValueType> {
  readonly at: number;
  readonly order?: number;
  readonly timestamp: number;
  readonly key?: Key;
  readonly recordType?: RecordType;
  readonly valueType: V;
  readonly intent: IntentOf<V>;
  readonly value: InputOf<V>;
  /** The record whose processing wrote this record. */
  readonly source?: object;
}

/** A `RecordDraft` of any value type. */
type AnyDraft = Omit<RecordDraft<ValueType>, 'intent' | 'value'> & {
  readonly intent: string;
  readonly value: unknown;
};

export class RecordList {
  readonly #drafts: AnyDraft[] = [];

  constructor(private readonly partitionId: number) {}

  /** Adds a record, and returns a handle that later records can use as their `source`. */
  add<V extends RebuiltRecord['valueType']>(draft: RecordDraft<V>): object {
    this.#drafts.push(draft);
    return draft;
  }

  /**
   * Returns the records in log order. Their positions are renumbered from 1, because the original positions have gaps where the
   * log had records of other instances.
   */
  records(): readonly RebuiltRecord[] {
    const sorted = this.#drafts
      .map((draft, index) => ({ draft, index }))
      .sort((a, b) => a.draft.at - b.draft.at || orderOf(a.draft) - orderOf(b.draft) || a.index - b.index)
      .map(({ draft }) => draft);
    const positions = new Map<object, number>(sorted.map((draft, index) => [draft, index + 1]));
    return sorted.map((draft, index) =>
      this.#recordOf(draft, index + 1, positions.get(draft.source ?? {}) ?? -1),
    );
  }

  #recordOf(draft: AnyDraft, position: number, sourceRecordPosition: number): RebuiltRecord {
    const { key = NO_KEY, timestamp, recordType = 'EVENT', valueType, intent, value } = draft;
    const create = VALUE_TYPES[valueType].value.create as (input: unknown) => unknown;
    return {
      position,
      sourceRecordPosition,
      key,
      timestamp,
      recordType,
      valueType,
      intent,
      rejectionType: 'NULL_VAL',
      rejectionReason: '',
      brokerVersion: '',
      partitionId: this.partitionId,
      authorizedTenants: [],
      recordVersion: 1,
      value: create(value),
      processedInBatch: false,
      operationReference: undefined,
    } as RebuiltRecord;
  }
}

function orderOf({ order = Order.EFFECT }: AnyDraft): number {
  return order;
}
