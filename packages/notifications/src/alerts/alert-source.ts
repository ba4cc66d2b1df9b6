/** The port through which the exporter of alerts reads the conditions that hold in the whole cluster. */
import type { ProblemReason } from '@grevy/protocol';
import type { AlertKind } from '../settings.js';

/** What an alert is about. It is stored, so it must not have error messages or other values of instances. */
export interface AlertSubject {
  readonly processDefinitionId: string;
  readonly processName: string | null;
  readonly elementId?: string;
  readonly elementName?: string | null;
  readonly errorType?: string;
  readonly jobType?: string;
  /** The permission that the workers of the job type lack on the process. */
  readonly missingPermission?: string | null;
  /** As the model has it. */
  readonly deadline?: string;
  /** The cause of a backlog or of a problem of the server. */
  readonly reason?: ProblemReason;
  /** The number of causes, if the alert stands for many causes at one element. */
  readonly causes?: number;
}

/** A problem of the server's list, in the form in which alerts store it. */
export interface Condition {
  /** Identifies the condition within its kind. It may be a hash of a masked value, so it is never sent. */
  readonly key: string;
  readonly tenantId: string;
  readonly subject: AlertSubject;
  /** Of incidents, jobs or instances. */
  readonly count: number;
  /** The creation time of the oldest of them. */
  readonly oldestMs: number;
  /** The monitor's search that lists the affected instances of the process. */
  readonly search: string;
  /** One of the incidents, whose message stands for all. */
  readonly incident?: { readonly key: string; readonly causeId: string | null };
  /** One of the failing jobs, whose message stands for all. */
  readonly jobKey?: string;
  /** One of the unreachable tasks. */
  readonly userTaskKey?: string;
  /** What is wrong with a connector or the server. It has no values of instances, and can be sent without the read model. */
  readonly message?: string;
  /** A restart or routine maintenance causes the same, so the alert waits as for a missing worker. */
  readonly mayBeTransient?: boolean;
  /** The condition may or may not hold, so it neither raises an alert nor lets one clear. */
  readonly isUncertain?: boolean;
}

export interface ConditionReading {
  readonly kind: AlertKind;
  readonly conditions: readonly Condition[];
  /** Why further conditions may hold; undefined if the list is complete. */
  readonly unchecked?: string | undefined;
}

export interface ErrorMessage {
  readonly text: string;
  /** Whether the value of a masked variable was removed from the message. */
  readonly isMasked: boolean;
}

export interface AlertSource {
  /** One reading for each of the kinds. */
  conditions(kinds: readonly AlertKind[]): Promise<readonly ConditionReading[]>;
  /** Undefined if the condition has no message, or if its incident or job has been deleted. */
  errorMessage(condition: Condition): Promise<ErrorMessage | undefined>;
}
