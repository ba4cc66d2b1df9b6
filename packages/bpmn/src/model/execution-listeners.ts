/**
 * The execution listeners of an element: the jobs that run when it starts, ends or is cancelled, each list in document order
 * (spec 30 §5, spec 36 §5).
 */
import type { JobDefinition } from './job-definition.js';

export interface ExecutionListeners {
  /** The start listeners. For a multi-instance body, these are the `beforeAll` listeners of its activity. */
  readonly start: readonly JobDefinition[];
  readonly end: readonly JobDefinition[];
  /** The cancel listeners. Only a process can have them. */
  readonly cancel: readonly JobDefinition[];
}
