/** The condition on the tags of a process instance. */
import type { Json } from '../query.js';
import type { Condition } from './field.js';

/**
 * Returns the SQL condition that an instance has any tags. Adding it to a query lets SQLite use the partial index of tagged
 * instances.
 * @param onlyOf an SQL condition that further limits the instances, for example to recent ones
 */
export function isTagged(onlyOf?: string): string {
  return onlyOf === undefined ? 'tags IS NOT NULL' : `tags IS NOT NULL AND ${onlyOf}`;
}

/** Returns the condition that an instance has the tag. The call of `instr` rules out most lists without parsing them. */
export function hasTag(tag: Json, onlyOf?: string): Condition {
  return {
    sql: `(${isTagged(onlyOf)} AND instr(tags, ?) > 0 AND EXISTS (SELECT 1 FROM json_each(tags) WHERE value = ?))`,
    parameters: [JSON.stringify(String(tag)), String(tag)],
  };
}
