/**
 * Adds mappings that store `caught error()` in a variable at every catch-all error event, which oracles/caught-errors.ts checks.
 */
import type { Drawing } from './drawing.js';
import { ERROR_VARIABLE } from './names.js';
import { setAttributes } from './process-graph.js';

export function askForCaughtErrors({ graph }: Drawing): void {
  for (const event of graph.elements.filter(({ attributes }) => attributes.get('error') === '*'))
    setAttributes(event, { [`out.${ERROR_VARIABLE}`]: '=caught error()' });
}
