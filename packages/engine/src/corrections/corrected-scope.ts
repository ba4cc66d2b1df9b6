/** Decides what a correction means for the local variables of one scope (spec 13 §9.7). Nothing is written here. */
import { type FeelValue, fromJson, type Lookup } from '@grevy/feel';
import { documentFromEntries, JSON_NULL, type JsonText, stringAt } from '@grevy/protocol';
import { variablesOf } from '../behaviours/variables/expressions.js';
import { LOOP_COUNTER } from '../behaviours/activities/loop-input.js';
import type { ElementContext } from '../elements/element.js';
import { type Copy, inputCopiesOf, textOf } from './copies.js';

/** A variable that the correction names, or a copy of one. */
export interface Corrected {
  /** Undefined for a stale copy that cannot be refreshed. */
  readonly value: JsonText | undefined;
  readonly previous: JsonText | undefined;
  /** Whether the sender has given the value under this name. */
  readonly isGiven: boolean;
  /** The scope that has the variable, or will have it. */
  readonly scope: ElementContext;
}

/** By name, as one scope sees them. */
export type CorrectedVariables = Map<string, Corrected>;

export function withCorrections(corrected: CorrectedVariables, variables: Lookup): Lookup {
  return (name) => {
    const value = corrected.get(name)?.value;
    return value === undefined ? variables(name) : fromJson(value);
  };
}

/** The variables that the scope saw at its activation, with their present values. */
function variablesAround({ processing, key, value }: ElementContext): Lookup {
  return (name) => variablesOf(processing, name === LOOP_COUNTER ? key : value.flowScopeKey)(name);
}

/** A local variable that hides a corrected one gets the value too, if the sender has named it or the two were equal. */
export function correctHiding(scope: ElementContext, corrected: CorrectedVariables, name: string): void {
  const outer = corrected.get(name);
  const previous = scope.processing.state.localVariable(scope.key, name)?.value;
  if (outer === undefined || previous === undefined) return;
  if (outer.isGiven || outer.previous === previous) corrected.set(name, { ...outer, previous, scope });
  else corrected.delete(name);
}

/**
 * Turns the corrected variables around a scope into those inside it.
 * @param mayCompute false if the sender must learn nothing about the values in this scope
 */
export function correctScope(
  scope: ElementContext,
  corrected: CorrectedVariables,
  mayCompute: boolean,
): void {
  const copies = inputCopiesOf(scope);
  const itemName = copies.find(({ isLoopItem }) => isLoopItem)?.name;
  // Later mappings read the FEEL values of earlier ones, in which a date is not yet a string.
  const earlier = new Map<string, { readonly before: FeelValue; readonly after: FeelValue }>();
  const around = variablesAround(scope);
  const readBefore: Lookup = (name) => (earlier.has(name) ? earlier.get(name)?.before : around(name));
  const readAfter: Lookup = (name) =>
    earlier.has(name) ? earlier.get(name)?.after : withCorrections(corrected, around)(name);
  const typed = (text: JsonText | undefined, computed: FeelValue = null): FeelValue =>
    text === undefined || text === textOf(scope, computed) ? computed : fromJson(text);

  for (const copy of copies) {
    const { name } = copy;
    const [before, after] = mayCompute ? [copy.compute(readBefore), copy.compute(readAfter)] : [];
    // An input mapping may have replaced the loop item.
    const isReplaced = copy.isLoopItem && copies.some((other) => other !== copy && other.name === name);
    const current = isReplaced
      ? (textOf(scope, before) ?? JSON_NULL)
      : scope.processing.state.localVariable(scope.key, name)?.value;
    // A migration may have added the mapping.
    if (current === undefined) continue;
    const values = { current, before: textOf(scope, before), after: textOf(scope, after) };
    const result = correctCopy(scope, { ...copy, isLoopItem: name === itemName }, values, corrected);
    if (result === undefined) corrected.delete(name);
    else corrected.set(name, { ...result, previous: current, scope });
    earlier.set(name, { before: typed(current, before), after: typed(result?.value ?? current, after) });
  }
  for (const name of corrected.keys()) if (!earlier.has(name)) correctHiding(scope, corrected, name);
}

/** What a copy holds, and what its expression gives without and with the correction. */
interface CopyValues {
  readonly current: JsonText;
  readonly before: JsonText | undefined;
  readonly after: JsonText | undefined;
}

const STALE = { value: undefined, isGiven: false };

/** Undefined if the correction does not concern the copy. */
function correctCopy(
  scope: ElementContext,
  { name, isLoopItem, sources: sourceNames }: Copy,
  { current, before, after }: CopyValues,
  corrected: CorrectedVariables,
): Pick<Corrected, 'value' | 'isGiven'> | undefined {
  const namesake = corrected.get(name);
  if (namesake?.isGiven === true) {
    // With a mapping such as `amount * 100` to `amount`, a value for the outer variable is the source.
    if (namesake.scope === scope || !sourceNames.includes(name) || after === namesake.value) return namesake;
    if (after === JSON_NULL) return STALE;
  }
  const sources = sourceNames.flatMap((source) => corrected.get(source) ?? []);
  if (sources.length === 0) return undefined;
  if (after === undefined || sources.some(({ value }) => value === undefined)) return STALE;
  const refreshed = keepsSecrets(scope, name, after) ? { value: after, isGiven: false } : STALE;
  if (current === before || current === after) return refreshed;
  // From here on the copy or its source has changed since the activation, or the expression is not repeatable.
  if (before !== after) return STALE;
  if (sources.some(({ value, previous }) => value !== previous)) return undefined;
  // The sources have their values already. A list gets them with the incident of its first failed item.
  return isLoopItem && runsOnlyItsJob(scope) ? refreshed : STALE;
}

/** A reference to a secret is resolved only in the very string into which a mapping has put it (ADR 225). */
function keepsSecrets({ processing, key }: ElementContext, name: string, value: JsonText): boolean {
  const places = processing.state.localVariable(key, name)?.secretPlaces ?? [];
  return places.every(({ path, text }) => stringAt(documentFromEntries([[name, value]]), path) === text);
}

/** Whether no listener and no inner element can have written the local variables. */
function runsOnlyItsJob({ processing: { state }, element, key }: ElementContext): boolean {
  const job = state.jobs.get(state.instanceOf(key).jobKey)?.value;
  return job?.jobKind === 'BPMN_ELEMENT' && element.listeners.start.length === 0;
}
