/** Puts equal events together, so that ten thousand of them are one line with a number. */
import type { ExportedRecord } from '@grevy/exporter-api';

/** Groups in a message; what does not fit is counted only. */
const MAX_GROUPS = 50;

export interface EventGroup {
  readonly valueType: string;
  readonly intent: string;
  /** What the events have in common. */
  readonly bpmnProcessId?: string;
  readonly elementId?: string;
  readonly errorType?: string;
  count: number;
  /** The first of them, whole. */
  readonly first: ExportedRecord;
}

export interface EventGroups {
  /** The largest first. */
  readonly groups: readonly EventGroup[];
  /** Events that are in no group, because there are too many kinds. */
  readonly others: number;
}

export function groupEvents(records: readonly ExportedRecord[]): EventGroups {
  const groups = new Map<string, EventGroup>();
  for (const first of records) {
    const common = commonFields(first);
    const id = JSON.stringify(common);
    const group = groups.get(id);
    if (group === undefined) groups.set(id, { ...common, count: 1, first });
    else group.count += 1;
  }
  const sorted = [...groups.values()].sort((a, b) => b.count - a.count);
  return {
    groups: sorted.slice(0, MAX_GROUPS),
    others: sorted.slice(MAX_GROUPS).reduce((sum, { count }) => sum + count, 0),
  };
}

/** Divides the events into two parts without dividing a group; undefined when all are of one group. */
export function splitByGroup(
  records: readonly ExportedRecord[],
): readonly (readonly ExportedRecord[])[] | undefined {
  const idOf = (record: ExportedRecord) => JSON.stringify(commonFields(record));
  const ids = [...new Set(records.map(idOf))];
  if (ids.length < 2) return undefined;
  const firstHalf = new Set(ids.slice(0, ids.length / 2));
  return [true, false].map((isFirst) => records.filter((record) => firstHalf.has(idOf(record)) === isFirst));
}

function commonFields({ record }: ExportedRecord): Omit<EventGroup, 'count' | 'first'> {
  return { valueType: record.valueType, intent: record.intent, ...sharedFields(record.value) };
}

function sharedFields(value: object): Partial<Record<'bpmnProcessId' | 'elementId' | 'errorType', string>> {
  const names = ['bpmnProcessId', 'elementId', 'errorType'];
  return Object.fromEntries(Object.entries(value).filter(([name]) => names.includes(name)));
}
