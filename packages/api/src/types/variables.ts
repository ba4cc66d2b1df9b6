/** The schemas of the published API for variables. */
import { namedObject } from '../schema/composites.js';
import { document, flag, int64 } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

export const setVariableRequest = namedObject('SetVariableRequest', {
  variables: document,
  local: optional(flag, false),
  operationReference: optional(int64),
});
