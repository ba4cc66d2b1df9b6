/** The state of a running instance, as far as the analysis needs it. */
import type { KeptLink } from './kept-model.js';

/** An active element, or a sequence flow on which a token waits. */
export interface Token {
  readonly elementId: string;
  readonly isMultiInstanceBody: boolean;
  /** Whether the element's expressions will be evaluated again, which happens when its incident is resolved. */
  readonly isRepeated: boolean;
  /** The local variables of the element and of the scopes around it. */
  readonly locals: readonly { readonly name: string; readonly elementId: string }[];
}

export interface InstanceState {
  /** The names of the variables in the root scope. */
  readonly variables: readonly string[];
  readonly tokens: readonly Token[];
  /** The open jobs. After a migration, their types may differ from those in the model. */
  readonly jobs?: readonly { readonly type: string; readonly elementId: string }[];
  /** The instance's open forms and called instances that keep an older version than their bindings would select. */
  readonly keptLinks?: readonly KeptLink[];
  /** The tasks whose forms a migration replaces. */
  readonly replacedFormIds?: readonly string[];
  readonly isCalled?: boolean;
  /** The variables and fields that exist in the root scope, limited to the paths that the analysis has requested. */
  readonly values?: readonly {
    readonly path: readonly string[];
    readonly type: 'string' | 'number' | 'boolean' | 'null' | 'object' | 'list' | 'unknown';
  }[];
}

/** Returns the state that the instance would have after a migration. */
export function withMappedIds(
  state: InstanceState,
  mappings: readonly { readonly sourceElementId: string; readonly targetElementId: string }[],
): InstanceState {
  const targetIds = new Map(mappings.map((each) => [each.sourceElementId, each.targetElementId]));
  const mapped = <Part extends { readonly elementId: string }>(part: Part): Part => ({
    ...part,
    elementId: targetIds.get(part.elementId) ?? part.elementId,
  });
  return {
    ...state,
    tokens: state.tokens.map((token) => ({ ...mapped(token), locals: token.locals.map(mapped) })),
    jobs: state.jobs?.map(mapped) ?? [],
  };
}
