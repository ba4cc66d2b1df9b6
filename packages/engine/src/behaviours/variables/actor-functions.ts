/** The FEEL functions `started by` and `completed by`, as a scope sees them (spec 31 §11). No variable can hide a function. */
import { FeelError, textOf, type FeelFunctionDefinition, type FeelValue } from '@grevy/feel';
import { COMPLETED_BY, STARTED_BY } from '@grevy/feel/syntax';
import type { Key } from '@grevy/protocol';
import type { ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import { starterOf } from '../user-tasks/actors.js';

/**
 * Returns the FEEL function `started by` or `completed by` for a scope, or undefined for any other name. Outside a process
 * instance it also returns undefined. FEEL then uses its built-in function of that name, which explains why there is no value.
 */
export function actorFunction(
  state: EngineState,
  scopeKey: Key,
  name: string,
): readonly FeelFunctionDefinition[] | undefined {
  if (name !== STARTED_BY && name !== COMPLETED_BY) return undefined;
  const scope = state.elementInstances.get(scopeKey);
  if (scope === undefined) return undefined;
  if (name === STARTED_BY)
    return [{ parameters: [], invoke: () => starterOf(state, scope.value.processInstanceKey) || null }];
  return [
    { parameters: [], invoke: () => completerIn(state, scope.key, scope.value.elementId) || null },
    { parameters: ['elementId'], invoke: ([elementId = null]) => lastCompleter(state, scope, elementId) },
  ];
}

/**
 * Returns the user who last completed a task. The innermost scope with a completion decides, even if that completion has no user.
 */
function lastCompleter(state: EngineState, scope: ElementInstance, elementId: FeelValue): FeelValue {
  if (typeof elementId !== 'string')
    return new FeelError(`expected the ID of a user task as a string, but found '${textOf(elementId)}'`);
  for (let key: Key | undefined = scope.key; key !== undefined; key = state.parentScopeOf(key)) {
    const username = completerIn(state, key, elementId);
    if (username !== undefined) return username || null;
  }
  return null;
}

function completerIn(state: EngineState, scopeKey: Key, elementId: string): string | undefined {
  const completions = state.taskCompletions.get(scopeKey)?.completions;
  return completions?.findLast((completion) => completion.elementId === elementId)?.username;
}
