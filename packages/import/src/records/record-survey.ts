/**
 * Detects records that are missing from an import's source. A gap in the log positions proves nothing, because commands are
 * usually not exported, and a day without records is only suspicious. Two things are proof:
 * - a gap in the `sequence`, which the Elasticsearch and OpenSearch exporters count for each value type;
 * - a record without another record that the engine always writes together with it.
 */
import { EMPTY_DOCUMENT, counterOfKey, keyFromText, type AnyRecord, type ValueType } from '@grevy/protocol';
import type { Finding } from '../bundle/bundle-item.js';
import { listed } from './listed.js';
import type { RecordSelection } from './record-source.js';

const DAY_MS = 24 * 60 * 60_000;

/** Matches the names of Zeebe's bookkeeping records, which say nothing about definitions and instances. */
const IRRELEVANT =
  /^(?:USAGE_METRIC|IDENTITY_SETUP|ASYNC_REQUEST|REDISTRIBUTION|SCALE|CHECKPOINT|EXPRESSION|JOB_METRICS_BATCH|COMMAND_DISTRIBUTION|BATCH_OPERATION\w*|PROCESS_INSTANCE (?:CANCELING|ANCESTOR_MIGRATED)$)/;

const RESTORE =
  'Restore the missing indices or files from a backup. Instances that ran at that time may be incomplete or invisible.';

/** Collects evidence of missing records while one partition is read in log order. */
export interface PartitionSurvey {
  /**
   * Adds the next record.
   * @param sequence the JSON of the record's `sequence` field, if it has one
   */
  add(valueType: string, record: AnyRecord | undefined, sequence: string | undefined): void;
}

export class RecordSurvey {
  /**
   * For each day of the source's records: the value types that occur (`seen`), and those that would have to occur if no records
   * are missing (`needed`).
   */
  readonly #days = new Map<number, { readonly seen: Set<string>; readonly needed: Set<ValueType> }>();
  /**
   * The days on which some partition has no records, which suggests that records are missing. A day is left out if there is proof
   * that nothing is missing.
   */
  readonly #suspectDays = new Map<number, 'counted' | 'uncounted'>();
  readonly #sequenceGaps = new Set<string>();
  readonly #lateStarts = new Set<string>();
  readonly #unknownNames = new Set<string>();

  addUnknown(names: readonly string[]): void {
    for (const name of names) if (!IRRELEVANT.test(name)) this.#unknownNames.add(name);
  }

  partition(isFromStart: boolean, onSequence: RecordSelection['onSequence']): PartitionSurvey {
    const counted = new Map<string, { readonly count: number; readonly day: number }>();
    let previous: AnyRecord | undefined;
    return {
      add: (valueType, record, sequence) => {
        const day = dayOf((record ?? previous)?.timestamp ?? 0);
        const key = keyFromText(sequence ?? '');
        if (key !== undefined && !IRRELEVANT.test(valueType)) {
          const [count, last] = [counterOfKey(key), counted.get(valueType)];
          if (last === undefined && isFromStart && count > 1)
            this.#lateStarts.add(`${valueType} before ${dateOf(day)}`);
          if (last !== undefined && count > last.count + 1) {
            this.#sequenceGaps.add(`${valueType} between ${dateOf(last.day)} and ${dateOf(day)}`);
          }
          if (last !== undefined) onSequence?.(count > last.count + 1 ? 'gap' : 'next', valueType);
          else if (isFromStart) onSequence?.(count > 1 ? 'late' : 'first', valueType);
          counted.set(valueType, { count, day });
        }
        if (record === undefined) return;
        this.#addToDay(day, record);
        if (previous !== undefined && record.position > previous.position + 1) {
          for (let skipped = dayOf(previous.timestamp) + 1; skipped < day; skipped++) {
            this.#suspectDays.set(skipped, key === undefined ? 'uncounted' : 'counted');
          }
        }
        previous = record;
      },
    };
  }

  lastGapMs(): number {
    return this.#emptyDays().reduce((last, day) => Math.max(last, (day + 1) * DAY_MS), 0);
  }

