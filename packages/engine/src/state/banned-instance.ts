/** A process instance that an unexpected error or an operator has banned, so that it can only be terminated (spec 10 §1.5.4). */
import { object } from '@grevy/protocol/schema';

export const bannedInstance = object((field) => ({ processInstanceKey: field.key() }));
