/** How deep a process instance lies in a chain of calls (spec 30 §7.4). */
import type { Key, ValueOf } from '@grevy/protocol';
import { MIN_REMEMBERED_CALL_DEPTH } from '../limits.js';
import type { EngineState } from './engine-state.js';

/**
 * Caches call depths, so that a deep recursion need not walk up to the root instance for each call. The cache is keyed by the
 * instance's value object. Its numeric key would be unsafe, because after a rollback that key is given to another instance.
 */
const knownDepths = new WeakMap<ValueOf<'PROCESS_INSTANCE'>, number>();

/** Returns the call depth of a process instance, which is 1 for a root instance. */
export function callDepthOf({ elementInstances }: EngineState, processInstanceKey: Key): number {
  const instance = elementInstances.get(processInstanceKey)?.value;
  let depth = 0;
  for (
    let level = instance;
    level !== undefined;
    level = elementInstances.get(level.parentProcessInstanceKey)?.value
  ) {
    const known = knownDepths.get(level);
    depth += known ?? 1;
    if (known !== undefined) break;
  }
  if (instance !== undefined && depth >= MIN_REMEMBERED_CALL_DEPTH) knownDepths.set(instance, depth);
  return depth;
}
