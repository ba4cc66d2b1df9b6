/** How a process instance or an element instance has ended. */
import { STATE_WORDS } from './states.js';

export type Outcome = 'done' | 'cancelled' | 'unknown';

export const OUTCOME_WORDS: Readonly<Record<Outcome, string>> = {
  done: STATE_WORDS.completed,
  cancelled: STATE_WORDS.canceled,
  unknown: STATE_WORDS.unknown,
};

/** Returns how an instance has ended, or undefined while it is active or suspended. */
export function outcomeOf(instance: {
  readonly state: string;
  readonly isOutcomeUnknown: boolean;
}): Outcome | undefined {
  if (instance.isOutcomeUnknown) return 'unknown';
  if (instance.state === 'ACTIVE' || instance.state === 'SUSPENDED') return undefined;
  if (instance.state === 'COMPLETED') return 'done';
  return /^(TERMINATED|CANCELED)$/.test(instance.state) ? 'cancelled' : 'unknown';
}
