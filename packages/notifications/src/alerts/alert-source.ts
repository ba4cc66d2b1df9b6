/** The interface through which the alert exporter reads the current alert conditions of the whole cluster. */
import type { ProblemReason } from '@grevy/protocol';
import type { AlertKind } from '../settings.js';

/** The subject of an alert. It is stored, so it must not contain error messages or other values of instances. */
export interface AlertSubject {
  readonly processDefinitionId: string;
  readonly processName: string | null;
  readonly elementId?: string;
  readonly elementName?: string | null;
  readonly errorType?: string;
  readonly jobType?: string;
  /** The permission that the workers of the job type lack on the process. */
  readonly missingPermission?: string | null;
  /** The deadline as it is written in the model. */
  readonly deadline?: string;
  /** The cause of a backlog or of a problem of the server. */
  readonly reason?: ProblemReason;
  /** The number of causes, if the alert stands for many causes at one element. */
  readonly causes?: number;
}

/** A problem from the server's list of problems, in the form in which alerts store it. */
export interface Condition {
  /** Identifies the condition within its kind. It may be a hash of a masked value, so it is never sent. */
  readonly key: string;
  readonly tenantId: string;
  readonly subject: AlertSubject;
  /** The number of affected incidents, jobs or instances. */
  readonly count: number;
  /** The creation time of the oldest affected incident, job or instance. */
  readonly oldestMs: number;
  /** The monitor's search that lists the affected instances of the process. */
  readonly search: string;
  /** A sample incident, whose error message represents the whole condition. */
  readonly incident?: { readonly key: string; readonly causeId: string | null };
  /** The key of a sample failing job, whose error message represents the whole condition. */
  readonly jobKey?: string;
  /** The key of one of the unreachable user tasks. */
  readonly userTaskKey?: string;
  /** What is wrong with a connector or the server. It has no values of instances, and can be sent without the read model. */
  readonly message?: string;
  /**
   * True if a restart or routine maintenance can cause this condition. The alert is then sent only after a delay, the same delay
   * as for jobs that have no worker.
   */
  readonly mayBeTransient?: boolean;
  /** True if it is unknown whether the condition is met. It then neither fires nor clears an alert. */
  readonly isUncertain?: boolean;
}

export interface ConditionReading {
  readonly kind: AlertKind;
  readonly conditions: readonly Condition[];
  /** The reason why the list of conditions may be incomplete, or undefined if it is complete. */
  readonly unchecked?: string | undefined;
}

export interface ErrorMessage {
  readonly text: string;
  /** Whether the value of a masked variable was removed from the message. */
  readonly isMasked: boolean;
}

export interface AlertSource {
  /** Returns the current conditions, with one reading for each requested kind. */
  conditions(kinds: readonly AlertKind[]): Promise<readonly ConditionReading[]>;
  /** Returns the condition's error message, or undefined if it has none or its incident or job has been deleted. */
  errorMessage(condition: Condition): Promise<ErrorMessage | undefined>;
}
