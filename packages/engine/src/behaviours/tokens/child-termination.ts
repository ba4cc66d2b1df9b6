/** Terminates the children of a scope in portions that fit into a batch and do not starve other instances (spec 10 §3.5.1). */
import { isKey, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { requestTermination } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { BATCH_RESERVE_BYTES, MAX_CHILDREN_PER_BATCH_COMMAND } from '../../limits.js';
import { canTerminate } from '../../state/element-instance.js';

/** Terminates as many children as the batch allows. A PROCESS_INSTANCE_BATCH command continues with the remaining children. */
export function terminateChildren(processing: Processing, value: ValueOf<'PROCESS_INSTANCE_BATCH'>): void {
  const { state, batch } = processing;
  const fromKey = isKey(value.index) && value.index > 0 ? value.index : undefined;
  const batchBytes = VALUE_TYPES.PROCESS_INSTANCE_BATCH.value.measureSize(value);
  let terminated = 0;
  for (const child of state.childrenOf(value.batchElementInstanceKey, fromKey)) {
    if (!canTerminate(child)) continue;
    const childBytes = VALUE_TYPES.PROCESS_INSTANCE.value.measureSize(child.value);
    // A record batch that is still empty always takes one child, however large. Postponing the child would not help, because the
    // next batch has no more capacity.
    const isFull =
      batch.records.length > 0 && !batch.hasCapacityFor(childBytes + batchBytes + BATCH_RESERVE_BYTES);
    if (isFull || terminated === MAX_CHILDREN_PER_BATCH_COMMAND) {
      const rest = { ...value, index: child.key };
      processing.followUpInNextBatch('PROCESS_INSTANCE_BATCH', 'TERMINATE', processing.newKey(), rest);
      return;
    }
    requestTermination(processing, child);
    terminated += 1;
  }
}
