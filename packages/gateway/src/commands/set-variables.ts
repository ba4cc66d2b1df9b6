/** Sets variables in the scope of an element instance, or propagates them to its parent scopes. */
import { type Key, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';
import { hasMaskedValues, masksForEngine, parseVariables } from '../variables.js';

export interface SetVariables extends Referenced {
  readonly elementInstanceKey: GivenKey;
  readonly variables: string;
  readonly local: boolean;
}

export const setVariables: UnaryCommand<SetVariables, { readonly key: Key }> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { commands, settings }) => {
    const variables = parseVariables(request.variables);
    const keepsMaskedValues = hasMaskedValues(variables, caller.access, settings);
    const updateSemantics = request.local ? 'LOCAL' : 'PROPAGATE';
    return commands.sendByKey(
      {
        valueType: 'VARIABLE_DOCUMENT',
        intent: 'UPDATE',
        keyOfRecord: 'none',
        operationReference: request.operationReference,
        valueFor: (scopeKey) =>
          VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
            scopeKey,
            updateSemantics,
            variables,
            keepsMaskedValues,
            maskedVariables: masksForEngine([variables], caller.access, settings),
          }),
        unknownKey: (elementInstanceKey) =>
          `Expected to update variables for element with key '${elementInstanceKey}', but no such element was found`,
      },
      request.elementInstanceKey,
      caller,
    );
  },
};
