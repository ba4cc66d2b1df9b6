/** The tree of process instances and element instances, which other entities belong to. */
import { type Key, keyToText, type RecordOf, type ValueOf } from '@grevy/protocol';
import type { History } from '../history.js';
import { dateOf, type Group, type Item, lastOf, textOrNull } from '../item.js';

type Event = RecordOf<'PROCESS_INSTANCE'>;

/** A process instance or an element instance. */
export interface Scope {
  readonly key: Key;
  readonly events: Group<Event>;
  /** The value of the scope's last event, which reflects any migration. */
  readonly value: ValueOf<'PROCESS_INSTANCE'>;
  readonly state: 'ACTIVE' | 'COMPLETED' | 'TERMINATED';
  readonly end: Event | undefined;
}

/** Returns all scopes by key. Scopes whose history was deleted are included, because called instances still refer to them. */
function scopesByKey(history: History): ReadonlyMap<Key, Scope> {
  const scopes = history
    .lifeCyclesOf('PROCESS_INSTANCE')
    .filter(([{ value }]) => value.bpmnElementType !== 'SEQUENCE_FLOW')
    .map((events): Scope => {
      const end = events.find(
        ({ intent }) => intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED',
      );
      const endState = end?.intent === 'ELEMENT_COMPLETED' ? 'COMPLETED' : 'TERMINATED';
      const { key, value } = lastOf(events);
      return { key, events, value, state: end === undefined ? 'ACTIVE' : endState, end };
    });
  return new Map(scopes.map((scope) => [scope.key, scope]));
}

export function scopesOf(history: History): readonly Scope[] {
  return history.computed(remainingScopes);
}

function remainingScopes(history: History): readonly Scope[] {
  return [...history.computed(scopesByKey).values()].filter(
    ({ value }) => !history.isDeleted(value.processInstanceKey),
  );
}

export function scopeOf(history: History, key: Key): Scope {
  const scope = history.computed(scopesByKey).get(key);
  if (scope === undefined) throw new Error(`No event has activated the element instance ${keyToText(key)}.`);
  return scope;
}

/** Returns the scope and its ancestors, across call activities, up to the root process instance. */
export function ancestorsOf(history: History, key: Key): Group<Scope> {
  const scope = scopeOf(history, key);
  const { bpmnElementType, flowScopeKey, parentElementInstanceKey } = scope.value;
  const parent = bpmnElementType === 'PROCESS' ? parentElementInstanceKey : flowScopeKey;
  return parent < 0 ? [scope] : [scope, ...ancestorsOf(history, parent)];
}

export function lifeCycleFields({ events, state, end }: Scope): Item {
  return {
    state,
    startDate: dateOf(events[0].timestamp),
    endDate: dateOf(end?.timestamp),
    isOutcomeUnknown: false,
  };
}

/** Returns the fields with which other entities refer to their process instance. They are null if there is no instance. */
export function instanceFields(history: History, key: Key): Item {
  if (key < 0) return { processInstanceKey: null, rootProcessInstanceKey: null, businessId: null, tags: [] };
  const { tags } = scopeOf(history, key).events[0].value;
  return {
    processInstanceKey: keyToText(key),
    rootProcessInstanceKey: keyToText(lastOf(ancestorsOf(history, key)).key),
    businessId: businessIdAt(history, key, Infinity),
    tags,
  };
}

/** The business id of the process instance when the record at this position of its partition was written. */
export function businessIdAt(history: History, processInstanceKey: Key, position: number): string | null {
  if (processInstanceKey < 0) return null;
  const assignment = history
    .eventsOf('PROCESS_INSTANCE_BUSINESS_ID')
    .find((event) => event.value.processInstanceKey === processInstanceKey && event.position < position);
  return textOrNull((assignment ?? scopeOf(history, processInstanceKey).events[0]).value.businessId);
}

/** The definition of the process instance when the record at this position of its partition was written. */
export function definitionKeyAt(history: History, processInstanceKey: Key, position: number): Key {
  const { events } = scopeOf(history, processInstanceKey);
  return (events.findLast((event) => event.position < position) ?? events[0]).value.processDefinitionKey;
}
