/**
 * Generates a process by applying random edits, and its next version by applying further edits. Unlike the block-structured
 * processes of the engine's tests, these processes may be unable to complete.
 */
import type { Dice, Weighted } from '../dice.js';
import { askForActors } from './actors.js';
import { askForCaughtErrors } from './caught-errors.js';
import { addPath, type Edit, EDITS } from './edits.js';
import { drawEventDefinition } from './event-definitions.js';
import { problemsOfModel } from './model-problems.js';
import { ProcessGraph, setAttributes } from './process-graph.js';
import { REVISIONS } from './revisions.js';

/**
 * The platform versions for models: each version at which the semantics change, and the latest. A model without a version counts
 * as 8.3.
 */
const CLASSIC_PLATFORMS = [undefined, '8.3'];
const MODERN_PLATFORMS = [undefined, '8.4', '8.5', '8.9', '8.9', '8.10'];

/**
 * How often the edits are drawn again if the model is invalid. Independent edits can conflict, such as two catch events for one
 * message.
 */
const MAX_ATTEMPTS = 20;

/** Generates a random valid process, and returns its text in the model language. */
export function drawProcess(dice: Dice, id: string, callableIds: readonly string[]): string {
  return editUntilValid(dice, `process ${id}\n`, callableIds, (drawing) => {
    const { graph } = drawing;
    const definition = dice.uses('START_EVENT', 0.5) ? drawEventDefinition(drawing, 'start') : {};
    addPath(drawing, graph.add(graph.process, 'startEvent', definition));
    dice.times(0, 7, () => drawEdit(dice)(drawing));
  });
}

export function drawNextVersion(dice: Dice, text: string, callableIds: readonly string[]): string {
  return editUntilValid(dice, text, callableIds, (drawing) => {
    dice.times(1, 4, () => (dice.chance(0.6) ? dice.oneOf(REVISIONS) : drawEdit(dice))(drawing));
  });
}

function drawEdit(dice: Dice): Edit {
  const enabled = Object.entries(EDITS).flatMap(([type, edit]): Weighted<Edit>[] =>
    dice.enables(type) ? [edit] : [],
  );
  return dice.weighted([EDITS.SERVICE_TASK, ...enabled]);
}

function editUntilValid(dice: Dice, text: string, callableIds: readonly string[], edit: Edit): string {
  let problems: readonly string[] = [];
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const graph = new ProcessGraph(text);
    const isModern = !dice.uses('models of Zeebe 8.3', 0.3);
    setAttributes(graph.process, { platform: dice.oneOf(isModern ? MODERN_PLATFORMS : CLASSIC_PLATFORMS) });
    const drawing = { dice, graph, callableIds, isModern };
    edit(drawing);
    askForCaughtErrors(drawing);
    askForActors(drawing);
    problems = problemsOfModel(graph.text);
    if (problems.length === 0) return graph.text;
  }
  throw new Error(
    `Expected one of ${MAX_ATTEMPTS} drawn models to be valid. The last one has: ${problems.join(' ')}`,
  );
}
