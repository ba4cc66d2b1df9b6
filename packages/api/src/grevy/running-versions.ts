/** What `grevy deploy --dry-run` reads: the versions that have instances, their models, and the states of the instances. */
import { MAX_STATE_PATHS } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

export const runningVersion = object({
  processDefinitionKey: key,
  processDefinitionId: text,
  version: integer,
  latestProcessDefinitionKey: key,
  /** The IDs of the processes that were deployed together with some version of this one. */
  deployedWith: listOf(text),
  instances: integer,
});

/** A version of a process, form or decision. */
export const boundModel = object({
  key,
  kind: choice('process', 'form', 'decision'),
  id: text,
  base64: text,
  /** For each element that refers to another process, form or decision, the key of the version that it would use now. */
  links: listOf(object({ elementId: text, key })),
});

export const instanceStatesRequest = object({
  /** The variables and fields to describe, such as `["order", "total"]`. */
  paths: optional(listOf(listOf(text), MAX_STATE_PATHS), []),
  processInstanceKeys: optional(listOf(key)),
});

/** A definition that a running instance currently uses: the form of an open task, or the process version of a called instance. */
const openLink = object({
  /** The called process that has the element; null for an element of the instance itself. */
  calledProcessId: nullable(text),
  elementId: text,
  kind: choice('process', 'form'),
  key,
});

/**
 * Running instances that are in the same state. Several groups may show the same state, for example one from each partition of a
 * cluster, so a caller adds up their counts.
 */
export const instanceGroup = object({
  count: integer,
  /** The key of one example instance of the group. */
  processInstanceKey: key,
  tokens: listOf(
    object({
      elementId: text,
      isMultiInstanceBody: flag,
      isRepeated: flag,
      locals: listOf(object({ name: text, elementId: text })),
    }),
  ),
  jobs: listOf(object({ type: text, elementId: text })),
  /** The forms of open tasks and the versions of running called instances. */
  openLinks: listOf(openLink),
  /**
   * The type of the value at each requested variable path that exists in the process scope. A masked value has the type
   * `unknown`.
   */
  values: listOf(
    object({
      path: listOf(text),
      type: choice('string', 'number', 'boolean', 'null', 'object', 'list', 'unknown'),
    }),
  ),
});

export type RunningVersion = Result<typeof runningVersion>;
export type OpenLink = Result<typeof openLink>;
export type BoundModel = Result<typeof boundModel>;
export type InstanceGroup = Result<typeof instanceGroup>;
