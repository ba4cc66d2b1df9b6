/** Ends a process instance without waiting for `canceling` and `cancel` listeners (spec 31 §5.1, ADR 221). */
import { NO_KEY } from '@grevy/protocol';
import { terminateContents } from '../../behaviours/tokens/direct-termination.js';
import { endTerminatingProcess } from '../../elements/process.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { MAX_CHILDREN_PER_BATCH_COMMAND } from '../../limits.js';
import type { ElementInstance } from '../../state/element-instance.js';

/**
 * Terminates a process instance without running listeners. If its elements do not fit into one batch, a PROCESS_INSTANCE_BATCH
 * command continues the work.
 */
export function forceTermination(processing: Processing, { key, value }: ElementInstance): void {
  const process = contextOf(processing, ELEMENTS, key, value);
  let terminated = 0;
  const pausesAfterElement = () => isBatchFull(processing, ++terminated);
  if (terminateContents(process, { callsListeners: false, pausesAfterElement })) {
    endTerminatingProcess(process);
  } else {
    processing.followUpInNextBatch('PROCESS_INSTANCE_BATCH', 'TERMINATE', processing.newKey(), {
      processInstanceKey: key,
      batchElementInstanceKey: key,
      index: NO_KEY,
      isForced: true,
      skipsStuckListeners: false,
    });
  }
}

/**
 * Whether the termination must pause. Half of the batch is kept free, because the size of the next element's records is not
 * known.
 */
export function isBatchFull({ batch, environment }: Processing, elementCount: number): boolean {
  return (
    elementCount >= MAX_CHILDREN_PER_BATCH_COMMAND ||
    !batch.hasCapacityFor(environment.limits.maxBatchBytes / 2)
  );
}
