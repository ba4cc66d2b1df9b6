/**
 * Sums up and formats what the requests of one command have changed or would change, and which local copies of the edited
 * variables keep their old value.
 */
import type { CorrectedStep, CorrectedVariable, KeptValue } from '@grevy/api';
import { formatKeptValues, MASKED_CHANGE, withMaskedChangeOnce } from '@grevy/protocol/correction-words';
import { entryOf } from '@grevy/api/unknown-kind';
import { MAX_PREVIEWED_STEPS } from '../../limits.js';
import { counted } from '../../terminal/counted.js';
import { formatText } from '../../terminal/format-text.js';
import type { Report } from '../instances/batch-operation.js';
import { type Edit, withArticle } from './edit-arguments.js';
import { typeOfJson } from './stored-types.js';

export interface EditResult {
  readonly changes: readonly CorrectedVariable[];
  readonly kept: readonly KeptValue[];
  readonly hasMoreKept: boolean;
  readonly steps?: readonly CorrectedStep[] | undefined;
  readonly hasMoreSteps?: boolean | undefined;
}

const VERBS: Readonly<Record<CorrectedVariable['kind'], readonly [done: string, planned: string]>> = {
  CREATED: ['Created', 'Would create'],
  REPLACED: ['Replaced', 'Would replace'],
  REFRESHED: ['Refreshed', 'Would refresh'],
  REMOVED: ['Removed', 'Would remove'],
};

const REFRESH_ADVICE = 'Leave out --no-refresh-copies to give these copies the new value.';

export function reportOf(results: readonly EditResult[], edits: readonly Edit[], isDryRun: boolean): Report {
  if (results.length === 0) return { lines: [], fields: {} };
  const changes = summed(results.flatMap((result) => result.changes));
  const kept = summed(results.flatMap((result) => result.kept));
  const hasMoreKept = results.some((result) => result.hasMoreKept);
  const allSteps = isDryRun ? results.flatMap((result) => result.steps ?? []) : [];
  const steps = allSteps.slice(0, MAX_PREVIEWED_STEPS);
  const hasMoreSteps =
    isDryRun && (steps.length < allSteps.length || results.some((result) => result.hasMoreSteps === true));
  const lines = [
    ...changes.map((change) => formatChange(change, edits, isDryRun)),
    ...(changes.length === 0 ? [`The variables ${isDryRun ? 'have' : 'had'} these values already.`] : []),
    ...[
      ...Map.groupBy(steps, ({ elementId, inputs, isIncomplete }) =>
        JSON.stringify([elementId, inputs, isIncomplete]),
      ).values(),
    ].flatMap(formatSteps),
    ...(hasMoreSteps ? ['The inputs of further steps are not shown.'] : []),
  ];
  return {
    // Escape each line, because names and values come from an instance's data and may contain line breaks.
    lines: lines.map(formatText),
    warnings: formatKept(kept, hasMoreKept, isDryRun).map(formatText),
    fields: {
      variables: changes,
      kept,
      hasMoreKept,
      ...(steps.length > 0 && { steps, hasMoreSteps }),
    },
  };
}

export function formatKept(
  kept: readonly KeptValue[],
  hasMore: boolean,
  isDryRun: boolean,
): readonly string[] {
  return [
    ...formatKeptValues(kept).map((warning) => `${warning}.`),
    ...(hasMore ? ['More may keep an old value than can be listed.'] : []),
    ...(isDryRun && kept.some(({ isRefreshable }) => isRefreshable) ? [REFRESH_ADVICE] : []),
  ];
}

/** Merges the entries that differ only in their instances, and adds up their counts. */
function summed<Entry extends { readonly count: number }>(entries: readonly Entry[]): readonly Entry[] {
  const groups = Map.groupBy(entries, (entry) => JSON.stringify({ ...entry, count: 0, scopeKey: '' }));
  return [...groups.values()].map((group) =>
    group.reduce((sum, { count }) => ({ ...sum, count: sum.count + count })),
  );
}

/** Formats one change of a variable. The text shows only the type of the new value, because the variable may be a masked one. */
function formatChange(change: CorrectedVariable, edits: readonly Edit[], isDryRun: boolean): string {
  const { kind, name, path, elementId, count, lostFields, hasMoreLostFields } = change;
  const where = count === 1 ? elementId : `${counted(count, 'instance')} of ${elementId}`;
  const type = typeOfJson(edits.find((edit) => edit.path === path)?.value ?? '');
  const value = type === undefined ? '' : ` with ${withArticle(type)}`;
  const done = `${entryOf(VERBS, kind, () => ['Changed', 'Would change'] as const)[isDryRun ? 1 : 0]} ${path ?? name} in ${where}${value}.`;
  const lost = `${done} It ${isDryRun ? 'would lose' : 'has lost'}`;
  if (lostFields.length === 0) return hasMoreLostFields ? `${lost} fields.` : done;
  const noun = lostFields.length === 1 ? 'field' : 'fields';
  return `${lost} the ${noun} ${lostFields.join(', ')}${hasMoreLostFields ? ' and more' : ''}.`;
}

/**
 * Formats the input variables of a group of element instances that all have the same inputs. Only the first instance is shown,
 * followed by the number of the others.
 */
function formatSteps([step, ...others]: readonly CorrectedStep[]): readonly string[] {
  if (step === undefined) return [];
  const { elementId, elementInstanceKey, inputs, isIncomplete } = step;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  const isReached = isIncomplete || inputs.some((input) => input.isChanged);
  return [
    `Inputs of ${elementId} (key ${elementInstanceKey}${more})${isReached ? '' : ', of which none changes'}:`,
    ...withMaskedChangeOnce(inputs).map(({ path, before, after, isChanged }) =>
      isChanged
        ? `* ${path}: ${before === after ? MASKED_CHANGE : `${before ?? '(missing)'} -> ${after ?? '(missing)'}`}`
        : `  ${path}: ${before ?? '(missing)'}`,
    ),
    ...(isIncomplete ? ['  Some inputs are not shown.'] : []),
  ];
}
