/** Activated jobs whose deadline has passed, and failed jobs that have waited out their backoff (spec 13 §7). */
import { isKey } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { takeDue, type DueCommands } from './due-command.js';

/** Finds the jobs whose deadlines lie strictly before `now`, earliest first. */
export const dueJobTimeouts = dueJobs('jobDeadlines', 'TIME_OUT');

/**
 * Finds the failed jobs whose backoff ended before `now`. A backoff that ends exactly at `now` is left for later, because the
 * engine would still reject its RECUR_AFTER_BACKOFF command (spec 13 §3.6).
 */
export const dueJobBackoffs = dueJobs('jobBackoffs', 'RECUR_AFTER_BACKOFF');

function dueJobs(index: 'jobDeadlines' | 'jobBackoffs', intent: 'TIME_OUT' | 'RECUR_AFTER_BACKOFF') {
  return (
    state: EngineState,
    now: number,
    limit: number,
    isScheduled: (key: number) => boolean,
  ): DueCommands =>
    takeDue(state[index].dueKeys(now - 1), limit, isScheduled, (key) => {
      const job = isKey(key) ? state.jobs.get(key) : undefined;
      return job && isKey(key) ? { valueType: 'JOB', intent, key, value: job.value } : undefined;
    });
}
