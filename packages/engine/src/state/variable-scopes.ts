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

/** Returns the variable that is visible from a scope under this name, which is the one in the innermost scope. */
export function visibleVariable(state: VariableScopes, scopeKey: Key, name: string): Variable | undefined {
  for (let scope: Key | undefined = scopeKey; scope !== undefined; scope = state.parentScopeOf(scope)) {
    const variable = state.localVariable(scope, name);
    if (variable !== undefined) return variable;
  }
  return undefined;
}

/** Returns the value of the variable that is visible from a scope. */
export function variableOf(state: VariableScopes, scopeKey: Key, name: string): JsonText | undefined {
  return visibleVariable(state, scopeKey, name)?.value;
}

/** Returns the innermost scope that has a variable with this name, starting at `scopeKey`. */
export function scopeOfVariable(state: VariableScopes, scopeKey: Key, name: string): Key | undefined {
  let scope: Key | undefined = scopeKey;
  while (scope !== undefined && state.localVariable(scope, name) === undefined)
    scope = state.parentScopeOf(scope);
  return scope;
}

/** Returns the local variables of one scope as a document. */
export function localDocument(state: VariableScopes, scopeKey: Key): JsonDocument {
  return documentFromEntries(
    inStorageOrder(state.localVariables(scopeKey)).map(({ name, value }) => [name, value]),
  );
}

/**
 * Returns all variables that are visible from a scope, inner scopes first. If `fetchVariables` is not empty, it returns only the
 * variables with those names.
 */
export function visibleVariables(
  state: VariableScopes,
  scopeKey: Key,
  fetchVariables: readonly string[] = [],
): JsonDocument {
  const wanted = fetchVariables.length > 1 ? [...new Set(fetchVariables)] : fetchVariables;
  const entries: DocumentEntry[] = [];
  // This set is created lazily, because the variables usually come from one scope, where none can be shadowed.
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

/** Reads only the named variables of a scope, because the scope may have many others, which may have been evicted. */
function namedVariables(state: VariableScopes, scopeKey: Key, names: readonly string[]): Variable[] {
  const variables: Variable[] = [];
  for (const name of names) {
    const variable = state.localVariable(scopeKey, name);
    if (variable !== undefined) variables.push(variable);
  }
  return variables;
}

/** Up to this many variables are sorted by hand, because the built-in sort allocates about a kilobyte on each call. */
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
