/**
 * Shows the dry run of variable edits: which variables change, which inputs each failed element will get, and where an old value
 * remains.
 */
import type { CorrectedStep, CorrectedVariable, KeptValue } from '@grevy/api';
import { formatKeptValues, MASKED_CHANGE, withMaskedChangeOnce } from '@grevy/protocol/correction-words';
import type { ComponentChildren } from 'preact';
import { useContext, useEffect } from 'preact/hooks';
import { labelOf } from '@grevy/api/unknown-kind';
import { counted } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { Folded } from '../parts/folded.js';
import { Rejection } from '../server/request.js';
import { deniedChangeText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import { CurrentUser } from '../sign-in/permissions.js';
import type { Outcome, Preview } from './use-preview.js';

export interface DryRun {
  readonly changes: readonly CorrectedVariable[];
  readonly kept: readonly KeptValue[];
  readonly hasMoreKept: boolean;
  readonly steps?: readonly CorrectedStep[];
  readonly hasMoreSteps?: boolean;
}

const VERBS: Readonly<Record<CorrectedVariable['kind'], string>> = {
  CREATED: 'Creates',
  REPLACED: 'Replaces',
  REFRESHED: 'Refreshes the copy',
  REMOVED: 'Removes',
};

export function reasonOf(outcome: Outcome<DryRun> | undefined): Rejection['reason'] {
  return outcome?.error instanceof Rejection ? outcome.error.reason : undefined;
}

/**
 * Whether the dry run has a rejection or warning that the user has not seen, because they submitted before the preview was
 * updated.
 */
export async function hasUnseenWarning(preview: Preview<DryRun>): Promise<boolean> {
  if (preview.isCurrent) return false;
  const outcome = await preview.reload();
  return reasonOf(outcome) !== undefined || (outcome.result?.kept.length ?? 0) > 0;
}

/**
 * Awaits the request, and returns whether the server rejected it for a reason that the preview can display. In that case the
 * preview has been reloaded, and shows the reason with its remedies. Any other error is thrown.
 */
export async function isRejectedInPreview(
  request: Promise<unknown>,
  preview: Preview<DryRun>,
): Promise<boolean> {
  try {
    await request;
    return false;
  } catch (error) {
    if (reasonOf({ error }) !== undefined && reasonOf(await preview.reload()) !== undefined) return true;
    throw error;
  }
}

interface EditPreviewProps {
  readonly preview: Preview<DryRun>;
  readonly processId: string | undefined;
  readonly nameOf: (elementId: string) => string;
  readonly refreshesCopies: boolean;
  /**
   * Called when the user toggles the checkbox that also updates the local copies of the edited variables. If it is undefined,
   * that checkbox is not shown.
   */
  readonly onRefreshCopies: ((isOn: boolean) => void) | undefined;
  /** Reloads the fields after somebody else has changed one of their values. */
  readonly onReload: () => void;
  /** Additional checkboxes to show in the preview. */
  readonly children?: ComponentChildren;
}

export function EditPreview({
  preview,
  processId,
  nameOf,
  refreshesCopies,
  onRefreshCopies,
  onReload,
  children,
}: EditPreviewProps) {
  const { outcome, isCurrent } = preview;
  const mayModify = deniedChangeText(useContext(CurrentUser), NEEDS.moveTokens(processId)) === undefined;
  // Keeps the focused field in view, because a preview that has grown could cover it.
  useEffect(() => {
    document
      .querySelector(':is(.value-field, .new-variable .field):focus-within')
      ?.scrollIntoView({ block: 'nearest' });
  }, [outcome]);
  if (outcome === undefined) return null;
  const { result, error } = outcome;
  const kept = (result?.kept ?? []).map((each) => ({ ...each, elementId: nameOf(each.elementId) }));
  return (
    <section class="edit-preview" aria-label="Preview" aria-busy={!isCurrent} aria-live="polite" tabIndex={0}>
      <h3>Preview</h3>
      {result === undefined && <p class="red">{formatRejection(error, mayModify)}</p>}
      {formatKeptValues(kept, mayModify).map((warning, index) => (
        <p key={index} class="warning">
          {warning}.
        </p>
      ))}
      {result?.hasMoreKept === true && <p class="warning">More may keep an old value than can be listed.</p>}
      {reasonOf(outcome)?.kind === 'UNEXPECTED_VALUE' && (
        <button type="button" onClick={onReload}>
          Load the current values
        </button>
      )}
      {onRefreshCopies !== undefined &&
        (!refreshesCopies ||
          result === undefined ||
          result.changes.some(({ kind }) => kind === 'REFRESHED')) && (
          <Choice isOn={refreshesCopies} onChange={onRefreshCopies}>
            Also refresh the copies of running steps and called processes
          </Choice>
        )}
      {children}
      {result !== undefined && <Effects dryRun={result} nameOf={nameOf} />}
    </section>
  );
}

function Effects({ dryRun, nameOf }: { dryRun: DryRun; nameOf: EditPreviewProps['nameOf'] }) {
  const { changes, steps = [], hasMoreSteps } = dryRun;
  return (
    <>
      {steps.map((step, index) => (
        <StepInputs
          key={step.incidentKey}
          step={step}
          name={`${nameOf(step.elementId)}${steps.length > 1 ? ` (${index + 1} of ${steps.length})` : ''}`}
        />
      ))}
      {hasMoreSteps === true && <p class="soft">The inputs of further items are not shown.</p>}
      {changes.map(({ kind, name, path = name, elementId, count, lostFields }, index) => (
        <p key={index} class="soft">
          {labelOf(VERBS, kind)} <bdi>{path}</bdi> in {count > 1 && `${counted(count, 'instance')} of `}
          {nameOf(elementId)}
          {lostFields.length > 0 && `, which loses ${lostFields.join(', ')}`}.
        </p>
      ))}
    </>
  );
}

function StepInputs({ step: { inputs, isIncomplete }, name }: { step: CorrectedStep; name: string }) {
  const changed = withMaskedChangeOnce(inputs).filter(({ isChanged }) => isChanged);
  const same = inputs.filter(({ isChanged }) => !isChanged);
  return (
    <div>
      <p>
        {changed.length > 0
          ? `${name} gets:`
          : `No ${isIncomplete ? 'listed ' : ''}input of ${name} changes.`}
      </p>
      <Inputs inputs={changed} />
      {same.length > 0 && (
        <Folded summary={counted(same.length, 'unchanged input')}>
          <Inputs inputs={same} />
        </Folded>
      )}
      {isIncomplete && <p class="soft">Some inputs are not shown.</p>}
    </div>
  );
}

function Inputs({ inputs }: Pick<CorrectedStep, 'inputs'>) {
  return (
    <ul class="step-inputs">
      {inputs.map(({ path, before, after, isChanged }) => (
        <li key={path}>
          <bdi>{path}</bdi>:{' '}
          {!(isChanged && before === after) && (
            <bdi class={isChanged ? 'soft' : ''}>{before ?? 'missing'}</bdi>
          )}
          {isChanged && before !== after && ' → '}
          {isChanged && <bdi class="after">{before === after ? MASKED_CHANGE : (after ?? 'missing')}</bdi>}
        </li>
      ))}
    </ul>
  );
}

interface ChoiceProps {
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly children: ComponentChildren;
}

export function Choice({ isOn, onChange, children }: ChoiceProps) {
  return (
    <label class="edit-choice">
      <input
        type="checkbox"
        checked={isOn}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
      />
      <span>{children}</span>
    </label>
  );
}
