/**
 * The types that describe a canceled process instance and its canceled elements. A restart of the instance is planned from this
 * data.
 */
import type { CanceledElement, RestartSource, SinceCancellation } from '@grevy/api';
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import type { Findings } from './findings.js';
import type { SourceRuns } from './scope-tokens.js';

export interface RestartFacts {
  readonly source: RestartSource;
  /**
   * The process version of the canceled instance. `linkedKeys` lists the key of that instance, and the keys of the instances that
   * are linked to it by restarts.
   */
  readonly version: number;
  readonly linkedKeys: readonly string[];
  /** The relevant changes since the instance was canceled, such as a newer process version. */
  readonly since: readonly SinceCancellation[];
  readonly rerunElementIds: readonly string[];
  readonly acceptLostCompensation: boolean;
}

export interface Cancellation extends RestartFacts {
  readonly process: ExecutableProcess;
  readonly findings: Findings;
}

/** One canceled element with all that is known about it. */
export interface Step extends Cancellation {
  readonly canceled: CanceledElement;
  readonly element: ExecutableProcess | FlowNode;
  readonly children: readonly CanceledElement[];
  /** Whether the element's scope has another active instance of the same element. */
  readonly hasSibling: boolean;
  readonly runs: SourceRuns;
}
