/**
 * Cron expressions: six fields, or a nickname (spec 12 §12.9.5).
 *
 * Day of month and day of week both have to match. `||` separates complete expressions, `|` inside fields stands for
 * as many expressions as there are alternatives.
 */
import type { ZoneOrOffset } from '@grevy/feel';
import { BPMN_LIMIT_MESSAGES, BPMN_LIMITS } from '../limits.js';
import {
  parseCronField,
  type CronField,
  type CronFieldDefinition,
  type CronFieldName,
  type CronFieldProblem,
  type SpecialDay,
} from './cron-field.js';
import { malformed, parsed, type Parsed } from './parsed.js';
import { MS_PER_DAY, offsetMsAt, startOfDay, toInstant } from './zoned-time.js';

/** A parsed cron expression: a list of alternative schedules, each with six fields. */
export type Cron = readonly CronSchedule[];

export type CronSchedule = Readonly<Record<CronFieldName, CronField>>;

const HOURS_PER_DAY = 24;

const NO_NAMES: ReadonlyMap<string, number> = new Map();
const MONTH_NAMES = 'JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC'.split(' ');
const DAY_NAMES = 'SUN MON TUE WED THU FRI SAT'.split(' ');

const FIELDS: readonly CronFieldDefinition[] = [
  { name: 'second', min: 0, max: 59, names: NO_NAMES },
  { name: 'minute', min: 0, max: 59, names: NO_NAMES },
  { name: 'hour', min: 0, max: 23, names: NO_NAMES },
  { name: 'dayOfMonth', min: 1, max: 31, names: NO_NAMES },
  { name: 'month', min: 1, max: 12, names: new Map(MONTH_NAMES.map((name, i) => [name, i + 1])) },
  // In this field, `L` on its own means Sunday.
  { name: 'dayOfWeek', min: 0, max: 7, names: new Map([...DAY_NAMES, 'L'].map((name, i) => [name, i % 7])) },
];

const NICKNAMES: ReadonlyMap<string, string> = new Map([
  ['@yearly', '0 0 0 1 1 *'],
  ['@annually', '0 0 0 1 1 *'],
  ['@monthly', '0 0 0 1 * *'],
  ['@weekly', '0 0 0 * * 0'],
  ['@daily', '0 0 0 * * *'],
  ['@midnight', '0 0 0 * * *'],
  ['@hourly', '0 0 * * * *'],
]);

export function parseCron(text: string): Parsed<Cron> {
  if (text.length > BPMN_LIMITS.maxCronLength) return malformed(BPMN_LIMIT_MESSAGES.cronLength);
  const normal = text.trim().replace(/\s+/g, ' ');
  if (normal === '') return malformed('Empty expression!');
  const schedules: CronSchedule[] = [];
  for (const expression of normal.split('||')) {
    const result = parseAlternatives(expression.trim());
    if (!result.ok) return result;
    schedules.push(...result.value);
  }
  return parsed(schedules);
}

function parseAlternatives(expression: string): Parsed<Cron> {
  if (expression === '@reboot') return malformed('Nickname @reboot not supported!');
  const fields = (NICKNAMES.get(expression) ?? expression).split(' ').map((field) => field.split('|'));
  if (fields.length !== FIELDS.length) {
    return malformed(`Cron expression contains ${fields.length} parts but we expect one of [6]`);
  }
  const count = Math.max(...fields.map((alternatives) => alternatives.length));
  if (fields.some((alternatives) => alternatives.length !== 1 && alternatives.length !== count)) {
    return malformed('Failed to parse cron expression. All fields need the same number of alternatives');
  }
  const schedules: CronSchedule[] = [];
  for (let i = 0; i < count; i++) {
    const result = parseSchedule(fields.map((alternatives) => alternatives[i] ?? alternatives[0] ?? ''));
    if (!result.ok) return result;
    schedules.push(result.value);
  }
  return parsed(schedules);
}

function parseSchedule(texts: readonly string[]): Parsed<CronSchedule> {
  const problems: CronFieldProblem[] = [];
  const read = (index: number): CronField => {
    const definition = FIELDS[index];
    const result = definition && parseCronField(texts[index] ?? '', definition);
    if (result?.ok === true) return result.field;
    if (result !== undefined) problems.push(result.problem);
    return { values: new Set(), special: [], isAny: false };
  };
  const schedule: CronSchedule = {
    second: read(0),
    minute: read(1),
    hour: read(2),
    dayOfMonth: read(3),
    month: read(4),
    dayOfWeek: read(5),
  };
  const problem = problems.find(({ kind }) => kind === 'syntax') ?? problems[0];
  return problem === undefined ? parsed(schedule) : malformed(problem.message);
}

/** The next execution strictly after an instant; undefined if there is none in the next hundred years. */
export function nextExecution(cron: Cron, afterMs: number, zone: ZoneOrOffset): number | undefined {
  const executions = cron
    .map((schedule) => nextOf(schedule, afterMs, zone))
    .filter((next) => next !== undefined);
  return executions.length === 0 ? undefined : Math.min(...executions);
}

