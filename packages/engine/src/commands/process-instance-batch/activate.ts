/**
 * PROCESS_INSTANCE_BATCH ACTIVATE: activates the inner instances of a parallel multi-instance body, in portions that fit into a
 * batch and do not starve other instances (spec 11 §11.8.1). If the body has ended, the command is ignored, not rejected (spec 10
 * §3.5.1).
 */
import { VALUE_TYPES } from '@grevy/protocol';
import { deferIfStopped } from '../../behaviours/incidents/endless-loops.js';
import { valueFor } from '../../elements/transitions.js';
import { invariant } from '../../failure.js';
import { BATCH_RESERVE_BYTES, MAX_CHILDREN_PER_BATCH_COMMAND } from '../../limits.js';
import type { CommandHandler } from '../handler.js';
import { activationViolation } from '../process-instance/element-guard.js';

export const activateBatch: CommandHandler<'PROCESS_INSTANCE_BATCH'> = {
  process(processing, command) {
    const { value } = command;
    const { state, batch } = processing;
    const body = state.elementInstances.get(value.batchElementInstanceKey);
    if (body === undefined) return;
    const element = state.modelElement(body.value);
    invariant(
      element.elementType === 'MULTI_INSTANCE_BODY',
      `Expected '${element.id}' to be a multi-instance body`,
    );
    const inner = valueFor(body.value, element.innerActivity, body.key);
    if (activationViolation(state, inner) !== undefined || deferIfStopped(processing, command, inner)) return;
    const bytesPerCommand =
      VALUE_TYPES.PROCESS_INSTANCE_BATCH.value.measureSize(value) +
      VALUE_TYPES.PROCESS_INSTANCE.value.measureSize(inner) +
      BATCH_RESERVE_BYTES;
    const firstOfRest = value.index - MAX_CHILDREN_PER_BATCH_COMMAND;
    for (let remaining = value.index; remaining > 0; remaining -= 1) {
      // An empty batch always accepts at least one inner instance. Deferring it would not help, because the next batch has no
      // more capacity.
      const isFull = batch.records.length > 0 && !batch.hasCapacityFor(bytesPerCommand);
      if (remaining === firstOfRest || isFull) {
        const rest = { ...value, index: remaining };
        processing.followUpInNextBatch('PROCESS_INSTANCE_BATCH', 'ACTIVATE', processing.newKey(), rest);
        return;
      }
      processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', processing.newKey(), inner);
    }
  },
};
