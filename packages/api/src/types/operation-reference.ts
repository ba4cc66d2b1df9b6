/** The request body of commands whose only other parameters are in the path. */
import { object } from '../schema/composites.js';
import { int64 } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

export const operationReferenceRequest = object({ operationReference: optional(int64) });
