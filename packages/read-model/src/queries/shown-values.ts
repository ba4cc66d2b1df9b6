/**
 * Masks the old and new variable values in the report of a correction. The values are passed in with the query, because the read
 * model may not have them.
 */
import { scalarsIn } from '../masking/json-tokens.js';
import { HIDDEN } from '../masking/masked-names.js';
import { MaskedValues, UNKNOWN_VALUES } from '../masking/masked-values.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { askOwnerOfInstance, type QueryDefinition } from './query-definition.js';

/** The values of a variable before and after a correction, as JSON text. A value is null if the variable does not exist. */
export interface ChangedValue {
  readonly name: string;
  readonly before: string | null;
  readonly after: string | null;
}

export interface ShownValuesQuery {
  readonly processInstanceKey: string;
  readonly variables: readonly ChangedValue[];
  /**
   * The values that the caller has sent. A value for a path such as `a.b` is given as the variable `a` with the JSON `{"b":
   * value}`.
   */
  readonly given: readonly { readonly name: string; readonly value: string }[];
}

/** Masks the changed values. The caller must have checked the permission. */
export const SHOWN_VALUES: QueryDefinition<ShownValuesQuery, readonly ChangedValue[]> = {
  permission: READ_INSTANCES,
  run: (_database, { variables }) => variables,
  merge: askOwnerOfInstance,
  async mask(variables, { processInstanceKey, given }, { names, unmasked }) {
    const [mask] = await unmasked.maskedValues([processInstanceKey], false);
    const { values = [], independentTexts = [], isTooLarge = false } = mask ?? {};
    const stored = [
      ...values,
      ...variables.flatMap(({ name, before }) => (before === null ? [] : names.valuesIn(name, before))),
    ];
    const sent = given.flatMap(({ name, value }) => names.valuesIn(name, value));
    // Values that the caller has sent in unmasked variables are shown even if they equal a masked value. If they were hidden, the
    // caller could send a guess and learn from the preview that it was right.
    const own = given.flatMap(({ name, value }) =>
      names.has(name) ? [] : scalarsIn(names.hideFieldsIn(value)),
    );
    const masks = (known: readonly string[], independent: readonly string[]) =>
      isTooLarge ? UNKNOWN_VALUES : new MaskedValues([...new Set(known)], () => independent);
    const [ofBefore, ofAfter] = [
      masks(stored, independentTexts),
      masks([...stored, ...sent], [...independentTexts, ...own]),
    ];
    const shown = (name: string, json: string | null, hidden: MaskedValues) =>
      json === null ? null : names.has(name) ? HIDDEN : hidden.hideInJson(json, names);
    return variables.map(({ name, before, after }) => ({
      name,
      before: shown(name, before, ofBefore),
      after: shown(name, after, ofAfter),
    }));
  },
};
