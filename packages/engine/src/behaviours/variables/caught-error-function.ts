/** The FEEL function `caught error`, as a scope sees it (spec 11 §11.11.4). */
import { fromJson, type FeelFunctionDefinition } from '@grevy/feel';
import { CAUGHT_ERROR } from '@grevy/feel/syntax';
import { EMPTY_DOCUMENT, type Key } from '@grevy/protocol';
import type { EngineState } from '../../state/engine-state.js';
import { ownEventTrigger } from '../../state/stored-triggers.js';

/**
 * Returns the FEEL function `caught error` for a scope that has caught an error. Returns undefined for any other name or scope.
 * The built-in function then applies, which reports that there is no error.
 */
export function caughtErrorFunction(
  state: EngineState,
  scopeKey: Key,
  name: string,
): readonly FeelFunctionDefinition[] | undefined {
  if (name !== CAUGHT_ERROR) return undefined;
  const error = ownEventTrigger(state, scopeKey)?.caughtError ?? EMPTY_DOCUMENT;
  return error === EMPTY_DOCUMENT ? undefined : [{ parameters: [], invoke: () => fromJson(error) }];
}
