/** Lets the events that catch all errors write down what `caught error` gives, for oracles/caught-errors.ts. */
import type { Drawing } from './drawing.js';
import { ERROR_VARIABLE } from './names.js';
import { setAttributes } from './process-graph.js';

export function askForCaughtErrors({ graph }: Drawing): void {
  for (const event of graph.elements.filter(({ attributes }) => attributes.get('error') === '*'))
    setAttributes(event, { [`out.${ERROR_VARIABLE}`]: '=caught error()' });
}
