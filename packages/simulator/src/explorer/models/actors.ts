/** Adds mappings that store the results of `started by()` and `completed by()` in variables, which oracles/actors.ts checks. */
import type { Drawing } from './drawing.js';
import { ACTORS_VARIABLE, COMPLETER_VARIABLE } from './names.js';
import { isActivity, setAttributes } from './process-graph.js';

/**
 * Adds mappings that call `started by()` and `completed by()` to a generated process. Call this after all user tasks have been
 * added, because one expression lists their IDs.
 */
export function askForActors({ dice, graph }: Drawing): void {
  if (!dice.uses('actors', 0.8)) return;
  const tasks = graph.elements.filter(({ type }) => type === 'userTask');
  const ids = JSON.stringify(tasks.map(({ id }) => id));
  const source = `=[started by(), for id in ${ids} return [id, completed by(id)]]`;
  // Call activities get no such input mapping. The called process would inherit the variable, and return it to the caller.
  for (const activity of graph.elements.filter((each) => isActivity(each) && each.type !== 'callActivity'))
    setAttributes(activity, { [`in.${ACTORS_VARIABLE}`]: source });
  for (const task of dice.someOf(tasks, 0.4))
    setAttributes(task, { [`out.${COMPLETER_VARIABLE}`]: '=completed by()' });
}