/** Returns the number of days that `nextExecution` has to search, summed over all schedules. */
export function daysSearched(cron: Cron, afterMs: number, zone: ZoneOrOffset): number {
  return cron.reduce((days, schedule) => {
    const next = nextOf(schedule, afterMs, zone);
    return (
      days + (next === undefined ? BPMN_LIMITS.maxCronYears * 366 : Math.ceil((next - afterMs) / MS_PER_DAY))
    );
  }, 0);
}

function nextOf(schedule: CronSchedule, afterMs: number, zone: ZoneOrOffset): number | undefined {
  // Zeebe counts "every second" from the given instant, including its milliseconds.
  if (Object.values(schedule).every((field) => field.isAny)) return afterMs + 1000;
  const next = nextFrom(schedule, afterMs, offsetMsAt(afterMs, zone), (local) => toInstant(local, zone));
  const offsetMs = offsetMsAt(afterMs + MS_PER_DAY, zone);
  const isClockPutBack = offsetMs < offsetMsAt(afterMs - MS_PER_DAY, zone);
  if (!isClockPutBack || !goesOnInRepeatedHour(schedule)) return next;
  const repeated = nextFrom(schedule, afterMs, offsetMs, (local) => toInstant(local, zone, offsetMs));
  return next === undefined || repeated === undefined ? next : Math.min(next, repeated);
}

/**
 * Whether a schedule also runs in the hour that repeats when daylight saving time ends. A frequent schedule does, or it would
 * pause for an hour. A schedule with a fixed time of day runs only once.
 */
function goesOnInRepeatedHour({ hour, minute, second }: CronSchedule): boolean {
  return hour.values.size === HOURS_PER_DAY || minute.values.size > 1 || second.values.size > 1;
}

/**
 * Returns the first matching time after `afterMs`. The search starts from the local time that `afterMs` has at the given offset.
 */
function nextFrom(
  schedule: CronSchedule,
  afterMs: number,
  offsetMs: number,
  instantOf: (localMs: number) => number,
): number | undefined {
  const first = Math.floor(afterMs / 1000) * 1000 + offsetMs + 1000;
  const lastDay = first + BPMN_LIMITS.maxCronYears * 366 * MS_PER_DAY;
  for (let day = startOfDay(first); day <= lastDay; day += MS_PER_DAY) {
    if (!matchesDay(schedule, day)) continue;
    for (const time of timesOf(schedule, first - day)) {
      const instant = instantOf(day + time);
      if (instant > afterMs) return instant;
    }
  }
  return undefined;
}

/** The matching times of a day in milliseconds, ascending from `earliestMs`. */
function* timesOf(schedule: CronSchedule, earliestMs: number): Generator<number> {
  const [hours, minutes, seconds] = [schedule.hour, schedule.minute, schedule.second].map(sorted);
  for (const hour of hours ?? []) {
    for (const minute of minutes ?? []) {
      const minuteMs = (hour * 60 + minute) * 60_000;
      if (minuteMs + 60_000 <= earliestMs) continue;
      for (const second of seconds ?? []) {
        if (minuteMs + second * 1000 >= earliestMs) yield minuteMs + second * 1000;
      }
    }
  }
}

function sorted(field: CronField): readonly number[] {
  return [...field.values].sort((a, b) => a - b);
}

function matchesDay(schedule: CronSchedule, dayMs: number): boolean {
  const date = new Date(dayMs);
  if (!schedule.month.values.has(date.getUTCMonth() + 1)) return false;
  const day = date.getUTCDate();
  const dayOfWeek = date.getUTCDay();
  return (
    (schedule.dayOfMonth.values.has(day) || schedule.dayOfMonth.special.some((s) => isSpecial(s, date))) &&
    (schedule.dayOfWeek.values.has(dayOfWeek) || schedule.dayOfWeek.special.some((s) => isSpecial(s, date)))
  );
}

function isSpecial(special: SpecialDay, date: Date): boolean {
  const day = date.getUTCDate();
  const lastDay = new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1, 0)).getUTCDate();
  switch (special.kind) {
    case 'lastDay':
      return day === lastDay - special.daysBefore;
    case 'lastWeekday':
      return day === nearestWeekday(date, lastDay, lastDay);
    case 'nearestWeekday':
      return special.day <= lastDay && day === nearestWeekday(date, special.day, lastDay);
    case 'nthDayOfWeek':
      return date.getUTCDay() === special.dayOfWeek && Math.ceil(day / 7) === special.n;
    case 'lastDayOfWeek':
      return date.getUTCDay() === special.dayOfWeek && day + 7 > lastDay;
  }
}

/** The weekday nearest to a day of the date's month, in the same month. */
function nearestWeekday(date: Date, day: number, lastDay: number): number {
  const dayOfWeek = new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth(), day)).getUTCDay();
  if (dayOfWeek === 6) return day === 1 ? 3 : day - 1;
  if (dayOfWeek === 0) return day === lastDay ? day - 2 : day + 1;
  return day;
}
