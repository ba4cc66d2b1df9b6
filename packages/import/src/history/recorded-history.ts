/**
 * Reads history from exported records: the final state of everything that has ended, and the start of everything else (spec 37
 * §8).
 */
import {
  EMPTY_DOCUMENT,
  NO_CATCH_EVENT_FOUND,
  USER_TASK_JOB_TYPE,
  userTaskOfHeaders,
  VALUE_TYPES,
  type AnyRecord,
  type HistoryEntry,
  type HistoryEntryOf,
  type Key,
  type RecordOf,
  type ValueType,
} from '@grevy/protocol';
import type { RecordSource } from '../records/record-source.js';
import { recordedHierarchies } from '../records/recorded-hierarchies.js';
import type { HistoryPlan } from './history-plan.js';

const KEPT: ReadonlySet<ValueType> = new Set([
  'PROCESS_INSTANCE',
  'VARIABLE',
  'INCIDENT',
  'USER_TASK',
  'DECISION_EVALUATION',
]);
const PASSING: ReadonlySet<string> = new Set([
  'ELEMENT_ACTIVATED',
  'ELEMENT_COMPLETING',
  'ELEMENT_TERMINATING',
]);

/**
 * Reads the history from exported records into the plan.
 * @throws UnreadableSource if the records cannot be read
 */
export async function readRecordedHistory(
  source: RecordSource,
  plan: HistoryPlan,
  onProgress: (text: string) => void,
): Promise<void> {
  const keep = (event: AnyRecord): AnyRecord | undefined => {
    noteDefinition(event, plan.definitions);
    if (
      event.valueType === 'DECISION_EVALUATION' &&
      event.value.processInstanceKey < 0 &&
      plan.includes(event.timestamp)
    ) {
      plan.add(evaluationOf(event));
    }
    if (event.valueType === 'JOB') return { ...event, value: { ...event.value, variables: EMPTY_DOCUMENT } };
    return KEPT.has(event.valueType) && !PASSING.has(event.intent) ? event : undefined;
  };
  for await (const { rootKey, events, isTooLarge } of recordedHierarchies(source, {
    keep,
    includes: () => true,
    onProgress,
  })) {
    if (isTooLarge) plan.counts.tooLarge++;
    else plan.addHierarchy(rootKey, new PastOfHierarchy(events).entries());
  }
}

function noteDefinition(event: AnyRecord, definitions: Map<Key, HistoryEntry>): void {
  if (event.intent !== 'CREATED') return;
  if (event.valueType === 'PROCESS') {
    definitions.set(event.value.processDefinitionKey, { type: 'PROCESS', value: { value: event.value } });
  } else if (event.valueType === 'FORM') {
    definitions.set(event.value.formKey, { type: 'FORM', value: { value: event.value } });
  } else if (event.valueType === 'DECISION_REQUIREMENTS') {
    definitions.set(event.value.decisionRequirementsKey, {
      type: event.valueType,
      value: { value: event.value, decisions: [] },
    });
  } else if (event.valueType === 'DECISION') {
    const graph = definitions.get(event.value.decisionRequirementsKey);
    if (graph?.type !== 'DECISION_REQUIREMENTS') return;
    const decisions = [...graph.value.decisions, event.value];
    definitions.set(event.value.decisionRequirementsKey, { ...graph, value: { ...graph.value, decisions } });
  }
}

function evaluationOf({ key, value, timestamp, intent }: RecordOf<'DECISION_EVALUATION'>): HistoryEntry {
  return {
    type: 'DECISION_EVALUATION',
    value: { key, value, evaluatedMs: timestamp, isFailed: intent === 'FAILED' },
  };
}

class PastOfHierarchy {
  /** The element instances by key, in the order of their start. The value is undefined while an element instance is active. */
  readonly #elements = new Map<Key, HistoryEntryOf<'ELEMENT_INSTANCE'> | undefined>();
  /** The start entries of the element instances, incidents, jobs and user tasks that are still open, by key. */
  readonly #starts = new Map<Key, HistoryEntryOf<'START'>>();
  /** The number of children of each scope, by the scope's key. */
  readonly #childCounts = new Map<Key, number>();
  readonly #flows = new Map<string, HistoryEntryOf<'SEQUENCE_FLOW'>>();
  readonly #variables = new Map<Key, HistoryEntryOf<'VARIABLE'>>();
  readonly #others: HistoryEntry[] = [];

  constructor(events: readonly AnyRecord[]) {
    for (const event of events) this.#add(event);
  }

