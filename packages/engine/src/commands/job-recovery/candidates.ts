/**
 * Enumerates the jobs that a recovery examines. The order is independent of job state, so a job that fails or is activated again
 * between two steps is not visited twice.
 */
import { isKey, type JobRecoveryValue, type Key, NO_KEY } from '@grevy/protocol';
import type { EngineState } from '../../state/engine-state.js';

interface Candidate {
  /** The key of the job, or NO_KEY for an element instance without a job. */
  readonly jobKey: Key;
  /** The cursor that resumes the iteration at this candidate. It is valid only until the next candidate is read. */
  readonly cursor: readonly Key[];
}

/**
 * Yields the jobs that a job recovery (ending backoffs, or releasing activated jobs) has to examine, starting at its cursor.
 * @param endKey the key of the recovery. Newer jobs are left out, so that a recovery also ends on a busy partition.
 */
export function* candidatesOf(
  state: EngineState,
  recovery: JobRecoveryValue,
  endKey: Key,
): Generator<Candidate> {
  const { jobKey, processInstanceKey, cursor, isRelease } = recovery;
  if ((isRelease ? state.jobDeadlines : state.jobBackoffs).earliest === undefined) return;
  if (jobKey !== NO_KEY) yield { jobKey, cursor };
  else if (processInstanceKey === NO_KEY) yield* inPartition(state, cursor[0] ?? NO_KEY, endKey);
  else yield* inInstance(state, cursor.length > 0 ? [...cursor] : [processInstanceKey], endKey);
}

function* inPartition(state: EngineState, fromKey: Key, endKey: Key): Generator<Candidate> {
  for (const jobKey of state.jobs.keysAfter(fromKey - 1)) {
    if (jobKey > endKey) return;
    if (isKey(jobKey)) yield { jobKey, cursor: [jobKey] };
  }
}

/**
 * Walks a process instance's element instances depth-first, resuming at `path`, the keys from the root to the next element. That
 * works even if elements on the path have ended since it was saved.
 */
function* inInstance(state: EngineState, path: Key[], endKey: Key): Generator<Candidate> {
  let afterKey = NO_KEY;
  for (let scopeKey = path.at(-1); scopeKey !== undefined; scopeKey = path.at(-1)) {
    if (afterKey === NO_KEY)
      yield { jobKey: state.elementInstances.get(scopeKey)?.jobKey ?? NO_KEY, cursor: path };
    const childKey = nextChild(state, scopeKey, afterKey);
    const hasChild = childKey > afterKey && childKey < endKey;
    if (hasChild) path.push(childKey);
    else path.pop();
    afterKey = hasChild ? NO_KEY : scopeKey;
  }
}

/** Returns the key of the next child or called instance. A result of at most `afterKey` means that there is none. */
function nextChild(state: EngineState, scopeKey: Key, afterKey: Key): Key {
  for (const { key } of state.childrenOf(scopeKey, afterKey)) if (key > afterKey) return key;
  return state.elementInstances.get(scopeKey)?.calledChildInstanceKey ?? NO_KEY;
}
