/** Sets variables so that the steps with incidents read them when they are retried. */
import { type Key, NO_KEY, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { hasMaskedValues, parseVariables } from '../variables.js';

export interface CorrectVariables extends Referenced {
  readonly incidentKey: GivenKey;
  readonly otherIncidentKeys: readonly GivenKey[];
  /** The ID of the element or process whose `variables` are meant. If it is empty, the engine finds their scopes. */
  readonly scopeId: string;
  readonly refresh: readonly string[];
  readonly variables: string;
  readonly localVariables: readonly { readonly scopeKey: GivenKey; readonly variables: string }[];
}

export const correctVariables: UnaryCommand<CorrectVariables> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { commands, settings }) => {
    const variables = parseVariables(request.variables);
    const localVariables = request.localVariables.map((local) => ({
      scopeKey: possibleKey(local.scopeKey, 'scope'),
      variables: parseVariables(local.variables),
    }));
    const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
      scopeKey: NO_KEY,
      variables,
      localVariables,
      otherIncidentKeys: request.otherIncidentKeys.map((key) => possibleKey(key, 'incident')),
      scopeId: request.scopeId,
      refresh: request.refresh,
      keepsMaskedValues: [{ variables }, ...localVariables].some((each) =>
        hasMaskedValues(each.variables, caller.access, settings),
      ),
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

function possibleKey(key: GivenKey, entity: string): Key {
  if (typeof key !== 'number') throw invalidArgument(`No ${entity} has the key '${key}'`);
  return key;
}
