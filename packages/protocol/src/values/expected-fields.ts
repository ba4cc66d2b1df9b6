/** The condition with which a command changes an entity only as its sender has read it. */
import type { Words } from '../schema/description.js';
import { STORED_ONLY_SINCE_2_0 } from '../schema/since.js';

/**
 * Describes the field that has a JSON object with fields of the entity, as the sender has read them. It is empty in a command
 * without a condition, and in every event.
 */
export const expectedFields = (field: Words) => field.string('', STORED_ONLY_SINCE_2_0);
