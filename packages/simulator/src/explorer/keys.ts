/**
 * A scenario's steps refer to keys by placeholders. For example, `$7.job.0` is the key of the first job that appeared in the
 * records of step 7.
 */
import { type AnyRecord, type Key, keyToText, NO_KEY, type ValueType } from '@grevy/protocol';

/** The kind of key that the events of each value type have. */
const KIND_OF_VALUE_TYPE = {
  PROCESS_INSTANCE: 'elementInstance',
  JOB: 'job',
  USER_TASK: 'userTask',
  INCIDENT: 'incident',
  VARIABLE: 'variable',
  TIMER: 'timer',
  MESSAGE: 'message',
  PROCESS_MESSAGE_SUBSCRIPTION: 'messageSubscription',
  MESSAGE_START_EVENT_SUBSCRIPTION: 'messageSubscription',
  SIGNAL: 'signal',
  DEPLOYMENT: 'deployment',
  PROCESS: 'processDefinition',
  DECISION: 'decisionDefinition',
  DECISION_REQUIREMENTS: 'decisionRequirements',
  DECISION_EVALUATION: 'decisionEvaluation',
  FORM: 'form',
  RESOURCE: 'resource',
  BATCH_OPERATION_CREATION: 'batchOperation',
  AUTHORIZATION: 'authorization',
} as const satisfies Partial<Record<ValueType, string>>;

export type KeyKind = (typeof KIND_OF_VALUE_TYPE)[keyof typeof KIND_OF_VALUE_TYPE] | 'processInstance';

export const KEY_KINDS: readonly KeyKind[] = [
  'processInstance',
  ...new Set(Object.values(KIND_OF_VALUE_TYPE)),
];

export interface KnownKey {
  readonly kind: KeyKind;
  readonly placeholder: string;
  readonly key: Key;
  /** The first event with this key. */
  readonly first: AnyRecord;
  /** The newest event with this key. Its intent tells whether the key is stale. */
  readonly last: AnyRecord;
}

export const PLACEHOLDER = /\$\d+\.[a-zA-Z]+\.\d+/g;

export class Keys {
  readonly #byKind = new Map<KeyKind, Map<Key, KnownKey>>();
  readonly #byPlaceholder = new Map<string, Key>();
  /** The number of placeholders issued so far for each prefix, such as `$7.job`. */
  readonly #counts = new Map<string, number>();

  /** Assigns placeholders to the new keys in the records that a step has written. */
  note(stepId: number, records: readonly AnyRecord[]): void {
    for (const record of records) {
      const kind = kindOf(record);
      if (kind === undefined) continue;
      const ofKind = this.#byKind.get(kind) ?? new Map<Key, KnownKey>();
      this.#byKind.set(kind, ofKind);
      const { key } = record;
      const known = ofKind.get(key) ?? {
        kind,
        key,
        first: record,
        placeholder: this.#name(stepId, kind, key),
      };
      ofKind.set(key, { ...known, last: record });
    }
  }

  /** Returns all keys of a kind that have ever appeared, oldest first. Process instances do not count as element instances. */
  ofKind(kind: KeyKind): readonly KnownKey[] {
    return [...(this.#byKind.get(kind)?.values() ?? [])];
  }

  /** Returns the placeholder of a key, or undefined if no event of this kind has had the key. */
  placeholderOf(kind: KeyKind, key: Key): string | undefined {
    return this.#byKind.get(kind)?.get(key)?.placeholder;
  }

  /**
   * Replaces the placeholders anywhere in the strings of JSON data with their keys. Returns undefined if a placeholder is
   * unknown.
   */
  resolve<Data>(data: Data): Data | undefined {
    const text = JSON.stringify(data);
    if ((text.match(PLACEHOLDER) ?? []).some((placeholder) => !this.#byPlaceholder.has(placeholder)))
      return undefined;
    const textOf = (placeholder: string) => keyToText(this.#byPlaceholder.get(placeholder) ?? NO_KEY);
    return JSON.parse(text.replaceAll(PLACEHOLDER, textOf)) as Data;
  }

  #name(stepId: number, kind: KeyKind, key: Key): string {
    const prefix = `$${stepId}.${kind}`;
    const index = this.#counts.get(prefix) ?? 0;
    this.#counts.set(prefix, index + 1);
    this.#byPlaceholder.set(`${prefix}.${index}`, key);
    return `${prefix}.${index}`;
  }
}

export function kindOf({ recordType, valueType, intent, value }: AnyRecord): KeyKind | undefined {
  if (recordType !== 'EVENT' || intent === 'SEQUENCE_FLOW_TAKEN') return undefined;
  if (valueType === 'PROCESS_INSTANCE' && value.bpmnElementType === 'PROCESS') return 'processInstance';
  const kinds: Partial<Record<ValueType, KeyKind>> = KIND_OF_VALUE_TYPE;
  return kinds[valueType];
}
