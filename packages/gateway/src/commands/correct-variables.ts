/** Sets variables so that the step with an incident reads them when it is retried. */
import { NO_KEY, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { parseVariables } from '../variables.js';

export interface CorrectVariables extends Referenced {
  readonly incidentKey: GivenKey;
  /** For the incident's process instance. */
  readonly variables: string;
  readonly localVariables: readonly { readonly scopeKey: GivenKey; readonly variables: string }[];
}

export const correctVariables: UnaryCommand<CorrectVariables> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { commands }) => {
    const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
      scopeKey: NO_KEY,
      variables: parseVariables(request.variables),
      localVariables: request.localVariables.map(({ scopeKey, variables }) => {
        if (typeof scopeKey !== 'number') throw invalidArgument(`No scope has the key '${scopeKey}'`);
        return { scopeKey, variables: parseVariables(variables) };
      }),
    });
    return commands.sendByKey(
      {
        valueType: 'VARIABLE_DOCUMENT',
        intent: 'CORRECT',
        keyOfRecord: 'entity',
        operationReference: request.operationReference,
        valueFor: () => value,
        unknownKey: (key) => ({
          rejectionType: 'NOT_FOUND',
          reason: `Expected to correct variables for incident with key '${key}', but no such incident was found`,
        }),
      },
      request.incidentKey,
      caller,
    );
  },
};
