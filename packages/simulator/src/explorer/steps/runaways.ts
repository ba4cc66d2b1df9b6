/**
 * Provides process models that loop without waiting, to test the protection against endless loops. A scenario can start a
 * predefined model of that kind, or replace the waiting tasks in its generated loops with script tasks.
 */
import { RUNAWAY_MODELS } from '../../runaway-models.js';
import { replayedRowsOf } from '../engine-rows.js';
import { MAX_RESUMED_STOPS } from '../limits.js';
import { ADMINISTRATOR, type Product } from '../product.js';
import type { Action } from '../scenario.js';

const RESUMING_BATCH = /\/process-instances\/(incident-resolution|modification)$/;

export function startOfRunaway(random: () => number): readonly Action[] {
  const models = Object.values(RUNAWAY_MODELS);
  const text = models[Math.floor(random() * models.length)] ?? '';
  const body = { processDefinitionId: 'runaway', variables: { n: 0, parts: [1, 2] } };
  return [
    { kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files: [{ name: 'runaway.bpmn', text }] },
    {
      kind: 'call',
      caller: ADMINISTRATOR,
      request: { api: 'rest', operation: 'POST /process-instances', body },
    },
  ];
}

export function withoutBrakes(action: Action): Action {
  if (action.kind !== 'deploy') return action;
  const files = action.files.map(({ name, text }) => ({
    name,
    text: text.replaceAll(/^(\s*again\w*: )serviceTask.*$/gm, '$1scriptTask script="=1" result=passed'),
  }));
  return { ...action, files };
}

export function mayResumeTooManyLoops(action: Action, product: Product): boolean {
  if (action.kind !== 'call' || !RESUMING_BATCH.test(action.request.operation)) return false;
  const messages = replayedRowsOf(product, (state) => state.incidents).map(({ value }) => value.errorMessage);
  return new Set(messages.filter((each) => each.startsWith('Stopped a loop'))).size > MAX_RESUMED_STOPS;
}
