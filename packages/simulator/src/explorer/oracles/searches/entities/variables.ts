/**
 * Derives the expected variables from the log, and which of them a filter for process instances considers
 * (docs/reference/search.md, "Values").
 */
import { type Key, keyToText, type RecordOf } from '@grevy/protocol';
import type { Json } from '../../../product.js';
import { meets } from '../comparison.js';
import type { Entity } from '../entity.js';
import type { History } from '../history.js';
import { type Group, type Item, itemIn, listIn } from '../item.js';
import { isSameJson } from '../variable-filters.js';
import { ancestorsOf, instanceFields, type Scope, scopeOf, scopesOf } from './scopes.js';

/** A search returns this many characters of a value. */
const SHOWN_LENGTH = 8191;

interface Variable {
  readonly key: Key;
  readonly name: string;
  readonly value: string;
  readonly scopeKey: Key;
  readonly processInstanceKey: Key;
  readonly tenantId: string;
  readonly everyValue: readonly string[];
  /** The record that wrote each value in `everyValue`. */
  readonly writes: readonly RecordOf<'VARIABLE'>[];
}

export const VARIABLES: Entity = {
  id: ['variableKey'],
  key: 'variableKey',
  conditions: {
    value: ({ whole }, operand) => meets(itemIn(whole)['value'] ?? null, operand, isSameJson),
    effectiveIn: ({ seenBy }, operand) => listIn(seenBy).includes(operand),
  },
  itemsOf: (history) =>
    history.computed(variablesOf).map((variable) => {
      const seenBy = scopesThatSee(history, variable);
      return { ...itemOf(history, variable), seenBy, effectiveIn: seenBy.at(-1) ?? null };
    }),
};

function scopesThatSee(
  history: History,
  { name, scopeKey, processInstanceKey }: Variable,
): readonly string[] {
  const owners = new Set(
    ofInstance(history, processInstanceKey).flatMap((other) => (other.name === name ? other.scopeKey : [])),
  );
  return scopesOf(history)
    .filter(({ value }) => value.processInstanceKey === processInstanceKey)
    .filter(({ key }) => ancestorsOf(history, key).find((scope) => owners.has(scope.key))?.key === scopeKey)
    .map(({ key }) => keyToText(key));
}

function itemOf(history: History, variable: Variable): Item {
  const { key, name, value, scopeKey, processInstanceKey, tenantId, everyValue } = variable;
  return {
    ...instanceFields(history, processInstanceKey),
    ...valueFields(value),
    variableKey: keyToText(key),
    name,
    scopeKey: keyToText(scopeKey),
    tenantId,
    everyValue,
  };
}

/**
 * The variables that a user task sees, or saw at its end (spec 31 §8).
 * @param scopes the task's element instance and the scopes around it, the innermost first
 */
export function variablesAroundTask(
  history: History,
  scopes: readonly Scope[],
  endedMs: number | undefined,
): readonly Item[] {
  const [element] = scopes;
  if (element === undefined) return [];
  const listeners = history.eventsOf('JOB').filter(({ value }) => value.jobKind === 'EXECUTION_LISTENER');
  const isDelayed =
    element.end === undefined ||
    [...history.eventsOf('INCIDENT'), ...listeners].some(
      ({ value }) => value.elementInstanceKey === element.key,
    );
  const isSeen = ({ position, timestamp, value }: RecordOf<'VARIABLE'>) =>
    endedMs === undefined ||
    value.scopeKey === element.key ||
    (position < (element.end?.position ?? Infinity) && (!isDelayed || timestamp <= endedMs));
  return scopes
    .flatMap(({ key }) => history.computed(variablesOf).filter(({ scopeKey }) => scopeKey === key))
    .flatMap((variable) => {
      const value = variable.everyValue[variable.writes.findLastIndex(isSeen)];
      return value === undefined ? [] : [itemOf(history, { ...variable, value })];
    });
}

/**
 * Returns the value fields of a search result, which may be truncated. `whole` has the full value, as a request by key returns
 * it.
 */
export function valueFields(value: string): Item {
  return { value: value.slice(0, SHOWN_LENGTH), isTruncated: value.length > SHOWN_LENGTH, whole: { value } };
}

