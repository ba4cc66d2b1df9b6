/**
 * Finds user tasks that can be open at the same time, and whose forms edit the same variables. A form opens with the current
 * values of its variables, so the second person sees the first one's answer as their own, or is told that the data has changed.
 */
import { Budget } from '../budget.js';
import type { DataFlow } from '../data-flow.js';
import type { ElementData } from '../element-data.js';
import { ParallelBranches, parallelLoopsAround } from '../parallel-branches.js';
import type { Variable, VariableScope } from '../variable.js';
import type { Mistake } from './mistake.js';
import { ownCopyMapping } from './shared-variables.js';

export function* sharedAnswers(flow: DataFlow): Generator<Mistake> {
  // This analysis gets its own work budget, like that of `sharedVariables`.
  const budget = new Budget();
  const tasks = flow.models.elements.filter(
    ({ element, form }) => element.elementType === 'USER_TASK' && form,
  );
  for (const [process, ofProcess] of Map.groupBy(tasks, (task) => task.process)) {
    const branches = ofProcess.length > 1 ? new ParallelBranches(process, budget) : undefined;
    for (const [index, task] of ofProcess.entries()) {
      const beside = new Set(branches?.beside(task.element).map(([other]) => other));
      const earlier = ofProcess.slice(0, index).filter(({ element }) => beside.has(element));
      const mistake = sharedByItems(task, flow) ?? sharedWith(earlier, task, flow);
      if (mistake !== undefined) yield mistake;
    }
  }
}

function sharedByItems(task: ElementData, flow: DataFlow): Mistake | undefined {
  const [loop] = parallelLoopsAround(task.element);
  const item = loop && flow.dataOf(loop.innerActivity);
  const names = item ? [...answersOf(task, flow.scopesOf(item).outer, flow).values()] : [];
  if (item === undefined || names.length === 0) return undefined;
  const mappings = names.map((name) => ownCopyMapping(item, name, flow)).join(' ');
  const advice = `Give each item its own with these input mappings on '${item.element.id}': ${mappings}`;
  return mistakeOf(task, `The parallel items of '${item.element.id}'`, names, advice);
}

function sharedWith(others: readonly ElementData[], task: ElementData, flow: DataFlow): Mistake | undefined {
  const own = answersOf(task, flow.scopesOf(task).outer, flow);
  for (const other of others) {
    const theirs = answersOf(other, flow.scopesOf(other).outer, flow);
    const names = [...own].flatMap(([variable, name]) =>
      theirs.has(variable) && overlap(task, other, name) ? name : [],
    );
    if (names.length === 0) continue;
    const advice =
      'Give each task its own with output mappings that store its answers under different names.';
    return mistakeOf(
      task,
      `The parallel tasks '${other.element.id}' and '${task.element.id}'`,
      names,
      advice,
    );
  }
  return undefined;
}

/** Returns the variables of `scope` and the scopes around it that a task's form both shows and writes, each with its name. */
function answersOf(task: ElementData, scope: VariableScope, flow: DataFlow): ReadonlyMap<Variable, string> {
  const answers = new Map<Variable, string>();
  for (const name of [...(task.form?.submitted('partial').keys() ?? [])].sort()) {
    const variable = scope.nearest(name).fields.get(name);
    const isShown = flow.scopesOf(task).local.nearest(name).fields.get(name) === variable;
    if (isShown && variable?.writes.some(({ by }) => by === task) === true) answers.set(variable, name);
  }
  return answers;
}

/** Whether two forms edit the same part of a variable. Different properties of an object are merged. */
function overlap(one: ElementData, other: ElementData, name: string): boolean {
  const [own = [], theirs = []] = [one, other].map(({ form }) => form?.editedPathsIn(name));
  return own.some((path) => theirs.includes(path));
}

function mistakeOf(
  { file, xml }: ElementData,
  who: string,
  names: readonly string[],
  advice: string,
): Mistake {
  const listed = names.map((name) => `'${name}'`).join(', ');
  return {
    kind: 'shared-variable',
    place: { file, xml },
    message: `${who} share ${listed}, so one person's answer appears in the form of another. ${advice}`,
    isCertain: true,
  };
}
