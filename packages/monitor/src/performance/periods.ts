/**
 * The periods that the performance page offers. Each is divided into intervals of whole hours, the last of which includes the
 * current time.
 */
const HOUR_MS = 3_600_000;
const DAY_HOURS = 24;

export const PERIODS = [
  { id: '24h', name: 'Last 24 hours', intervals: 24, intervalHours: 1, interval: 'hour' },
  { id: '7d', name: 'Last 7 days', intervals: 28, intervalHours: 6, interval: '6 hours' },
  { id: '30d', name: 'Last 30 days', intervals: 30, intervalHours: DAY_HOURS, interval: 'day' },
  { id: '90d', name: 'Last 90 days', intervals: 90, intervalHours: DAY_HOURS, interval: 'day' },
  { id: '52w', name: 'Last 52 weeks', intervals: 52, intervalHours: 7 * DAY_HOURS, interval: 'week' },
] as const;

export type Period = (typeof PERIODS)[number];

/** A time range in ISO 8601 format. It includes `from` and excludes `to`. */
export interface TimeRange {
  readonly from: string;
  readonly to: string;
}

export function periodOf(query: URLSearchParams): Period | undefined {
  return PERIODS.find(({ id }) => id === query.get('period'));
}

/**
 * Returns the intervals of a period, oldest first. They are aligned to the browser's local midnight, rounded to a whole hour of
 * UTC.
 */
export function intervalsOf({ intervals, intervalHours }: Period, now = new Date()): readonly TimeRange[] {
  const midnightHour = Math.floor(new Date(now).setHours(0, 0, 0, 0) / HOUR_MS);
  const stepHours = Math.min(intervalHours, DAY_HOURS);
  const passedSteps = Math.floor((now.getTime() / HOUR_MS - midnightHour) / stepHours);
  const endHour = midnightHour + (passedSteps + 1) * stepHours;
  const dateOf = (index: number) =>
    new Date((endHour - (intervals - index) * intervalHours) * HOUR_MS).toISOString();
  return Array.from({ length: intervals }, (_, index) => ({ from: dateOf(index), to: dateOf(index + 1) }));
}

export function rangeOf(intervals: readonly TimeRange[]): TimeRange {
  return { from: intervals[0]?.from ?? '', to: intervals.at(-1)?.to ?? '' };
}

/** Returns an interval's label on the time axis: `14:00` for an hour, and `26 Dec` for longer intervals. */
export function intervalTick({ from }: TimeRange, { intervalHours }: Period): string {
  return intervalHours === 1 ? clockOf(from) : dayOf(from, intervalHours);
}

/** Returns an interval's full name, such as `26 Dec 14:00–15:00`, `26 Dec` or `Week from 20 Dec`. */
export function intervalName({ from, to }: TimeRange, { intervalHours }: Period): string {
  const day = dayOf(from, intervalHours);
  if (intervalHours < DAY_HOURS) return `${day} ${clockOf(from)}–${clockOf(to)}`;
  return intervalHours === DAY_HOURS ? day : `Week from ${day}`;
}

function clockOf(date: string): string {
  return new Date(date).toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
}

/**
 * Formats the day on which an interval starts. It uses a time inside the interval, because daylight saving time can shift the
 * start to an hour before midnight.
 */
function dayOf(from: string, intervalHours: number): string {
  const insideMs = Date.parse(from) + (Math.min(intervalHours, DAY_HOURS) * HOUR_MS) / 2;
  return new Date(insideMs).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
}
