/** RULES (ADR 340): the settings that all nodes of an installation follow. Only partition 1 has these records. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

const rule = object((field) => ({
  /** The path of the setting. */
  name: field.string(''),
  /** The value as JSON, in the notation of the settings. It is never a secret. */
  value: field.string(''),
  /** The brokers whose settings have given the rule this value, such as `brokers 0, 1`. */
  statedBy: field.string(''),
}));

export const rules = object((field) => ({
  /** Counts the stored versions; 0 if there is none. STORE must name the version after the stored one. */
  version: field.long(0),
  /** A random ID of the version, because a restore makes the numbers repeat. */
  id: field.string(''),
  rules: field.listOf(rule),
  /** The names of the rules that differ from the version before. */
  changed: field.identifiers(),
  /** The ID of the last restore before this version; empty if there was none. */
  restoreId: field.string(''),
}));
export type RulesValue = Infer<typeof rules>;

export const rulesIntents = {
  STORE: command(0),
  STORED: event(1),
  /** Asks for the stored rules. The partition's leader responds from its state, and writes nothing to the log. */
  QUERY: command(2),
  QUERIED: event(3),
} as const;
