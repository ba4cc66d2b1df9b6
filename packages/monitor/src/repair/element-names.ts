/** Looks up element names for the preview of a variable correction, which can also mention elements of the calling processes. */
import type { CallingInstance } from '@grevy/api';
import { type Model, modelOf, nameIn } from '../diagram/model.js';

/**
 * Loads the models of the calling processes, nearest caller first. A model that cannot be read is left out, so its elements are
 * shown by ID.
 */
export async function modelsOfCallers(callers: readonly CallingInstance[]): Promise<readonly Model[]> {
  const keys = new Set(callers.toReversed().map(({ processDefinitionKey }) => processDefinitionKey));
  return (await Promise.all([...keys].map((key) => modelOf(key).catch(() => [])))).flat();
}

export function nameAmong(own: Model | undefined, ofCallers: readonly Model[], elementId: string): string {
  return nameIn([own, ...ofCallers].find((model) => model?.elements.has(elementId)) ?? own, elementId);
}
