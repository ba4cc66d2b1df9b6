/** Finds the next due date among timers, job deadlines, retry backoffs and message expiries. */
import type { EngineState } from '@grevy/engine';

/**
 * Returns the earliest time after `nowMs` at which something becomes due, in epoch milliseconds. Job deadlines and retry backoffs
 * become due one millisecond after their date.
 */
export function nextDueDate(
  { timers, messages, jobDeadlines, jobBackoffs }: EngineState,
  nowMs: number,
): number | undefined {
  const at = [timers.dueDates.earliestAfter(nowMs), messages.deadlines.earliestAfter(nowMs)];
  const after = [jobDeadlines.earliestAfter(nowMs - 1), jobBackoffs.earliestAfter(nowMs - 1)];
  const dates = [...at, ...after.map((date) => date && date + 1)].filter((date) => date !== undefined);
  return dates.length === 0 ? undefined : Math.min(...dates);
}

/** Whether a job's deadline, or its pause before a retry, ends at exactly this moment. */
export function hasDeadlineAt({ jobDeadlines, jobBackoffs }: EngineState, nowMs: number): boolean {
  return [jobDeadlines, jobBackoffs].some((dates) => dates.earliestAfter(nowMs - 1) === nowMs);
}