  #emptyDays(): readonly number[] {
    return [...this.#suspectDays]
      .filter(([day, kind]) => !this.#days.has(day) && (kind === 'uncounted' || this.#sequenceGaps.size > 0))
      .map(([day]) => day);
  }

  findings(partitionIds: readonly number[]): readonly Finding[] {
    const emptyDays = this.#emptyDays().map(dateOf);
    const absent = Array.from({ length: Math.max(0, ...partitionIds) }, (_, index) => index + 1)
      .filter((id) => !partitionIds.includes(id))
      .map(String);
    const { never, onDays } = this.#missingValueTypes();
    return [
      ...finding(
        'missing-partitions',
        absent,
        'These partitions have no records',
        'Name the records of all partitions.',
      ),
      ...finding(
        'missing-value-types',
        never,
        'Other records show that there must be records of these value types, but there are none',
        'The exporter leaves them out, or their indices were deleted. Restore them, or use another source.',
      ),
      ...finding(
        'missing-indices',
        onDays,
        'Other records of the same day show that these are missing',
        RESTORE,
      ),
      ...finding('missing-records', this.#sequenceGaps, "The exporter's sequence numbers show gaps", RESTORE),
      ...finding('oldest-records-missing', this.#lateStarts, 'The oldest records have been deleted', RESTORE),
      ...finding(
        'missing-days',
        emptyDays.sort(),
        'These days (UTC) have no records',
        `Nothing is missing if the source was idle on these days. Otherwise: ${RESTORE}`,
      ),
      ...finding(
        'unknown-records',
        this.#unknownNames,
        'This version of Grevy does not know these value types, intents or names, and has ignored them',
        'Check whether your processes use the feature that they belong to.',
      ),
    ];
  }

  #addToDay(day: number, record: AnyRecord): void {
    const known = this.#days.getOrInsertComputed(day, () => ({ seen: new Set(), needed: new Set() }));
    known.seen.add(record.valueType);
    if (record.recordType === 'EVENT')
      for (const valueType of writtenWith(record)) known.needed.add(valueType);
  }

  #missingValueTypes(): { readonly never: Iterable<string>; readonly onDays: readonly string[] } {
    const seenAnywhere = new Set([...this.#days.values()].flatMap(({ seen }) => [...seen]));
    const missing = [...this.#days]
      .sort(([one], [other]) => one - other)
      .flatMap(([day, { seen, needed }]) =>
        [...needed].filter((type) => !seen.has(type)).map((type) => ({ day, type })),
      );
    return {
      never: new Set(missing.map(({ type }) => type).filter((type) => !seenAnywhere.has(type))),
      onDays: missing
        .filter(({ type }) => seenAnywhere.has(type))
        .map(({ day, type }) => `${type} on ${dateOf(day)}`),
    };
  }
}

/**
 * Returns the value types of the records that the engine always writes together with this event. If the import's source has no
 * record of one of these types, records are missing.
 */
function writtenWith(event: AnyRecord): readonly ValueType[] {
  switch (event.valueType) {
    case 'DEPLOYMENT':
      return event.intent === 'CREATED' && event.value.processesMetadata.some(({ duplicate }) => !duplicate)
        ? ['PROCESS']
        : [];
    case 'PROCESS_INSTANCE_CREATION':
      return event.value.variables === EMPTY_DOCUMENT
        ? ['PROCESS_INSTANCE']
        : ['PROCESS_INSTANCE', 'VARIABLE'];
    case 'JOB':
      if (event.intent === 'FAILED' && event.value.retries <= 0) return ['INCIDENT'];
      return event.intent === 'CREATED' && event.value.jobKind === 'BPMN_ELEMENT' ? ['PROCESS_INSTANCE'] : [];
    case 'PROCESS_MESSAGE_SUBSCRIPTION':
      return event.intent === 'CREATED' ? ['MESSAGE_SUBSCRIPTION'] : [];
    case 'PROCESS_INSTANCE': {
      const { bpmnElementType: type, bpmnEventType } = event.value;
      if (event.intent !== 'ELEMENT_ACTIVATED') return [];
      if (type === 'SERVICE_TASK') return ['JOB'];
      if (type === 'RECEIVE_TASK') return ['PROCESS_MESSAGE_SUBSCRIPTION'];
      return type === 'INTERMEDIATE_CATCH_EVENT' && bpmnEventType === 'TIMER' ? ['TIMER'] : [];
    }
    default:
      return [];
  }
}

function finding(kind: string, items: Iterable<string>, reason: string, remedy: string): readonly Finding[] {
  const list = listed(items);
  return list === '' ? [] : [{ kind, verdict: 'derived', reason: `${reason}: ${list}.`, remedy }];
}

const dayOf = (epochMs: number): number => Math.floor(epochMs / DAY_MS);
const dateOf = (day: number): string => new Date(day * DAY_MS).toISOString().slice(0, 10);
