/** Lets a process write down what `started by` and `completed by` give, for oracles/actors.ts. */
import type { Drawing } from './drawing.js';
import { ACTORS_VARIABLE, COMPLETER_VARIABLE } from './names.js';
import { isActivity, setAttributes } from './process-graph.js';

/** The last edit of a version, because it names all user tasks. */
export function askForActors({ dice, graph }: Drawing): void {
  if (!dice.uses('actors', 0.8)) return;
  const tasks = graph.elements.filter(({ type }) => type === 'userTask');
  const ids = JSON.stringify(tasks.map(({ id }) => id));
  const source = `=[started by(), for id in ${ids} return [id, completed by(id)]]`;
  // A call activity also gets such a variable from its process.
  for (const activity of graph.elements.filter((each) => isActivity(each) && each.type !== 'callActivity'))
    setAttributes(activity, { [`in.${ACTORS_VARIABLE}`]: source });
  for (const task of dice.someOf(tasks, 0.4))
    setAttributes(task, { [`out.${COMPLETER_VARIABLE}`]: '=completed by()' });
}
