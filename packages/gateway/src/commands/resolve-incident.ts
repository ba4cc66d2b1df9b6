/** Resolves an incident, which retries the step that failed. */
import { perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';

export interface ResolveIncident extends Referenced {
  readonly incidentKey: GivenKey;
}

export const resolveIncident: UnaryCommand<ResolveIncident> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: ({ incidentKey, operationReference }, caller, { commands }) =>
    commands.sendByKey(
      {
        valueType: 'INCIDENT',
        intent: 'RESOLVE',
        operationReference,
        valueFor: () => VALUE_TYPES.INCIDENT.value.create({}),
        unknownKey: (key) => `Expected to resolve incident with key '${key}', but no such incident was found`,
      },
      incidentKey,
      caller,
    ),
};
