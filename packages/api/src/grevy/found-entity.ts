/** The result of looking up the entity that has a given key. */
import type { ResourceKind } from '../resources/resources.js';
import { object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

export const foundEntity = object({
  kind: typedAs<ResourceKind>(text),
  key,
  processInstanceKey: nullable(key),
});

export type FoundEntity = Result<typeof foundEntity>;
