/**
 * Scenario steps that migrate instances to another version or process. The plans are built so that the engine often accepts them.
 */
import type { ExecutableProcess, ProcessElement } from '@grevy/bpmn';
import type { Fields, Intention } from '../intention.js';
import type { ElementInstance, Situation } from '../situation.js';
import { drawFilter } from './instances.js';

export const MIGRATION_INTENTIONS: readonly Intention[] = [
  { operations: /\{processInstanceKey\}\/migration$|^MigrateProcessInstance$/, weight: 14, draw: migrate },
  { operations: /\/process-instances\/migration/, weight: 4, draw: migrate },
];

function migrate(situation: Situation): Fields | undefined {
  const { dice } = situation;
  const instance = dice.anyOf(situation.processInstances);
  if (instance === undefined) return undefined;
  const { bpmnProcessId, processDefinitionKey, tenantId } = instance.value;
  const others = situation.definitions.filter(
    (each) =>
      each.processDefinitionKey !== processDefinitionKey && (each.tenantId === tenantId || dice.chance(0.1)),
  );
  const versions = others.filter((each) => each.bpmnProcessId === bpmnProcessId);
  const target = dice.anyOf(dice.chance(0.6) && versions.length > 0 ? versions : others);
  if (target === undefined) return undefined;
  const plan = {
    targetProcessDefinitionKey: situation.placeholder('processDefinition', target.processDefinitionKey),
    mappingInstructions: drawMappings(situation, instance, situation.modelOf(target)),
  };
  const { elements } = situation.modelOf(target);
  const someIds = (isWanted: (element: ProcessElement) => boolean) =>
    elements.flatMap((element) => (isWanted(element) && dice.chance(0.5) ? element.id : []));
  return {
    processInstanceKey: situation.placeholderOfInstance(instance),
    filter: drawFilter(situation, instance),
    ...plan,
    migrationPlan: plan,
    // The fingerprint is omitted, because a random one would always be rejected as outdated.
    fingerprint: undefined,
    replaceFormElementIds: someIds(({ elementType }) => elementType === 'USER_TASK'),
    recreateJobElementIds: someIds((element) => 'job' in element),
    updateTaskElementIds: someIds((element) => 'task' in element),
  };
}

/**
 * Generates mapping instructions for all active elements and a random share of the others. Each target has the same type, and
 * usually the same ID.
 */
function drawMappings(situation: Situation, instance: ElementInstance, target: ExecutableProcess): Fields[] {
  const { dice } = situation;
  const activeIds = situation.elementInstancesOf(instance).map(({ value }) => value.elementId);
  const shareOfOthers = dice.oneOf([0, 0.5, 1, 1]);
  return [...situation.modelOf(instance.value).elementsById.values()].flatMap(
    ({ id, elementType, eventType }) => {
      const isActive = activeIds.includes(id);
      if (!isActive && !dice.chance(shareOfOthers)) return [];
      const candidates = [...target.elementsById.values()].filter(
        (each) => each.elementType === elementType && each.eventType === eventType,
      );
      const same = candidates.find((each) => each.id === id);
      const mapped = isActive && (same === undefined || dice.chance(0.1)) ? dice.anyOf(candidates) : same;
      return mapped === undefined ? [] : [{ sourceElementId: id, targetElementId: mapped.id }];
    },
  );
}
