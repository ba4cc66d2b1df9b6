/** LOWEST_KEY (ADR 181): a partition issues only keys above a counter from now on. The value type is Grevy's own. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const lowestKey = object((field) => ({
  /** The part of a key that does not name the partition. */
  counter: field.long(0),
}));
export type LowestKeyValue = Infer<typeof lowestKey>;

export const lowestKeyIntents = { RAISE: command(0), RAISED: event(1) } as const;
