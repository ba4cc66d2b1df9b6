/** Finds the variables in which a correction request overwrites a masked value, which the caller cannot see (spec 13 §9.7). */
import { documentEntries, MAX_PATH_STEPS } from '@grevy/protocol';
import type { CorrectionReport } from '@grevy/protocol/correction-report';
import { JsonTree } from '@grevy/protocol/json-tree';
import type { SentValues, ShownVariable } from './shown-variables.js';

/**
 * Returns the names of the variables in which the request overwrites a masked value, which could be an attempt to guess it. The
 * list has undefined in place of a name if the variable is too large for the report, or if the caller may not read it.
 */
export function guessedVariables(
  { edits }: CorrectionReport,
  variables: readonly (ShownVariable | undefined)[],
  { edits: sent = [], variables: global, localVariables = [] }: SentValues,
): readonly (string | undefined)[] {
  const documents = [global ?? [], localVariables.map((local) => local.variables)].flat();
  const wholes = Map.groupBy(
    documents.flatMap((document) => documentEntries(document)),
    ([name]) => name,
  );
  return edits.flatMap(({ edit, part }) => {
    const own = edit === undefined ? undefined : sent[edit];
    // An edit that only compares overwrites nothing, and is rejected if it expects the real value of a mask.
    if (own !== undefined && own.value === undefined && own.unset !== true) return [];
    const variable = part && variables[part.variable];
    if (part === undefined || variable === undefined) return [undefined];
    const { name, before } = variable;
    if (!before.isMaskedAt(part.path)) return [];
    const given = edit === undefined ? wholes.get(name) : undefined;
    const isKept = given?.every(([, value]) =>
      keepsMaskedParts(new JsonTree(value), before.shown, before.real),
    );
    return isKept === true ? [] : [name];
  });
}

/**
 * Whether the value in a request (`given`) leaves all masked parts of a variable untouched, by repeating their placeholders.
 * `shown` is the masked value that the caller sees, and `real` is the stored value.
 */
function keepsMaskedParts(
  given: JsonTree | undefined,
  shown: JsonTree | undefined,
  real: JsonTree | undefined,
  depth = 0,
): boolean {
  if (shown === undefined || real === undefined || depth > MAX_PATH_STEPS) return false;
  if (shown.text === real.text) return true;
  if (!shown.isObject && !shown.isList) return given?.text === shown.text;
  return [...real.children].every(([step, child]) =>
    keepsMaskedParts(given?.children.get(step), shown.children.get(step), child, depth + 1),
  );
}
