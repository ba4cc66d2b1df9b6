/** The size and time limits of the web pages. */

/** The time limit for the automatic layout of a diagram. After it, the page shows the diagram as it was deployed. */
export const MAX_LAYOUT_MS = 2_000;

/** The number of layout steps that always run, even if `MAX_LAYOUT_MS` has passed. An element takes about two steps. */
export const MIN_LAYOUT_STEPS = 1_000;

/** The deepest level to which JSON is indented. Without a limit, the number of spaces would grow with the square of the depth. */
export const MAX_JSON_INDENT = 32;

/** How long the user must pause typing before a dialog sends a dry run. */
export const PREVIEW_DEBOUNCE_MS = 400;

/** The most variables that an editing dialog loads. */
export const MAX_EDITED_VARIABLES = 500;

/** The most fields that a dialog shows at once. The user finds further fields with a filter. */
export const MAX_SHOWN_FIELDS = 200;

/** The deepest nesting at which "Edit variables" shows separate fields. A deeper value is edited as JSON. */
export const MAX_FIELD_DEPTH = 32;

/**
 * How many instances a substring search examines in each round. The matches are shown after each round, and a final round runs up
 * to the server's own limit.
 */
export const SEARCHED_INSTANCES_BY_ROUND: readonly number[] = [1_000, 5_000, 20_000];
