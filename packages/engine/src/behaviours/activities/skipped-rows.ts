/** Ends the inner instance of a row that an operator had skipped before its turn (spec 11 §11.8.7). */
import type { JsonText } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import {
  flowScopeOf,
  informScopeOfTermination,
  isFlowNode,
  writeTerminated,
} from '../../elements/transitions.js';
import { setLocalVariable } from '../variables/variables.js';
import { LOOP_COUNTER } from './loop-input.js';

/**
 * Terminates an activating inner instance if its row has been skipped, and returns whether it did. The row thus keeps its number,
 * and appears in the history like one that was skipped while it ran.
 */
export function terminateIfSkipped(context: ElementContext): boolean {
  if (!isFlowNode(context) || context.element.flowScope.elementType !== 'MULTI_INSTANCE_BODY') return false;
  const { processing, key, value } = context;
  const { loopCounter } = processing.state.instanceOf(key);
  if (!flowScopeOf(context).skippedItems.includes(loopCounter)) return false;
  setLocalVariable(processing, key, value, LOOP_COUNTER, String(loopCounter) as JsonText);
  processing.event('PROCESS_INSTANCE', 'ELEMENT_TERMINATING', key, value);
  writeTerminated(context);
  informScopeOfTermination(context);
  return true;
}
