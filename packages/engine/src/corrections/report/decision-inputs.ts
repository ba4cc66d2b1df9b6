/**
 * Checks whether a decision may have read a variable. The state does not say which version of the decision was evaluated, so all
 * deployed versions are searched.
 */
import type { Expression } from '@grevy/bpmn';
import { decodeUtf8, memoize } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import type { Processing } from '../../kernel/processing.js';
import { MAX_SEARCHED_DECISION_BYTES } from '../../limits.js';
import { tenantScoped } from '../../state/process-definition.js';
import type { Part } from '../links.js';

type Words = ReadonlySet<string> | undefined;

const wordsByDecision = memoize((_processing: Processing) => new Map<string, Words>());

/**
 * Whether a decision may read the changed parts of a variable, judged by a text search for its name in the decision's DMN files.
 * A match in `count(name)` is ignored unless the number of list items may change. A name with special characters always gives
 * true, because it can be written in several ways.
 */
export function mayReadVariable(
  scope: ElementContext,
  decisionId: Expression,
  name: string,
  parts: readonly Part[],
): boolean {
  if (parts.length === 0) return false;
  if (decisionId.kind !== 'static' || !/^\w+$/.test(name)) return true;
  const id = tenantScoped(scope.value.tenantId, decisionId.text);
  const known = wordsByDecision(scope.processing);
  if (!known.has(id)) known.set(id, wordsOf(scope.processing, id));
  const words = known.get(id);
  const mayChangeCount = parts.some(({ path }) => path.length === 0);
  return words === undefined || words.has(name) || (mayChangeCount && words.has(`count(${name})`));
}

/** Returns the DMN files of all deployed versions of a decision. A decision whose ID is computed has none. */
export function filesOfDecision(
  { processing: { state }, value }: ElementContext,
  decisionId: Expression,
): readonly Uint8Array[] {
  if (decisionId.kind !== 'static') return [];
  const keys = state.decisionVersions.get(tenantScoped(value.tenantId, decisionId.text))?.keys ?? [];
  return keys.flatMap(
    (key) =>
      state.decisionRequirements.get(state.decisions.getOrThrow(key).value.decisionRequirementsKey)?.value
        .resource ?? [],
  );
}

/** Returns the words in all deployed versions of a decision, or undefined if some version cannot be searched. */
function wordsOf({ state }: Processing, id: string): Words {
  const keys = state.decisionVersions.get(id)?.keys;
  if (keys === undefined) return undefined;
  const words = new Set<string>();
  let bytes = 0;
  for (const [index, key] of keys.entries()) {
    const { decisionRequirementsKey, version } = state.decisions.getOrThrow(key).value;
    const file = state.decisionRequirements.get(decisionRequirementsKey)?.value.resource;
    bytes += file?.length ?? 0;
    const text = file === undefined || bytes > MAX_SEARCHED_DECISION_BYTES ? undefined : decodeUtf8(file);
    // Give up if the file is UTF-16, which shows as null characters. Also give up if a version was deleted, which shows as a gap
    // in the version numbers.
    if (text === undefined || text.includes('\0') || version !== index + 1) return undefined;
    for (const word of text.match(/count\(\w+\)|\w+/g) ?? []) words.add(word);
  }
  return words;
}
