/** Checks whether a model can be deployed. */
import { readBpmn } from '@grevy/bpmn';
import { modelToXml } from '../../model-language.js';

/** Returns the messages with which a deployment of the model would be rejected. The list is empty for a valid model. */
export function problemsOfModel(text: string): readonly string[] {
  const bytes = new TextEncoder().encode(modelToXml(text));
  const result = readBpmn(
    { name: 'model.bpmn', bytes },
    { runtime: { nowMs: 0, zone: 'UTC', random: () => 0 } },
  );
  return result.ok ? [] : result.problems.map(({ message }) => message);
}
