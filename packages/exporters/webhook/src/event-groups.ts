/** Groups similar events, so that ten thousand of them become one line with a count. */
import type { ExportedRecord } from '@grevy/exporter-api';

/** The maximum number of groups in a message. The events of further groups are only counted. */
const MAX_GROUPS = 50;

export interface EventGroup {
  readonly valueType: string;
  readonly intent: string;
  /** The process of the group's events. All of them also have the same `elementId` and `errorType`. */
  readonly bpmnProcessId?: string;
  readonly elementId?: string;
  readonly errorType?: string;
  count: number;
  /** The complete record of the group's first event. */
  readonly first: ExportedRecord;
}

export interface EventGroups {
  /** The groups, largest first. */
  readonly groups: readonly EventGroup[];
  /** The number of events that are in no group, because the message has reached its limit of groups. */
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
