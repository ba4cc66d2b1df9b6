/** Creates the incident that the engine raises when it stops an endless loop (ADR 266). */
import type { ValueOf } from '@grevy/protocol';
import { Failure } from '../failure.js';
import { MAX_NAMED_LOOP_ELEMENTS } from '../limits.js';

const BEGINNING = 'Stopped a loop that ran without waiting';

/** Formats the incident message for a stopped loop. The partition and the position make the message of each stop unique. */
export function loopMessage(
  elementIds: ReadonlyMap<string, ReadonlySet<string>>,
  partitionId: number,
  position: number,
): string {
  const processes = [...elementIds].map(([processId, ids]) => {
    const names = [...ids].filter((id) => id !== processId).map((id) => `'${id}'`);
    return `${firstOf(names) || 'the start'} of process '${processId}'`;
  });
  return (
    `${BEGINNING}, through ${firstOf(processes)}. If the loop is not intended, correct its variables or cancel the root ` +
    `process instance. Resolving this incident lets the loop continue with a new budget, which the setting ` +
    `grevy.engine.maxLoopSteps raises. (Partition ${partitionId}, position ${position})`
  );
}

function firstOf(names: readonly string[]): string {
  const omitted = names.length - MAX_NAMED_LOOP_ELEMENTS;
  return names.slice(0, MAX_NAMED_LOOP_ELEMENTS).join(', ') + (omitted > 0 ? ` and ${omitted} more` : '');
}

/**
 * Creates the failure for a loop that the engine has stopped as endless. Its error type is UNKNOWN and not a new type, so that
 * clients and exporters of every version understand it.
 */
export function loopFailure(errorMessage: string): Failure {
  return new Failure('UNKNOWN', errorMessage);
}

export function isLoopIncident({
  errorType,
  errorMessage,
}: Pick<ValueOf<'INCIDENT'>, 'errorType' | 'errorMessage'>): boolean {
  return errorType === 'UNKNOWN' && errorMessage.startsWith(BEGINNING);
}
