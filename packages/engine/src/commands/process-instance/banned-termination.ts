/**
 * Terminates a banned process instance by writing events directly, because the engine drops the commands of a banned instance's
 * elements (ADR 271). The listeners of the banned instance are skipped, but those of the instances that it has called still run.
 */
import { terminateContents } from '../../behaviours/tokens/direct-termination.js';
import { endTerminatingProcess } from '../../elements/process.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf, requestTermination } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { type ElementInstance, isTerminating } from '../../state/element-instance.js';
import { elementsWithin } from '../../state/suspended-elements.js';
import { isBatchFull } from './forced-termination.js';

export function terminateBanned(processing: Processing, { key, value }: ElementInstance): void {
  const { records } = processing.batch;
  const before = records.length;
  const process = contextOf(processing, ELEMENTS, key, value);
  // The termination pauses when the batch is full. That is measured in written records, and not in visited elements. An element
  // that waits for a listener writes no record. If such elements counted, they could fill every batch, and the termination would
  // never advance.
  const isFull = () => records.length > before && isBatchFull(processing, records.length - before);
  if (terminateContents(process, { callsListeners: true, pausesAfterElement: isFull }))
    endTerminatingProcess(process);
  else if (isFull()) processing.followUpInNextBatch('PROCESS_INSTANCE', 'TERMINATE_ELEMENT', key, value);
  else if (records.length === before)
    processing.reject(
      'INVALID_STATE',
      'Expected the called process instances to have ended, but they wait for listeners.',
    );
}

/**
 * When an instance is canceled again, this repeats the termination of the banned instances that it has called. A ban may have
 * interrupted their termination, and nothing else would resume it.
 */
export function continueBannedTerminations(processing: Processing, root: ElementInstance): void {
  const { state } = processing;
  if (state.bannedInstances.size === 0) return;
  const callers = [root];
  for (const caller of callers) {
    for (const element of elementsWithin(state, caller.key)) {
      const called = state.elementInstances.get(element.calledChildInstanceKey);
      if (called === undefined) continue;
      if (!state.isBanned(called.key)) callers.push(called);
      else if (isTerminating(element)) requestTermination(processing, called);
    }
  }
}
