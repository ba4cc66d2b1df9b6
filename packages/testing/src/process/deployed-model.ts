/** Looks up the BPMN file of a deployed process definition, from which a connector reads the settings of its element. */
import type { EngineState } from '@grevy/engine';
import type { Key } from '@grevy/protocol';
import { xmlText } from '@grevy/xml';

export function deployedModelOf(states: readonly EngineState[], processDefinitionKey: Key): string {
  const [definition] = states.flatMap((state) => state.processDefinitions.get(processDefinitionKey) ?? []);
  if (definition === undefined) throw new Error(`There is no process definition ${processDefinitionKey}.`);
  return xmlText(definition.value.resource);
}
