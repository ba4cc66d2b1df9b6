/**
 * HISTORY (spec 37 §8, ADR 213): the history of another installation, which is imported into the read model. The engine keeps
 * none of it. Most entries describe an entity that has ended, and their `value` is the value of that entity's last event.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY, type Key } from '../key.js';
import type { Infer, VariantOf } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1 } from '../schema/since.js';
import { decisionEvaluation } from './decision-evaluation.js';
import { decisionRequirements } from './decision-requirements.js';
import { decision } from './decision.js';
import { form } from './form.js';
import { itemOf } from './import.js';
import { incident } from './incident.js';
import { processInstance } from './process-instance.js';
import { process } from './process.js';
import { userTask } from './user-task.js';
import { variable } from './variable.js';

/** The types of history entries, with times in epoch milliseconds. Their order is stored, so only append to this table. */
export const HISTORY_ENTRIES = {
  /**
   * PROCESS, DECISION_REQUIREMENTS and FORM are definitions that were deployed in the source installation. The history shows them
   * as deleted, unless they are deployed in the target too. A definition's file is empty if the source no longer has it.
   */
  PROCESS: object((field) => ({ value: field.object(process) })),
  DECISION_REQUIREMENTS: object((field) => ({
    value: field.object(decisionRequirements),
    decisions: field.listOf(decision),
  })),
  FORM: object((field) => ({ value: field.object(form) })),
  /** An element instance or a process instance. A process instance must come before all entries that belong to it. */
  ELEMENT_INSTANCE: object((field) => ({
    key: field.key(),
    value: field.object(processInstance),
    /** The start time; 0 if the installation from which the entry is imported does not know it. */
    startedMs: field.long(0),
    endedMs: field.long(),
    isTerminated: field.boolean(false),
  })),
  SEQUENCE_FLOW: object((field) => ({
    /** The key of the process instance that took the flow. */
    key: field.key(),
    processDefinitionKey: field.key(),
    elementId: field.identifier(),
    tenantId: field.identifier(DEFAULT_TENANT_ID),
    count: field.int(1),
    /** How many other flows the instance had taken before it first took this one. */
    order: field.int(0),
  })),
  VARIABLE: object((field) => ({
    key: field.key(),
    value: field.object(variable),
    changedMs: field.long(0),
  })),
  INCIDENT: object((field) => ({
    key: field.key(),
    value: field.object(incident),
    /** `createdMs` and `resolvedMs` are 0 if the installation from which the incident is imported does not know the time. */
    createdMs: field.long(),
    resolvedMs: field.long(0, STORED_ONLY_SINCE_1_1),
  })),
  USER_TASK: object((field) => ({
    key: field.key(),
    value: field.object(userTask),
    endedMs: field.long(),
    isCanceled: field.boolean(false),
  })),
  DECISION_EVALUATION: object((field) => ({
    key: field.key(),
    value: field.object(decisionEvaluation),
    evaluatedMs: field.long(),
    isFailed: field.boolean(false),
  })),
  /** The start time of an element instance, job, user task or incident that had not ended when the history was imported. */
  START: object((field) => ({
    key: field.key(NO_KEY, STORED_ONLY_SINCE_1_1),
    processInstanceKey: field.key(NO_KEY, STORED_ONLY_SINCE_1_1),
    tenantId: field.identifier(DEFAULT_TENANT_ID, STORED_ONLY_SINCE_1_1),
    startedMs: field.long(0, STORED_ONLY_SINCE_1_1),
  })),
};
export type HistoryEntry = VariantOf<typeof HISTORY_ENTRIES>;
export type HistoryEntryOf<T extends HistoryEntry['type']> = Infer<(typeof HISTORY_ENTRIES)[T]>;

/**
 * Returns the key that the entry had in the installation from which it is imported. The entry goes to the partition of that key,
 * except for definitions, which go to all partitions.
 */
export function keyOfHistoryEntry({ type, value: entry }: HistoryEntry): Key {
  if (type === 'PROCESS') return entry.value.processDefinitionKey;
  if (type === 'DECISION_REQUIREMENTS') return entry.value.decisionRequirementsKey;
  return type === 'FORM' ? entry.value.formKey : entry.key;
}

/** Whether the entry is a definition. Every partition gets such an entry, because every read model has to show it. */
export function isDefinitionEntry({ type }: HistoryEntry): boolean {
  return type === 'PROCESS' || type === 'DECISION_REQUIREMENTS' || type === 'FORM';
}

export function tenantOfHistoryEntry({ type, value: entry }: HistoryEntry): string {
  return type === 'SEQUENCE_FLOW' || type === 'START' ? entry.tenantId : entry.value.tenantId;
}

const historyItem = itemOf(HISTORY_ENTRIES);

export const history = object((field) => ({ entries: field.listOf(historyItem) }));

export const historyIntents = { IMPORT: command(0), IMPORTED: event(1) } as const;
