/** The limits of forms. */

/**
 * The budget for checking one submission against its form (`total`), and the cost of each kind of work outside FEEL, all in FEEL
 * steps (ADR 139). A submission that exceeds the budget is rejected.
 */
export const FORM_CHECK_STEPS = {
  total: 3_000_000,
  copiedValue: 2,
  value: 6,
  field: 20,
  characterClass: 2_000,
  character: 1 / 16,
};

/** The maximum depth of a field, counting its path segments and enclosing groups. A deeper form rejects every submission. */
export const MAX_FORM_DEPTH = 100;

/** The maximum number of violations that a rejection lists, and the maximum length of each violation's path. */
export const MAX_FORM_VIOLATIONS = 20;
export const MAX_VIOLATION_PATH_CHARACTERS = 200;

/**
 * The maximum characters of expressions and keys that are checked for warnings in one form. The rest of the form is not checked.
 */
export const MAX_CHECKED_FORM_CHARACTERS = 200_000;

/**
 * The budget, in FEEL steps, for updating an open form after a user's input. It is larger than the budget for checking a
 * submission, because an update evaluates every rule several times instead of once.
 */
export const FORM_UPDATE_STEPS = 20 * FORM_CHECK_STEPS.total;

/**
 * The read model also hides a masked value where it occurs inside a longer string, but only if the value has at least this many
 * characters.
 */
export const MIN_HIDDEN_PART_LENGTH = 3;

/**
 * If a text contains only the beginning of a masked value, the read model hides that beginning if it has at least this many
 * characters.
 */
export const MIN_HIDDEN_BEGINNING_LENGTH = 16;
