/** The state of a form after it was opened, when its fields may have values that differ from their variables. */
import type { FeelValue } from '@grevy/feel';
import { type FormFeel, memoized } from './form-feel.js';
import type { FieldInstance, FormState, Scope } from './form-state.js';

export class ChangedForm implements FormState {
  readonly feel: FormFeel;
  readonly values = new Map<FieldInstance, FeelValue>();
  #computing: { readonly old: FieldInstance; readonly instance: FieldInstance } | undefined;

  readonly isFilteredOut: FormState['isFilteredOut'] = memoized((instance) => {
    // The result is cached for all fields, so it must not depend on which field is being computed at the moment. `#computing`
    // names that field, and is therefore unset while the result is determined.
    const computing = this.#computing;
    this.#computing = undefined;
    const isHidden = instance.isHidden(instance.scope.unfilteredLookup);
    this.#computing = computing;
    return isHidden;
  });

  constructor(readonly opened: Scope) {
    this.feel = opened.state.feel;
  }

  read(instance: FieldInstance): FeelValue {
    if (instance === this.#computing?.instance) return this.#computing.old.shown;
    const value = this.values.get(instance);
    return value === undefined ? instance.shown : value;
  }

  /**
   * Runs `compute`, which evaluates a computed form field. If the field's expression reads the field itself, it sees the value
   * from when the form was opened. Otherwise `count + 1` would grow with each evaluation, and the expected value would depend on
   * the submitted value, which may be forged.
   */
  computing<Result>(old: FieldInstance, instance: FieldInstance, compute: () => Result): Result {
    this.#computing = { old, instance };
    const result = compute();
    this.#computing = undefined;
    return result;
  }
}
