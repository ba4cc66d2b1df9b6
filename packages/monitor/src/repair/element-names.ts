/** The names of the elements in a correction's report, which also concerns the calling processes. */
import type { CallingInstance } from '@grevy/api';
import { type Model, modelOf, nameIn } from '../diagram/model.js';

/** The nearest caller first. A model that cannot be read is left out, so its elements keep their IDs. */
export async function modelsOfCallers(callers: readonly CallingInstance[]): Promise<readonly Model[]> {
  const keys = new Set(callers.toReversed().map(({ processDefinitionKey }) => processDefinitionKey));
  return (await Promise.all([...keys].map((key) => modelOf(key).catch(() => [])))).flat();
}

export function nameAmong(own: Model | undefined, ofCallers: readonly Model[], elementId: string): string {
  return nameIn([own, ...ofCallers].find((model) => model?.elements.has(elementId)) ?? own, elementId);
}
