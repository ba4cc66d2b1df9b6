/** Limits of the pages. */

/** A page stops completing a diagram after so long, and shows the diagram as it was deployed. */
export const MAX_LAYOUT_MS = 2_000;

/** The steps of a layout that are done however busy the machine is. An element takes about two. */
export const MIN_LAYOUT_STEPS = 1_000;

/** Deeper levels of a value are not indented further, because the spaces would grow with the square of the depth. */
export const MAX_JSON_INDENT = 32;
