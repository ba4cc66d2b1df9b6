/** Formats the author of a variable change for display. */
import type { Actor, VariableChange } from '@grevy/api';

/**
 * Returns who changed a variable, such as "by the process", or "at the start" if the instance was created with the value.
 * @param startDate the start date of the process instance
 */
export function authorText({ changedBy, date }: VariableChange, startDate: string): string {
  if (changedBy === null) return '';
  return date <= startDate ? 'at the start' : `by ${actorText(changedBy)}`;
}

/** Formats an actor for display. An unauthenticated client has no name, and is shown as "a client". */
function actorText({ kind, name }: Actor): string {
  switch (kind) {
    case 'PROCESS':
      return 'the process';
    case 'MESSAGE':
      return `the message ‘${name ?? ''}’`;
    case 'SIGNAL':
      return `the signal ‘${name ?? ''}’`;
    default:
      return name ?? 'a client';
  }
}
