/** Replaces the placeholders of masked values in a variable that an operator sets (spec 13 §9.7). */
import { type Masks, withStoredValues } from '@grevy/forms';
import { type JsonText, type Key, patternOfMaskedNames } from '@grevy/protocol';
import { mayHaveHiddenPart, scalarsOf } from '@grevy/protocol/masked-placeholder';
import { CorrectionRejection } from '../../corrections/rejection.js';
import type { EngineState } from '../../state/engine-state.js';

interface MaskedCommand {
  readonly maskedVariables: readonly string[];
  readonly reportsResult?: boolean;
}

/** Caches the masks of each scope per command, because one command may set thousands of variables in a scope. */
const MASKS_OF_COMMANDS = new WeakMap<MaskedCommand, Map<Key, Masks>>();

/**
 * Returns the masked values that are visible from a scope, including those of enclosing scopes and calling instances. Returns
 * undefined if the command's list of masked names is empty.
 */
export function masksAt(state: EngineState, scopeKey: Key, command: MaskedCommand): Masks | undefined {
  if (command.maskedVariables.length === 0) return undefined;
  const known = MASKS_OF_COMMANDS.get(command) ?? new Map<Key, Masks>();
  MASKS_OF_COMMANDS.set(command, known);
  const masks = known.get(scopeKey) ?? readMasks(state, scopeKey, command);
  known.set(scopeKey, masks);
  return masks;
}

function readMasks(
  state: EngineState,
  scopeKey: Key,
  { maskedVariables, reportsResult }: MaskedCommand,
): Masks {
  const names = patternOfMaskedNames(maskedVariables);
  const outerOf = (key: Key) =>
    state.parentScopeOf(key) ?? state.elementInstances.get(key)?.value.parentElementInstanceKey;
  const values = new Set<string>();
  for (let key: Key | undefined = scopeKey; key !== undefined; key = outerOf(key)) {
    const variables = state.localVariables(key).map(({ name, value }) => [name, value] as const);
    for (const { text, isMasked } of scalarsOf(variables, names)) if (isMasked) values.add(text);
  }
  // Whether the placeholder `(hidden)` may be stored as ordinary text. That is forbidden in corrections and edits, because a
  // person sends them and may have copied the placeholder from another instance by mistake.
  const allowsOwnText = reportsResult !== true;
  return { names, values: [...values].sort((one, other) => other.length - one.length), allowsOwnText };
}

export function keepMaskedValues(
  name: string,
  given: JsonText,
  stored: JsonText | undefined,
  masks?: Masks,
): JsonText | CorrectionRejection {
  const kept = mayHaveHiddenPart(given)
    ? withStoredValues(given, stored, masks && { ...masks, name })
    : given;
  // The cast is safe, because the JSON text was assembled from canonical JSON and so is canonical too.
  if (typeof kept === 'string') return kept as JsonText;
  return new CorrectionRejection({ kind: 'UNRESOLVED_PLACEHOLDER', name, problem: kept.problem });
}
