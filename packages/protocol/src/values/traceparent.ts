/** The field that links a process instance's trace to the request that has started it or sent it a message (ADR 210). */
import type { Words } from '../schema/description.js';
import { STORED_ONLY_SINCE_2_1 } from '../schema/since.js';

/** The W3C header `traceparent` of the request. It is empty if the request had none, or if no exporter sends traces. */
export const traceparentField = (field: Words) => field.string('', STORED_ONLY_SINCE_2_1);
