/** Finds variable values that make the condition of a conditional event true, so that a simulated instance can continue. */
import type { ConditionalEventDefinition } from '@grevy/bpmn';
import { EXACT_JSON, type JsonObject } from '@grevy/client';
import type { EngineState } from '@grevy/engine';
import { fromJson } from '@grevy/feel';
import { documentEntries, type JsonDocument, type Key } from '@grevy/protocol';
import { MAX_CONDITION_GUESSES } from '../limits.js';

/**
 * Returns the first guessed variables that make the condition true, or undefined if none do.
 * @param scopeKey the scope in which other variables are looked up, or undefined for a start event
 */
export function variablesThatMeet(
  { condition }: ConditionalEventDefinition,
  guess: () => JsonObject,
  {
    state,
    scopeKey,
    nowMs,
  }: { readonly state: EngineState; readonly scopeKey: Key | undefined; readonly nowMs: number },
): JsonObject | undefined {
  for (let count = 0; count < MAX_CONDITION_GUESSES; count++) {
    const variables = guess();
    const guessed = new Map(documentEntries(EXACT_JSON.stringify(variables) as JsonDocument));
    const lookup = (name: string) => {
      const text = guessed.get(name) ?? textOf(state, scopeKey, name);
      return text === undefined ? undefined : fromJson(text);
    };
    const evaluation = condition.compiled.evaluate(lookup, { nowMs, zone: 'UTC', random: () => 0 });
    if (evaluation.ok && evaluation.value === true) return variables;
  }
  return undefined;
}

function textOf(state: EngineState, scopeKey: Key | undefined, name: string): string | undefined {
  if (scopeKey === undefined) return undefined;
  return state.localVariable(scopeKey, name)?.value ?? textOf(state, state.parentScopeOf(scopeKey), name);
}
