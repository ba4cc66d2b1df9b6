/** Reads variables through the scopes of element instances (spec 10 §5.1, spec 13 §8.1). */
import {
  documentFromEntries,
  type DocumentEntry,
  type JsonDocument,
  type JsonText,
  type Key,
} from '@grevy/protocol';
import { compareStoredText } from './storage-order.js';
import type { Variable } from './variable.js';

/** The part of the engine's state that has scopes and their variables. */
export interface VariableScopes {
  parentScopeOf(scopeKey: Key): Key | undefined;
  localVariable(scopeKey: Key, name: string): Variable | undefined;
  localVariables(scopeKey: Key): readonly Variable[];
}

/** A variable as seen from a scope: the innermost scope that has it wins. */
export function visibleVariable(state: VariableScopes, scopeKey: Key, name: string): Variable | undefined {
  for (let scope: Key | undefined = scopeKey; scope !== undefined; scope = state.parentScopeOf(scope)) {
    const variable = state.localVariable(scope, name);
    if (variable !== undefined) return variable;
  }
  return undefined;
}

/** The value of that variable. */
export function variableOf(state: VariableScopes, scopeKey: Key, name: string): JsonText | undefined {
  return visibleVariable(state, scopeKey, name)?.value;
}

/** The scope of that variable. */
export function scopeOfVariable(state: VariableScopes, scopeKey: Key, name: string): Key | undefined {
  let scope: Key | undefined = scopeKey;
  while (scope !== undefined && state.localVariable(scope, name) === undefined)
    scope = state.parentScopeOf(scope);
  return scope;
}

/** The variables of one scope alone. */
export function localDocument(state: VariableScopes, scopeKey: Key): JsonDocument {
  return documentFromEntries(
    inStorageOrder(state.localVariables(scopeKey)).map(({ name, value }) => [name, value]),
  );
}

/**
 * All variables visible from a scope, inner scopes first; an inner variable hides outer ones of its name.
 * With a fetch list only the named ones; names that do not exist are left out.
 */
export function visibleVariables(
  state: VariableScopes,
  scopeKey: Key,
  fetchVariables: readonly string[] = [],
): JsonDocument {
  const wanted = fetchVariables.length > 1 ? [...new Set(fetchVariables)] : fetchVariables;
  const entries: DocumentEntry[] = [];
  // Most variables are those of one scope, where nothing can be hidden.
  let hidden: Set<string> | undefined;
  for (let scope: Key | undefined = scopeKey; scope !== undefined; scope = state.parentScopeOf(scope)) {
    const variables = inStorageOrder(
      wanted.length === 0 ? state.localVariables(scope) : namedVariables(state, scope, wanted),
    );
    if (variables.length > 0 && entries.length > 0) hidden ??= new Set(entries.map(([name]) => name));
    for (const variable of variables) {
      if (hidden?.has(variable.name) === true) continue;
      hidden?.add(variable.name);
      entries.push([variable.name, variable.value]);
    }
  }
  return documentFromEntries(entries);
}

/** Reads no other variable: the scope may have many, and they may have left the memory. */
function namedVariables(state: VariableScopes, scopeKey: Key, names: readonly string[]): Variable[] {
  const variables: Variable[] = [];
  for (const name of names) {
    const variable = state.localVariable(scopeKey, name);
    if (variable !== undefined) variables.push(variable);
  }
  return variables;
}

/** Up to so many variables are put in order one by one: the built-in sort takes a kilobyte to begin. */
const FEW_VARIABLES = 8;

function inStorageOrder(variables: readonly Variable[]): readonly Variable[] {
  if (variables.length <= 1) return variables;
  const sorted = [...variables];
  if (sorted.length > FEW_VARIABLES) return sorted.sort((a, b) => compareStoredText(a.name, b.name));
  variables.forEach((variable, count) => {
    let place = count;
    for (; place > 0; place -= 1) {
      const before = sorted[place - 1];
      if (before === undefined || compareStoredText(before.name, variable.name) < 0) break;
      sorted[place] = before;
    }
    sorted[place] = variable;
  });
  return sorted;
}