/** Returns all variables, except inputs that a migration has dropped and variables that an edit has removed. */
function variablesOf(history: History): readonly Variable[] {
  const drops = history
    .eventsOf('PROCESS_INSTANCE_MIGRATION')
    .filter(({ intent }) => intent === 'INPUTS_DROPPED');
  const removedKeys = new Set<Key | undefined>(
    history.eventsOf('VARIABLE').flatMap(({ intent, key }) => (intent === 'DELETED' ? key : [])),
  );
  const isDropped = ({ name, scopeKey, writes }: Variable) =>
    removedKeys.has(writes[0]?.key) ||
    drops.some(
      ({ key, value, position }) =>
        key === scopeKey &&
        value.droppedInputs.includes(name) &&
        writes.every((write) => write.position < position),
    );
  return history.computed(writtenVariablesOf).filter((variable) => !isDropped(variable));
}

function writtenVariablesOf(history: History): readonly Variable[] {
  return history
    .lifeCyclesOf('VARIABLE')
    .filter(([{ value }]) => !history.isDeleted(value.processInstanceKey))
    .map((events) => {
      const everyValue = valuesOf(events);
      const writes = events.filter(({ intent }) => intent !== 'MIGRATED' && intent !== 'DELETED');
      return { ...events[0].value, key: events[0].key, value: everyValue.at(-1) ?? '', everyValue, writes };
    });
}

function valuesOf(events: Group<RecordOf<'VARIABLE'>>): readonly string[] {
  const values: string[] = [];
  for (const { intent, value } of events) {
    if (intent === 'ITEM_UPDATED') {
      const list = listIn(JSON.parse(values.at(-1) ?? '[]') as Json).map((item) => JSON.stringify(item));
      values.push(`[${list.toSpliced(value.itemIndex, 1, value.value).join(',')}]`);
    } else if (intent !== 'MIGRATED' && intent !== 'DELETED') values.push(value.value);
  }
  return values;
}

function ofInstance(history: History, key: Key): readonly Variable[] {
  return history.computed(variablesOf).filter(({ processInstanceKey }) => processInstanceKey === key);
}

function nameAndValue({ name, value }: Variable): Item {
  return { name, value };
}

export function variablesOfScope(history: History, key: Key): readonly Item[] {
  return history
    .computed(variablesOf)
    .filter(({ scopeKey }) => scopeKey === key)
    .map(nameAndValue);
}

/** The variables that the process instance has now, or had at its end. */
export function currentVariables(history: History, processInstanceKey: Key): readonly Item[] {
  const all = ofInstance(history, processInstanceKey);
  const own = all.filter(({ scopeKey }) => scopeKey === processInstanceKey);
  const local = all.filter(({ name, scopeKey }) => {
    // The scope may not exist: a modification creates local variables first, and does not activate their element if the instance
    // is terminated meanwhile.
    const scope = scopesOf(history).find(({ key }) => key === scopeKey);
    if (scope === undefined || own.some((each) => each.name === name)) return false;
    return scope.state === 'ACTIVE' || wasTerminatedWithInstance(history, scope);
  });
  return [...own, ...local].map(nameAndValue);
}

function wasTerminatedWithInstance(history: History, { state, end, value }: Scope): boolean {
  const instance = scopeOf(history, value.processInstanceKey);
  const termination = instance.events.find(({ intent }) => intent === 'ELEMENT_TERMINATING');
  if (state !== 'TERMINATED' || end === undefined || termination === undefined) return false;
  // An instance whose termination still waits for a listener has not ended yet, so no element counts as terminated together with
  // it.
  if (instance.state === 'ACTIVE') return false;
  if (end.position > termination.position) return true;
  // The element was terminated before its process instance began to terminate. The two still count as terminated together if one
  // command caused both terminations, as when a modification removes the last token.
  const hasGoneOn = scopesOf(history).some(
    ({ events: [start] }) => start.value.flowScopeKey === instance.key && start.position > end.position,
  );
  return end.sourceRecordPosition === termination.sourceRecordPosition && !hasGoneOn;
}

/**
 * Returns every value that a variable of the instance has had in any scope. Random filters take their operands from these values.
 */
export function knownVariables(history: History, processInstanceKey: Key): readonly Item[] {
  return history
    .computed(writtenVariablesOf)
    .filter((variable) => variable.processInstanceKey === processInstanceKey)
    .flatMap(({ name, everyValue }) => everyValue.map((value) => ({ name, value })));
}
