/** An active element instance with its search results, from which its state is derived. */
import type { ElementWaitState, Incident, Job, MessageSubscription, UserTask } from '@grevy/api';
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import { type Key, keyToText, type ValueOf } from '@grevy/protocol';
import type { DeployedResources } from '../deployed-resources.js';
import type { FindingKind } from '../findings.js';
import type { RunningElement } from '../running-instances.js';
import type { DueDates } from './due-dates.js';
import type { InstanceHistory } from './instance-rows.js';

export interface SearchedElement {
  readonly running: RunningElement;
  /** The key as the source writes it. */
  readonly keyText: string;
  readonly startedMs: number;
  readonly value: ValueOf<'PROCESS_INSTANCE'>;
  readonly element: ExecutableProcess | FlowNode;
  /** The enclosing scope, or undefined for the process instance. */
  scope?: SearchedElement;
  readonly children: SearchedElement[];
  /** The element's jobs. Like `subscriptions`, this list includes those that have ended. */
  readonly jobs: readonly Job[];
  readonly subscriptions: readonly MessageSubscription[];
  readonly userTasks: readonly UserTask[];
  readonly incidents: readonly Incident[];
  readonly waitStates: readonly ElementWaitState[];
}

/** The context that all derivations for one process instance share. */
export interface Derivation {
  readonly model: ExecutableProcess;
  readonly resources: DeployedResources;
  readonly history: InstanceHistory;
  readonly dueDates: DueDates;
  /** Generates a key on the partition of the given key, for timers and subscriptions, whose keys no search shows. */
  newKey(partitionOf: Key): Key;
  report(kind: FindingKind, reason: string): void;
}

export function nameOf({ value, running }: SearchedElement): string {
  return `'${value.elementId}' (${keyToText(running.key)})`;
}

export function isOpen({ state }: Job): boolean {
  return state !== 'COMPLETED' && state !== 'CANCELED';
}
