/** The time zones in which a server may have run. Records do not name the zone, so a replay tries them (ADR 219). */
import { userTaskOfHeaders, type AnyRecord } from '@grevy/protocol';
import { systemZone } from '@grevy/runtime';
import { MAX_COMPARED_ZONE_INSTANTS } from '../limits.js';

/** Matches the time zone in a FEEL date and time, such as `…+09:00[Asia/Tokyo]` or `…@Asia/Tokyo`. */
const ZONE_IN_VALUE = /\d[[@]([A-Z][\w+-]*(?:\/[\w+-]+)+)/g;

/** The zones that are tried first, so that a test names `Asia/Tokyo` rather than an obscure zone with the same offset. */
const COMMON_ZONES = [
  ...[
    'Europe/Berlin',
    'Europe/London',
    'Europe/Athens',
    'Europe/Istanbul',
    'America/New_York',
    'America/Chicago',
  ],
  ...[
    'America/Denver',
    'America/Los_Angeles',
    'America/Sao_Paulo',
    'Asia/Dubai',
    'Asia/Kolkata',
    'Asia/Bangkok',
  ],
  ...['Asia/Shanghai', 'Asia/Tokyo', 'Australia/Sydney', 'Pacific/Auckland'],
];

/**
 * Yields the time zones to try for the recorded instance, most likely first. Of the unlikely zones that have the same UTC offsets
 * while the instance ran, only one is yielded.
 */
export function candidateZones(records: readonly AnyRecord[]): Generator<string> {
  return zonesFor(
    records.flatMap(({ valueType, value }) => (valueType === 'VARIABLE' ? [value.value] : [])),
    instantsOf(records),
  );
}

/**
 * Yields the time zones to try for an instance, most likely first.
 * @param values the values of the instance's variables
 * @param allInstants when the instance began and ended, and when its timers were created and due
 */
export function* zonesFor(values: readonly string[], allInstants: readonly number[]): Generator<string> {
  const named = values.flatMap((value) => Array.from(value.matchAll(ZONE_IN_VALUE), ([, zone = '']) => zone));
  const likely = [...new Set(['UTC', ...named, systemZone().id])].filter(isTimeZone);
  yield* likely;
  const instants = allInstants
    .filter((ms) => !Number.isNaN(new Date(ms).getTime()))
    .slice(0, MAX_COMPARED_ZONE_INSTANTS);
  const tried = new Set(likely.map((zone) => offsetsOf(zone, instants)));
  for (const zone of [...COMMON_ZONES, ...Intl.supportedValuesOf('timeZone')]) {
    const offsets = offsetsOf(zone, instants);
    if (!tried.has(offsets)) yield zone;
    tried.add(offsets);
  }
}

/** Whether the time zone database contains this zone. */
export function isTimeZone(zone: string): boolean {
  try {
    Intl.DateTimeFormat('en', { timeZone: zone });
    return !/^[+-]/.test(zone);
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

function instantsOf(records: readonly AnyRecord[]): readonly number[] {
  const timers = records.filter((record) => record.valueType === 'TIMER');
  return [
    ...[records[0], records.at(-1)].flatMap((record) => record?.timestamp ?? []),
    ...timers.flatMap((timer) => [timer.timestamp, timer.value.dueDate]),
  ];
}

function offsetsOf(timeZone: string, instants: readonly number[]): string {
  const format = Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset', year: 'numeric' });
  return instants.map((ms) => format.format(ms)).join();
}

/** Counts the recorded values that depend on the time zone and that the test has not reproduced. */
export function countMissingValues(recorded: readonly AnyRecord[], replayed: readonly AnyRecord[]): number {
  const computed = new Set(replayed.map(zonedValueOf));
  return recorded.filter((event) => !computed.has(zonedValueOf(event))).length;
}

/**
 * Returns, as text, the part of a record that may depend on the time zone. Seconds are dropped, because the replay's clock
 * matches the original server's only to about a second.
 */
function zonedValueOf({ valueType, intent, value }: AnyRecord): string {
  const withoutSeconds = (text: string): string => text.replace(/(\d\d:\d\d):\d\d(\.\d+)?/g, '$1');
  if (intent !== 'CREATED' && intent !== 'UPDATED') return '';
  if (valueType === 'VARIABLE') return withoutSeconds(`${value.name} = ${value.value}`);
  if (valueType === 'TIMER') return `${value.targetElementId} at ${Math.floor(value.dueDate / 60_000)}`;
  if (valueType !== 'JOB' && valueType !== 'USER_TASK') return '';
  const { dueDate, followUpDate } = valueType === 'JOB' ? userTaskOfHeaders(value.customHeaders) : value;
  return withoutSeconds(dueDate + followUpDate);
}