  entries(): readonly HistoryEntry[] {
    const elements = [...this.#elements.values()].flatMap((value) => value ?? []);
    // A process instance whose start is missing is first seen at its end, after its elements, so it is moved to the front.
    const isLate = ({ startedMs, value }: HistoryEntryOf<'ELEMENT_INSTANCE'>) =>
      startedMs === 0 && value.bpmnElementType === 'PROCESS';
    const ordered = [
      ...elements.filter(isLate).sort((one, other) => one.key - other.key),
      ...elements.filter((each) => !isLate(each)),
    ];
    const variables = [...this.#variables.values()].filter(
      ({ value }) => this.#elements.get(value.scopeKey) !== undefined,
    );
    return [
      ...ordered.map((value) => ({ type: 'ELEMENT_INSTANCE', value }) as const),
      ...[...this.#flows.values()].map((value) => ({ type: 'SEQUENCE_FLOW', value }) as const),
      ...variables.map((value) => ({ type: 'VARIABLE', value }) as const),
      ...this.#others,
      ...[...this.#starts.values()].map((value) => ({ type: 'START', value }) as const),
    ];
  }

  #add(event: AnyRecord): void {
    const { key, intent, timestamp } = event;
    const isStart =
      intent === 'ELEMENT_ACTIVATING' || (intent === 'CREATED' && event.valueType !== 'VARIABLE');
    if (isStart && 'processInstanceKey' in event.value && 'tenantId' in event.value) {
      const { processInstanceKey, tenantId } = event.value;
      this.#starts.set(key, { key, processInstanceKey, tenantId, startedMs: timestamp });
    }
    const startedMs = this.#starts.get(key)?.startedMs ?? 0;
    if (/(?:COMPLETED|TERMINATED|CANCELED|RESOLVED)$/.test(intent)) this.#starts.delete(key);
    const isEnd = intent === 'COMPLETED' || intent === 'CANCELED';
    const end = { key, endedMs: timestamp, isCanceled: intent !== 'COMPLETED' };
    switch (event.valueType) {
      case 'PROCESS_INSTANCE':
        return this.#addOfElement(event, startedMs);
      case 'VARIABLE':
        if (intent !== 'MIGRATED')
          this.#variables.set(key, { key, value: event.value, changedMs: timestamp });
        return;
      case 'INCIDENT':
        if (intent === 'RESOLVED')
          this.#others.push({
            type: 'INCIDENT',
            value: { key, value: event.value, createdMs: startedMs, resolvedMs: timestamp },
          });
        return;
      case 'USER_TASK': {
        const { creationTimestamp: given } = event.value;
        const changes = {
          creationTimestamp: given > 0 ? given : startedMs,
          variables: EMPTY_DOCUMENT,
        };
        if (isEnd)
          this.#others.push({ type: 'USER_TASK', value: { ...end, value: { ...event.value, ...changes } } });
        return;
      }
      case 'JOB': {
        // A caught error also ends a job, because no CANCELED event follows it.
        if (!isEnd && !(intent === 'ERROR_THROWN' && event.value.elementId !== NO_CATCH_EVENT_FOUND)) return;
        this.#starts.delete(key);
        if (event.value.type !== USER_TASK_JOB_TYPE) return;
        const task = {
          ...event.value,
          ...userTaskOfHeaders(event.value.customHeaders),
          variables: EMPTY_DOCUMENT,
        };
        const value = VALUE_TYPES.USER_TASK.value.create({
          ...task,
          userTaskKey: key,
          creationTimestamp: startedMs,
        });
        return void this.#others.push({ type: 'USER_TASK', value: { ...end, value } });
      }
      case 'DECISION_EVALUATION':
        return void this.#others.push(evaluationOf(event));
      default:
    }
  }

  #addOfElement({ key, intent, timestamp, value }: RecordOf<'PROCESS_INSTANCE'>, startedMs: number): void {
    const { processInstanceKey, processDefinitionKey, elementId, tenantId, flowScopeKey } = value;
    if (intent === 'ELEMENT_ACTIVATING') {
      this.#elements.set(key, undefined);
      this.#childCounts.set(flowScopeKey, (this.#childCounts.get(flowScopeKey) ?? 0) + 1);
    } else if (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED') {
      const loopCardinality =
        value.bpmnElementType === 'MULTI_INSTANCE_BODY' ? (this.#childCounts.get(key) ?? 0) : 0;
      const times = { startedMs, endedMs: timestamp };
      this.#elements.set(key, {
        key,
        value: { ...value, loopCardinality },
        ...times,
        isTerminated: intent === 'ELEMENT_TERMINATED',
      });
    } else if (intent === 'SEQUENCE_FLOW_TAKEN' || intent === 'SEQUENCE_FLOW_DELETED') {
      const id = `${processInstanceKey} ${processDefinitionKey} ${elementId}`;
      const flow = this.#flows.get(id) ?? {
        key: processInstanceKey,
        processDefinitionKey,
        elementId,
        tenantId,
        count: 0,
        order: this.#flows.size,
      };
      this.#flows.set(id, { ...flow, count: flow.count + (intent === 'SEQUENCE_FLOW_TAKEN' ? 1 : -1) });
    }
  }
}
