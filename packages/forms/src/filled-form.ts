/** An open form. It accepts a person's entries, and determines what the form shows, computes and requires (ADR 139). */
import type { FeelRuntime } from '@grevy/feel';
import { ChangedForm } from './changed-form.js';
import { type FilledField, FilledRow } from './filled-field.js';
import { FormBudget } from './form-budget.js';
import { FormFeel, memoized } from './form-feel.js';
import { type FormField, hasRows, propertyOf } from './form-fields.js';
import { readVariable } from './form-json.js';
import { type FormLayout, layoutOf } from './form-layout.js';
import { Scope } from './form-state.js';
import { areEqual, LazyContext } from './form-values.js';
import { FORM_UPDATE_STEPS } from './limits.js';
import { OpenedForm } from './opened-form.js';

/** The JSON text of each variable, without white space. Masked values are placeholders. */
export type Variables = ReadonlyMap<string, string>;

export class FilledForm {
  readonly feel: FormFeel;
  readonly layout: FormLayout;
  readonly root: FilledRow;
  /** All fields in document order, excluding the fields in the rows of hidden lists. */
  fields: readonly FilledField[] = [];

  /**
   * Opens a form with the given variables.
   * @param hasMasks whether the server masks values. If it does not, the text that stands for a masked value has no special
   * meaning.
   * @throws Error if the form is invalid, or takes too long to evaluate
   */
  constructor(
    json: string,
    readonly variables: Variables,
    runtime: FeelRuntime,
    readonly hasMasks = true,
  ) {
    const budget = new FormBudget();
    budget.steps = FORM_UPDATE_STEPS;
    const layout = layoutOf(json, budget);
    if (layout === undefined)
      throw new Error('The form is no JSON object, is nested too deeply, or binds a variable twice');
    this.layout = layout;
    this.feel = new FormFeel(budget, runtime.nowMs, runtime.zone);
    const read = memoized((name: string) => readVariable(name, variables.get(name), budget, { hasMasks }));
    const openedForm = new OpenedForm(this.feel);
    const opened = new Scope(openedForm, layout, new LazyContext(read, () => [...variables.keys()]));
    this.root = new FilledRow({ openedForm, random: () => runtime.random() }, opened);
    this.update();
  }

  /**
   * Evaluates the form until no field changes. Call it after changing entries or rows.
   * @throws Error if computed fields never settle, or take too long
   */
  update(nowMs = this.feel.nowMs): void {
    this.feel.nowMs = nowMs;
    this.feel.budget.steps = FORM_UPDATE_STEPS;
    // Each round evaluates the fields in order. A field that reads a field further down the form can need up to two extra rounds
    // to get its final value.
    const settlingRounds = 2 * (this.layout.fields.length + 1);
    for (let round = 0; ; round++) {
      const changed = this.#evaluateRound();
      if (changed.length === 0) return;
      // A value that a person has entered may hide its own field. The field would then alternate between shown and hidden
      // forever, so the entered value is discarded.
      if (round > settlingRounds) for (const field of changed) if (field.isHidden) field.discardEntries();
      // Give up if the values never settle. The limit on rounds grows with the number of fields, because each row of a list may
      // depend on the next row, and so need one more round.
      if (round > 2 * settlingRounds + this.fields.length)
        throw new Error(`The field '${changed[0]?.path.join('.')}' depends on its own value`);
    }
  }

  /**
   * Returns the row that contains a component, or the root row of the form.
   * @param indexes the 1-based indexes of the rows that enclose the component
   */
  rowOf(component: FormField, indexes: readonly number[]): FilledRow | undefined {
    let list = component.parent;
    while (list !== undefined && !hasRows(list)) list = list.parent;
    if (list === undefined) return this.root;
    return this.rowOf(list, indexes.slice(0, -1))?.fields.get(list)?.rows[(indexes.at(-1) ?? 1) - 1];
  }

  /** Whether a component's own condition hides it. This includes groups and texts. */
  isHidden(component: FormField, indexes: readonly number[]): boolean {
    const row = this.rowOf(component, indexes);
    return (
      row === undefined ||
      this.feel.isMet(propertyOf(component, 'conditional.hide'), row.scope.lookup) === true
    );
  }

  /** Evaluates every field once, and returns the fields that have changed. */
  #evaluateRound(): readonly FilledField[] {
    const { opened } = this.root;
    const form = new ChangedForm(opened);
    this.fields = this.root.moveTo(new Scope(form, this.layout, opened.variables));
    for (const field of this.fields) form.values.set(field.instance, field.readValue);
    return this.fields.filter((field) => {
      const { instance, isHidden, readValue } = field;
      field.isHidden = instance.isHidden();
      field.change = field.evaluate(form);
      form.values.set(instance, field.readValue);
      return field.isHidden !== isHidden || !areEqual(field.readValue, readValue, this.feel.budget);
    });
  }
}
