/** A repeated cancellation skips the `canceling` and `cancel` listeners that have an incident, and leaves the others running (ADR 221). */
import { NO_KEY } from '@grevy/protocol';
import { isAtItsListeners } from '../../behaviours/tokens/direct-termination.js';
import { startNextListener } from '../../behaviours/jobs/execution-listeners.js';
import { resolveElementIncident } from '../../behaviours/incidents/incidents.js';
import { cancelJobOf } from '../../behaviours/jobs/jobs.js';
import {
  cancelUserTaskWithoutListeners,
  continueChange,
} from '../../behaviours/user-tasks/user-task-lifecycle.js';
import type { ElementContext } from '../../elements/element.js';
import { endTerminatingProcess } from '../../elements/process.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import type { ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import { isBatchFull } from './forced-termination.js';

/**
 * Skips the termination listeners that are stuck at an incident, in a process instance and its called instances. Returns whether
 * there were any. If the record batch fills up, a follow-up command skips the rest.
 */
export function skipStuckListeners(processing: Processing, instance: ElementInstance): boolean {
  const { state } = processing;
  let skipped = 0;
  for (const { key, value, jobKey } of leavesOf(state, instance)) {
    if ((state.incidentOfJob(jobKey) ?? state.incidentOfElement(key)) === undefined) continue;
    const context = contextOf(processing, ELEMENTS, key, value);
    if (!isAtItsListeners(context) || state.isBanned(value.processInstanceKey)) continue;
    skipListener(context, state.jobs.has(jobKey));
    if (!isBatchFull(processing, ++skipped)) continue;
    processing.followUpInNextBatch('PROCESS_INSTANCE_BATCH', 'TERMINATE', processing.newKey(), {
      processInstanceKey: instance.key,
      batchElementInstanceKey: instance.key,
      index: NO_KEY,
      isForced: false,
      skipsStuckListeners: true,
    });
    break;
  }
  return skipped > 0;
}

/**
 * Skips the listener that blocks an element's termination. If that listener never got a job, all later listeners are skipped too.
 * The engine picks the next listener by counting the listener jobs so far, so it would otherwise pick the same listener again.
 */
function skipListener(context: ElementContext, hasJob: boolean): void {
  const { processing, key, value } = context;
  cancelJobOf(context);
  resolveElementIncident(processing, key);
  if (value.bpmnElementType === 'PROCESS') {
    if (!hasJob || !startNextListener(context, 'cancel')) endTerminatingProcess(context);
  } else if (hasJob) {
    continueChange(context);
  } else {
    cancelUserTaskWithoutListeners(context);
    processing.followUp('PROCESS_INSTANCE', 'CONTINUE_TERMINATING_ELEMENT', key, value);
  }
}

/** Yields the elements that have neither a child nor a called instance. Only such elements can wait for termination listeners. */
function* leavesOf(state: EngineState, root: ElementInstance): Generator<ElementInstance, void, undefined> {
  const path: Iterator<ElementInstance, unknown>[] = [[root].values()];
  for (let siblings = path.at(-1); siblings !== undefined; siblings = path.at(-1)) {
    const next = siblings.next();
    if (next.done === true) {
      path.pop();
      continue;
    }
    const called = state.elementInstances.get(next.value.calledChildInstanceKey);
    if (called !== undefined) path.push([called].values());
    else if (next.value.childCount > 0) path.push(state.childrenOf(next.value.key));
    else yield next.value;
  }
}
