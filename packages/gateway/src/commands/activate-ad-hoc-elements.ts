/** Activates elements in an ad-hoc sub-process (spec 30 §4.7). */
import { type Access, type AdHocActivation, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import type { GatewaySettings } from '../settings.js';
import { parseNewVariables } from '../variables.js';

export interface GivenActivation {
  readonly elementId: string;
  readonly variables?: string | undefined;
}

export interface ActivateAdHocElements {
  readonly adHocSubProcessInstanceKey: GivenKey;
  readonly elements: readonly GivenActivation[];
  readonly cancelRemainingInstances: boolean;
}

export const activateAdHocElements: UnaryCommand<ActivateAdHocElements> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { commands, settings }) => {
    const activateElements = request.elements.map((each) => parseActivation(each, caller.access, settings));
    const { cancelRemainingInstances } = request;
    return commands.sendByKey(
      {
        valueType: 'AD_HOC_SUB_PROCESS_INSTRUCTION',
        intent: 'ACTIVATE',
        valueFor: (adHocSubProcessInstanceKey) =>
          VALUE_TYPES.AD_HOC_SUB_PROCESS_INSTRUCTION.value.create({
            adHocSubProcessInstanceKey,
            activateElements,
            cancelRemainingInstances,
          }),
        unknownKey: (key) =>
          `Expected to activate activities for ad-hoc sub-process but no ad-hoc sub-process instance found with key '${key}'.`,
      },
      request.adHocSubProcessInstanceKey,
      caller,
    );
  },
};

/**
 * Validates the request to activate one element, and parses its variables.
 * @throws GrpcError (INVALID_ARGUMENT) if the element id is blank, or the variables are not a JSON object
 */
export function parseActivation(
  { elementId, variables = '' }: GivenActivation,
  access: Access,
  settings: GatewaySettings,
): AdHocActivation {
  if (elementId.trim() === '') throw invalidArgument('No elementId provided for an element to activate.');
  return { elementId, variables: parseNewVariables(variables, access, settings) };
}
