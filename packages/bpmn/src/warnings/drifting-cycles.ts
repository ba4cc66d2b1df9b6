/** Finds timer cycles that drift away from the fixed day and time which their start date suggests (spec 12 §12.9.4, §12.11.4). */
import type { XmlElement } from '@grevy/xml';
import { textOf } from '../document/bpmn-document.js';
import type { Amount } from '../timer/interval.js';
import { INFINITE, parseRepeatingInterval } from '../timer/repeating-interval.js';
import { formatZone } from '../timer/schedule.js';
import { MS_PER_DAY, toLocal } from '../timer/zoned-time.js';

const WEEKDAYS = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];

/** Returns the warning for a `timeCycle` that drifts. A FEEL expression is checked only if it is a string literal. */
export function driftOfCycle(timeCycle: XmlElement): string | undefined {
  const text = textOf(timeCycle)
    .trim()
    .replace(/^=\s*"([^"]*)"$/, '$1');
  const cycle = parseRepeatingInterval(text);
  if (!text.startsWith('R') || !cycle.ok) return undefined;
  const { start, amount } = cycle.value.interval;
  if (start === undefined) return undefined;
  const local = new Date(toLocal(start.epochMs, start.zone));
  const event = timeCycle.parent?.parent;
  const startsProcess = event?.localName === 'startEvent' && event.parent?.localName === 'process';
  const origin = startsProcess
    ? 'each deployment that changes this file'
    : 'the moment at which the event begins to wait';
  const shifts = amount.months !== 0 && local.getUTCDate() > 28 ? 'a short month or an outage' : 'an outage';
  const drift = `the cycle '${text}' does not keep its day and time: once its start date has passed, it counts from ${origin}, and ${shifts} can shift it`;
  const cron = cronOf(local, amount);
  if (cron === undefined) return `${drift}. No cron expression has this interval`;
  const lacking =
    cycle.value.repetitions === INFINITE ? 'no start date' : 'neither a start date nor a last run';
  return `${drift}. The cron expression '${cron}' keeps these times if the server's time zone is ${formatZone(start.zone)}, but has ${lacking}`;
}

/**
 * Returns a cron expression that is equivalent to a repeating interval, or undefined if there is none.
 * @param start a local time, stored in the UTC fields of the `Date`
 */
function cronOf(start: Date, { months, days, durationMs }: Amount): string | undefined {
  const [second, minute, hour] = [start.getUTCSeconds(), start.getUTCMinutes(), start.getUTCHours()];
  const time = `${second} ${minute} ${hour}`;
  const seconds = (days * MS_PER_DAY + durationMs) / 1_000;
  if (months !== 0)
    return seconds === 0 && divides(months, 12) ? monthlyCron(time, start, months) : undefined;
  if (divides(seconds, 60)) return `${every(seconds, second, 60)} * * * * *`;
  if (divides(seconds / 60, 60)) return `${second} ${every(seconds / 60, minute, 60)} * * * *`;
  if (divides(seconds / 3_600, 24)) return `${second} ${minute} ${every(seconds / 3_600, hour, 24)} * * *`;
  return seconds === 7 * 86_400 ? `${time} * * ${WEEKDAYS[start.getUTCDay()]}` : undefined;
}

/** Returns a cron expression that runs every `step` months. In a month that lacks the start's day, it runs on the last day. */
function monthlyCron(time: string, start: Date, step: number): string {
  const day = start.getUTCDate();
  const months = Array.from(
    { length: 12 / step },
    (_, index) => (start.getUTCMonth() % step) + index * step + 1,
  );
  const on = (dayOfMonth: number | 'L', some: readonly number[]) =>
    `${time} ${dayOfMonth} ${some.length === 12 ? '*' : some.join()} *`;
  if (day === 31) return on('L', months);
  return day > 28 && months.includes(2) ? `${on(day, months)}||${on('L', [2])}` : on(day, months);
}

function divides(step: number, whole: number): boolean {
  return Number.isInteger(step) && step > 0 && whole % step === 0;
}

function every(step: number, first: number, whole: number): string {
  if (step === whole) return String(first);
  return step === 1 ? '*' : `${first % step}/${step}`;
}
