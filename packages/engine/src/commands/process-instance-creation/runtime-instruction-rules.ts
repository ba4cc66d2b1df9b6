/**
 * Validates the runtime instructions of a process start, which terminate the instance after a given element. That element must be
 * of a type that a modification could activate (spec 30 §7.3).
 */
import type { ExecutableProcess } from '@grevy/bpmn';
import type { ValueOf } from '@grevy/protocol';
import {
  ACTIVATABLE_TYPES,
  hasActivatableType,
  isBehindEventBasedGateway,
} from '../../behaviours/tokens/activatable-elements.js';

const PREFIX = 'Expected to create instance of process with runtime instructions but';

/** Returns the reason why the first invalid instruction is rejected, or undefined if all are valid. */
export function runtimeInstructionViolation(
  process: ExecutableProcess,
  instructions: ValueOf<'PROCESS_INSTANCE_CREATION'>['runtimeInstructions'],
): string | undefined {
  for (const { afterElementId: id } of instructions) {
    const element = process.elementsById.get(id);
    if (element === undefined) return `${PREFIX} no element found with id '${id}'.`;
    if (!hasActivatableType(element)) {
      return (
        `${PREFIX} the element with id '${id}' has the unsupported element type '${element.elementType}'. ` +
        `Supported element types are: [${ACTIVATABLE_TYPES}]`
      );
    }
    if (isBehindEventBasedGateway(element)) {
      return `${PREFIX} the element with id '${id}' belongs to an event-based gateway, which is not supported.`;
    }
  }
  return undefined;
}
