/** The time of the partition, as CLOCK events have set it (ADR 154). */
import { object } from '@grevy/protocol/schema';

export const clockSetting = object((field) => ({
  key: field.key(),
  isPinned: field.boolean(),
  valueMs: field.long(),
}));
