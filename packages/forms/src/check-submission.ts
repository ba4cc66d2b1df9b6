/** Holds the variables of a start or a completion to its form: only what a person can submit in the page passes (ADR 139). */
import { type FeelRuntime, type FeelValue, LimitExceeded } from '@grevy/feel';
import { FormBudget } from './form-budget.js';
import { FormFeel, memoized } from './form-feel.js';
import { pathOfPointer, PLACEHOLDER, readValue, readVariable, writeValue } from './form-json.js';
import { layoutOf } from './form-layout.js';
import { Scope } from './form-state.js';
import { childOf, LazyContext, Masked, MaskedPart, namesOf, type Value } from './form-values.js';
import { MAX_VIOLATION_PATH_CHARACTERS } from './limits.js';
import { OpenedForm } from './opened-form.js';
import { SubmittedForm, type Violation } from './submitted-form.js';

export type { Violation };

export interface Submission {
  /** The JSON text of the form. */
  readonly form: string;
  /** The variables that the form is opened with: those that the task sees, and none for a start form. */
  readonly shown: (name: string) => string | undefined;
  /** A JSON object without white space. */
  readonly submitted: string;
  /** A JSON object. For the JSON Pointer to each placeholder in `submitted`, it has the pointer to a masked value in `shown`. */
  readonly keptValues?: string;
  readonly runtime: FeelRuntime;
  /** Whether the pages get a placeholder for a variable or property of this name. Without masks, it is undefined. */
  readonly isMasked?: ((name: string) => boolean) | undefined;
}

/** The browser's time zone is not known. One of these has the same date. */
const ZONES = ['UTC', '-12:00', '+14:00'];

/** @returns no violation if the submission is accepted */
export function checkSubmission(submission: Submission): readonly Violation[] {
  try {
    return violationsOf(submission).map(({ field, message }) => ({
      field: field.slice(0, MAX_VIOLATION_PATH_CHARACTERS),
      message,
    }));
  } catch (error) {
    // A chain of hundreds of fields that depend on each other can overflow the stack before it spends the budget.
    if (!(error instanceof LimitExceeded || error instanceof RangeError)) throw error;
    return [{ field: '', message: 'they are too large or too complex to be checked' }];
  }
}

function violationsOf({
  form,
  shown,
  submitted,
  keptValues = '{}',
  runtime,
  isMasked,
}: Submission): readonly Violation[] {
  const budget = new FormBudget(runtime.budget?.onSpent);
  const layout = layoutOf(form, budget);
  if (layout === undefined) return [{ field: '', message: 'the form is invalid' }];
  const hasMasks = isMasked !== undefined || keptValues !== '{}';
  const options = { hasMasks, ...(isMasked && { isMasked }) };
  const before = memoized((name: string) => readVariable(name, shown(name), budget, options));
  const keptValueAt = keptValuesIn(before, keptValues, budget);
  let malformed: Violation | undefined;
  const sent = readValue(submitted, budget, {
    onDuplicate: (name) => (malformed ??= { field: name, message: 'occurs twice' }),
    onPlaceholder: (pointer) => {
      if (!hasMasks) return PLACEHOLDER;
      const kept = keptValueAt(pointer);
      if (!(kept instanceof Masked) || kept instanceof MaskedPart)
        malformed ??= { field: '', message: `they have the placeholder "${PLACEHOLDER}"` };
      return kept;
    },
  });
  if (malformed !== undefined) return [malformed];
  const after = (name: string): Value =>
    childOf(sent, name) === undefined ? before(name) : childOf(sent, name);
  let first: readonly Violation[] | undefined;
  for (const zone of ZONES) {
    const feel = new FormFeel(budget, runtime.nowMs, zone);
    const openedForm = new OpenedForm(feel);
    const opened = new Scope(openedForm, layout, new LazyContext(before, () => []));
    const submittedForm = new SubmittedForm(openedForm, opened);
    const filled = new Scope(submittedForm, layout, new LazyContext(after, () => namesOf(sent)));
    const violations = submittedForm.violationsOf(opened, filled);
    if (violations.length === 0 || !feel.readsClock) return violations;
    first ??= violations;
  }
  return first ?? [];
}

/** The variables of an accepted submission, with the masked values in place of their placeholders. */
export function withKeptValues({
  shown,
  submitted,
  keptValues = '{}',
}: Pick<Submission, 'shown' | 'submitted' | 'keptValues'>): string {
  const budget = new FormBudget();
  const options = { keepsNumberTexts: true };
  const before = memoized((name: string) => readVariable(name, shown(name), budget, options));
  return writeValue(
    readValue(submitted, budget, { ...options, onPlaceholder: keptValuesIn(before, keptValues, budget) }),
  );
}

/** @returns the value that the placeholder at a JSON Pointer stands for, or null */
function keptValuesIn(
  variables: (name: string) => Value,
  keptValues: string,
  budget: FormBudget,
): (pointer: string) => FeelValue {
  const sources = readValue(keptValues, budget);
  return (pointer) => {
    budget.spend('character', pointer.length);
    const source = childOf(sources, pointer);
    const [name, ...path] = typeof source === 'string' ? pathOfPointer(source) : [];
    return name === undefined ? null : (path.reduce(childOf, variables(name)) ?? null);
  };
}

/** The reason of the INVALID_ARGUMENT rejection. The task list recognizes this text, and reads the fields from it. */
export function formatViolations(violations: readonly Violation[]): string {
  const parts = violations.map(({ field, message }) => (field === '' ? message : `'${field}' ${message}`));
  return `Expected the variables to match the form, but ${parts.join('; ')}`;
}
