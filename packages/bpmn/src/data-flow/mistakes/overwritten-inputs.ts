/**
 * Finds loops whose input collection reads their own output collection, which the engine has just filled with nulls
 * (spec 11 §11.8).
 */
import type { DataFlow } from '../data-flow.js';
import type { Mistake } from './mistake.js';

export function* overwrittenInputs({ models }: DataFlow): Generator<Mistake> {
  for (const { element, file, xml } of models.elements) {
    if (!('flowScope' in element && 'loop' in element.flowScope)) continue;
    const { inputCollection, output, readsInputOnce } = element.flowScope.loop;
    if (readsInputOnce || output === undefined || inputCollection.kind !== 'feel') continue;
    if (!inputCollection.compiled.freeNames.includes(output.collection)) continue;
    const message =
      `The loop reads its items from '${output.collection}', which is also its output collection. That collection starts as a list of nulls, ` +
      'and a model for Camunda 8.4 or older reads the input again for each item, so the items are null. Give the output collection another name.';
    yield { kind: 'overwritten-input', place: { file, xml }, message, isCertain: true };
  }
}
