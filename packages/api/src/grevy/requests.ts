/** What a requester sees: the processes that they may start, and the instances that they have started. */
import { object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { flag, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

/** The latest version of a process that has a none start event. */
export const startableProcess = object({
  processDefinitionKey: key,
  processDefinitionId: text,
  name: nullable(text),
  tenantId: text,
  hasStartForm: flag,
});

export type StartableProcess = Result<typeof startableProcess>;
