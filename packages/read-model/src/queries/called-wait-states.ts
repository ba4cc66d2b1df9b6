/** Describes what the instance called by a call activity waits for, following nested call activities. */
import type { CalledWait, WaitState } from '@grevy/api';
import { MAX_EXPLAINED_CALLS } from '../limits.js';

/** The wait states of an instance, the most important first. Empty if the caller may not read the instance. */
type WaitStatesOf = (processInstanceKey: string) => readonly WaitState[];

export function withCalledWaits(
  waitStates: readonly WaitState[],
  waitStatesOf: WaitStatesOf,
): readonly WaitState[] {
  let explained = 0;
  return waitStates.map((waitState) => {
    const { reason, missingPermission } = waitState;
    if (reason.kind !== 'CALLED_PROCESS' || reason.incident !== undefined || missingPermission !== undefined)
      return waitState;
    if (++explained > MAX_EXPLAINED_CALLS) return waitState;
    const waitsFor = innermostWait(reason.calledProcessInstanceKey, waitStatesOf);
    return waitsFor === undefined ? waitState : { ...waitState, reason: { ...reason, waitsFor } };
  });
}

function innermostWait(called: string, waitStatesOf: WaitStatesOf): CalledWait | undefined {
  let found: CalledWait | undefined;
  for (let processInstanceKey = called, depth = 0; depth < MAX_EXPLAINED_CALLS; depth++) {
    const [place] = waitStatesOf(processInstanceKey);
    if (place === undefined) break;
    found = { processInstanceKey, place };
    if (place.reason.kind !== 'CALLED_PROCESS') break;
    processInstanceKey = place.reason.calledProcessInstanceKey;
  }
  return found;
}

/**
 * If a wait state shows the incident or wait state of a called instance, returns the key of that instance. The caller needs it to
 * hide that instance's masked values too.
 */
export function shownInstanceOf(waitState: WaitState | null): string | undefined {
  const reason = waitState?.reason;
  return reason?.kind === 'CALLED_PROCESS'
    ? (reason.incident ?? reason.waitsFor)?.processInstanceKey
    : undefined;
}
