/** Predicts from hourly samples when a disk is full. Only lasting growth counts, and only until retention ends it. */

/** Returns the bytes at a given hour since the epoch, or undefined before the first sample. */
export type Series = (hour: number) => number | undefined;

/** Data under retention. It stops growing once its oldest part expires, because as much is then removed as added. */
export interface RetainedData {
  readonly bytes: Series;
  readonly retentionHours: number;
}

/** The trends that are examined. The longer a growth has lasted, the further it is projected. */
const TRENDS = [
  { periodHours: 24, periods: 7, horizonHours: 7 * 24 },
  { periodHours: 6, periods: 3, horizonHours: 3 * 24 },
  { periodHours: 1, periods: 3, horizonHours: 6 },
] as const;

/**
 * The number of periods in which the data must have grown for the growth to count as lasting. It is three, because a short
 * one-time bulk load can fall into at most two periods.
 */
const LASTING_PERIODS = 3;

/** Returns the hours until the disk is full, or undefined if the free space outlasts the forecast horizon of every trend. */
export function hoursUntilFull(
  spare: Series,
  retained: readonly RetainedData[],
  now: number,
): number | undefined {
  const spareBytes = spare(now) ?? Infinity;
  const forecasts = TRENDS.flatMap(({ periodHours, periods, horizonHours }) => {
    const growths = (bytes: Series) => growthsOf(bytes, now, periodHours, periods);
    let otherRate = lastingRate(growths(spare).map((rate) => -rate));
    if (otherRate * horizonHours <= spareBytes) return [];
    const parts = retained.map((data) => {
      const rate = Math.min(otherRate, lastingRate(growths(data.bytes)));
      otherRate -= rate;
      return futureGrowth(data, rate, now, periodHours);
    });
    for (let hours = 1; hours <= horizonHours; hours++) {
      const grown = parts.reduce((sum, growthIn) => sum + growthIn(hours), otherRate * hours);
      if (grown > spareBytes) return hours;
    }
    return [];
  });
  return forecasts.length === 0 ? undefined : Math.min(...forecasts);
}

/**
 * Returns the growth in bytes per hour for each of the last `periods` periods before the hour `end`, the latest first. Periods
 * without samples are left out.
 */
function growthsOf(bytes: Series, end: number, periodHours: number, periods: number): readonly number[] {
  return Array.from({ length: periods }, (_, index) => end - index * periodHours).flatMap((hour) => {
    const [before, after] = [bytes(hour - periodHours), bytes(hour)];
    return before === undefined || after === undefined ? [] : (after - before) / periodHours;
  });
}

/**
 * Returns the highest growth rate that at least `LASTING_PERIODS` periods have reached. It is capped at the mean of all periods,
 * so that quiet weekends and freed space lower the forecast.
 */
function lastingRate(growths: readonly number[]): number {
  const repeated = growths.toSorted((one, other) => other - one)[LASTING_PERIODS - 1] ?? 0;
  if (repeated <= 0) return 0;
  return Math.max(0, Math.min(repeated, growths.reduce((sum, rate) => sum + rate) / growths.length));
}

/** Returns a function that predicts the bytes that will be added within a number of hours. */
function futureGrowth(
  { bytes, retentionHours }: RetainedData,
  rate: number,
  now: number,
  periodHours: number,
): (hours: number) => number {
  if (rate === 0) return () => 0;
  const spanHours = LASTING_PERIODS * periodHours;
  let began = now - spanHours;
  for (
    let start = began;
    start >= now - 2 * retentionHours && bytes(start) !== undefined;
    start -= periodHours
  )
    if (lastingRate(growthsOf(bytes, start + spanHours, periodHours, LASTING_PERIODS)) >= rate / 2)
      began = start;
  const hoursToLevel = began + retentionHours - now;
  if (hoursToLevel > -2 * periodHours) return (hours) => rate * Math.max(0, Math.min(hours, hoursToLevel));
  // The growth began more than a retention period ago, so retention should by now remove data as fast as it is added. Any further
  // growth has another cause, such as instances that never end. It is therefore assumed to continue for ever at its latest rate.
  const [latestRate = 0] = growthsOf(bytes, now, periodHours, 1);
  return (hours) => hours * Math.max(0, Math.min(rate, latestRate));
}
