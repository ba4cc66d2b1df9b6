/** The facts that the plan of a restart has about a cancellation, and about each element that the cancellation has ended. */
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
  /**
   * What has happened since the cancellation. It is undefined until all brokers are upgraded, because an older broker can neither
   * provide this information nor restore compensations.
   */
  readonly since: readonly SinceCancellation[] | undefined;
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
