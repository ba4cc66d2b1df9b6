/** Provides the history of a process instance from a test engine's records, as a server does from its read model. */
import type {
  MessageArrival,
  MessageHistory,
  ModelNode,
  PastElement,
  PastValue,
  PastVariable,
} from '@grevy/api';
import { flowGraphOf } from '@grevy/bpmn/document';
import type { CaseIncident } from '@grevy/client';
import {
  type AnyRecord,
  getOrCreate,
  type Key,
  keyToText,
  NO_KEY,
  type RecordOf,
  VariableWriters,
} from '@grevy/protocol';

interface Variable {
  readonly name: string;
  readonly scope: number;
  /** Newest first. */
  readonly values: PastValue[];
}

export class RecordedHistory implements MessageHistory<CaseIncident> {
  readonly arrivals: MessageArrival[] = [];
  readonly #elements = new Map<number, PastElement>();
  readonly #variables = new Map<Key, Variable>();
  readonly #incidents = new Map<Key, { readonly elementKey: number; readonly incident: CaseIncident }>();
  /** Maps each instance that this one has called, directly or not, to the call activity of this instance. */
  readonly #callers = new Map<Key, Key>();
  readonly #definitions = new Map<number, RecordOf<'PROCESS'>['value']>();
  readonly #graphs = new Map<number, ReadonlyMap<string, ModelNode>>();
  readonly #writers = new VariableWriters();
  #children: ReadonlyMap<number | undefined, readonly PastElement[]> | undefined;

  /** @param records those of the instance's partition, which must have activated the instance */
  constructor(
    records: readonly AnyRecord[],
    private readonly instance: Key,
  ) {
    for (const record of records) if (record.recordType === 'EVENT') this.#apply(record);
  }

  get process(): PastElement {
    return this.#elements.get(this.instance) as PastElement;
  }

  /** The keys of the instance and of all that it has called. */
  get instanceKeys(): readonly Key[] {
    return [this.instance, ...this.#callers.keys()];
  }

  incidents(): readonly { readonly elementKey: number; readonly incident: CaseIncident }[] {
    return [...this.#incidents.values()];
  }

  element(key: number | undefined): PastElement | undefined {
    return this.#elements.get(key ?? NO_KEY);
  }

  childrenOf(scope: number | undefined): readonly PastElement[] {
    this.#children ??= Map.groupBy(this.#elements.values(), (element) => element.scope);
    return scope === undefined ? [] : (this.#children.get(scope) ?? []);
  }

  nodeOf({ definition, elementId }: Pick<PastElement, 'definition' | 'elementId'>): ModelNode | undefined {
    const value = this.#definitions.get(definition);
    return (
      value &&
      getOrCreate(this.#graphs, definition, () => flowGraphOf(value.resource, value.bpmnProcessId)).get(
        elementId,
      )
    );
  }

  variablesAround(scope: number): readonly PastVariable[] {
    const scopes = new Set<number>();
    for (let each = this.element(scope); each; each = this.element(each.scope)) scopes.add(each.key);
    return [...this.#variables.values()]
      .filter((variable) => scopes.has(variable.scope))
      .map(({ name, scope, values }) => ({ name, scope, valuesBackTo: () => values }));
  }

  /** Returns the variables that a scope saw at a position. Those of inner scopes come last. */
  variablesAt(scope: number, position: number): readonly { readonly name: string; readonly value: string }[] {
    return this.variablesAround(scope)
      .toSorted((one, other) => one.scope - other.scope)
      .flatMap(({ name, valuesBackTo }) => {
        const value = valuesBackTo(position)
          .find((each) => each.position <= position)
          ?.text();
        return value === undefined ? [] : { name, value };
      });
  }

  #apply(record: AnyRecord): void {
    this.#writers.apply(record);
    if (record.valueType === 'PROCESS' && record.intent === 'CREATED')
      this.#definitions.set(record.key, record.value);
    else if (record.valueType === 'PROCESS_INSTANCE') this.#applyElement(record);
    else if (record.valueType === 'INCIDENT') this.#applyIncident(record);
    else if (!('processInstanceKey' in record.value) || record.value.processInstanceKey !== this.instance)
      return;
    else if (record.valueType === 'VARIABLE') this.#applyVariable(record);
    else if (record.intent === 'CORRELATED') this.#applyCorrelation(record);
  }

  #applyElement({ key, intent, position, value }: RecordOf<'PROCESS_INSTANCE'>): void {
    const {
      processInstanceKey,
      parentProcessInstanceKey: parent,
      processDefinitionKey: definition,
      elementId,
    } = value;
    const caller = parent === this.instance ? value.parentElementInstanceKey : this.#callers.get(parent);
    if (caller !== undefined) this.#callers.set(processInstanceKey, caller);
    if (processInstanceKey !== this.instance) return;
    const known = this.#elements.get(key);
    if (known === undefined && intent === 'ELEMENT_ACTIVATING') {
      const scope = key === this.instance ? undefined : value.flowScopeKey;
      const life = { since: position, until: Infinity, isTerminated: false };
      this.#elements.set(key, { key, scope, definition, elementId, type: value.bpmnElementType, ...life });
    } else if (known !== undefined && intent === 'ELEMENT_MIGRATED') {
      this.#elements.set(key, { ...known, definition, elementId });
    } else if (known !== undefined && (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED')) {
      this.#elements.set(key, { ...known, until: position, isTerminated: intent === 'ELEMENT_TERMINATED' });
    }
  }

  #applyIncident({ key, intent, value }: RecordOf<'INCIDENT'>): void {
    const { processInstanceKey, elementInstanceKey, elementId, errorType, errorMessage } = value;
    const elementKey =
      processInstanceKey === this.instance ? elementInstanceKey : this.#callers.get(processInstanceKey);
    if (intent === 'RESOLVED' || elementKey === undefined) return void this.#incidents.delete(key);
    const keys = {
      incidentKey: keyToText(key),
      elementInstanceKey: keyToText(elementInstanceKey),
      processInstanceKey: keyToText(processInstanceKey),
    };
    this.#incidents.set(key, { elementKey, incident: { ...keys, elementId, errorType, errorMessage } });
  }

  #applyVariable(record: RecordOf<'VARIABLE'>): void {
    const { key, intent, position, value } = record;
    if (intent === 'DELETED') this.#variables.delete(key);
    if (intent === 'DELETED' || intent === 'MIGRATED') return;
    const { values } = getOrCreate(this.#variables, key, () => ({
      name: value.name,
      scope: value.scopeKey,
      values: [],
    }));
    values.unshift({
      position,
      writer: this.#writers.of(record, null) ?? undefined,
      text: () => value.value,
    });
  }

  #applyCorrelation({ valueType, position, value }: AnyRecord): void {
    if (valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION') {
      const { messageKey, processDefinitionKey: definition, startEventId: elementId } = value;
      this.arrivals.push({ messageKey, position, definition, elementId, subscriber: undefined });
    } else if (valueType === 'PROCESS_MESSAGE_SUBSCRIPTION') {
      const { messageKey, elementId, elementInstanceKey: subscriber } = value;
      this.arrivals.push({
        messageKey,
        position,
        definition: this.process.definition,
        elementId,
        subscriber,
      });
    }
  }
}
