/** The time zones in which a server may have run. Records do not name the zone, so a replay tries them (ADR 201). */
import { systemZone } from '@grevy/runtime';
import { MAX_COMPARED_ZONE_INSTANTS } from '../limits.js';
import type { RecordLine } from './record-lines.js';

/** As FEEL writes the zone of `now()`: `…+09:00[Asia/Tokyo]` or `…@Asia/Tokyo`. */
const ZONE_IN_VALUE = /\d[[@]([A-Z][\w+-]*(?:\/[\w+-]+)+)/g;

/** Tried before the rest of the database, so that a test names `Asia/Tokyo` rather than a research station with its offset. */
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

/** The likely ones first. Of the others, one zone stands for all that have the same offsets during the instance. */
export function candidateZones(records: readonly RecordLine[]): Generator<string> {
  return zonesFor(
    records.map((record) => record.text('value')),
    instantsOf(records),
  );
}

/**
 * @param values those of the instance's variables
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

/** Whether the time zone database has it. */
export function isTimeZone(zone: string): boolean {
  try {
    Intl.DateTimeFormat('en', { timeZone: zone });
    return !/^[+-]/.test(zone);
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

function instantsOf(records: readonly RecordLine[]): readonly number[] {
  const timers = records.filter(({ kind }) => kind === 'EVENT TIMER CREATED');
  return [
    ...[records[0], records.at(-1)].flatMap((record) => record?.timestamp ?? []),
    ...timers.flatMap((timer) => [timer.timestamp, timer.number('dueDate')]),
  ];
}

function offsetsOf(timeZone: string, instants: readonly number[]): string {
  const format = Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset', year: 'numeric' });
  return instants.map((ms) => format.format(ms)).join();
}
