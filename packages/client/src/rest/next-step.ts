/** The request and the response of `client.waitForNextStep`. */
import type { Int64Input } from '@grevy/protocol/gateway-messages/client';
import type { JsonObject } from '../json-mapper.js';
import type { UserTask } from './user-task-messages.js';

export interface WaitForNextStepRequest {
  readonly processInstanceKey: Int64Input;
  /** The wait also ends when one of these elements has been reached, even if the instance has left it since. */
  readonly elementIds?: readonly string[];
  /**
   * Whether to ignore the tasks and incidents of elements that are not in `elementIds`. A listed user task then counts only while
   * it can be completed.
   */
  readonly onlyNamed?: boolean;
  /**
   * The key of the previous task or element instance. The wait ignores that task and all elements that were reached up to then.
   */
  readonly afterKey?: string | undefined;
  /** The names of the variables to return. By default no variables are returned. */
  readonly fetchVariables?: readonly string[];
  /** How long to wait in all, in ms; the client's request timeout by default. With 0 the call does not wait. */
  readonly requestTimeout?: number;
}

export interface StepElement {
  readonly elementId: string;
  readonly elementInstanceKey: string;
  readonly processInstanceKey: string;
}

export interface WaitForNextStepResponse {
  /**
   * The first of these statuses that applies. `ENDED` means that the instance has ended, but the history of its end is missing.
   */
  readonly status: 'COMPLETED' | 'TERMINATED' | 'ENDED' | 'USER_TASK' | 'INCIDENT' | 'ELEMENT' | 'TIMEOUT';
  readonly userTasks: readonly UserTask[];
  readonly incidents: readonly (StepElement & {
    readonly incidentKey: string;
    readonly errorType: string;
    readonly errorMessage: string;
  })[];
  readonly elements: readonly StepElement[];
  /**
   * What the instance waits for, if the status is `TIMEOUT`. From a server, each `reason` has a `kind` and details. From the test
   * engine, it has a `description`.
   */
  readonly waitingFor: readonly { readonly elementId: string; readonly reason: JsonObject }[];
  /** Whether the server's limit has cut off one of the lists. */
  readonly hasMoreItems: boolean;
  /**
   * The variables of the process instance, merged with those of the first user task in the response. Without a task, the first
   * incident or element counts: if it is in a called instance, the variables of that instance are merged in.
   */
  readonly variables: JsonObject;
}
