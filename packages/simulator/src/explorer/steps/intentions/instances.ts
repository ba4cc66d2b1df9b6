/** Scenario steps that create, change, cancel and delete process instances, one at a time or in a batch operation. */
import type { ExecutableProcess } from '@grevy/bpmn';
import { drawValue, drawVariables, VARIABLE_NAMES } from '../../models/names.js';
import { replayedRowsOf } from '../../engine-rows.js';
import type { Fields, Intention } from '../intention.js';
import type { ElementInstance, Situation } from '../situation.js';

/** The number of running instances is limited, so that each instance gets more steps. */
const MAX_RUNNING_INSTANCES = 6;
const MAX_CROWDED_INSTANCES = 30;
/** The timeout, in virtual time, of a request that waits for the result of an instance. */
export const REQUEST_TIMEOUT_MS = 200;

export const INSTANCE_INTENTIONS: readonly Intention[] = [
  {
    operations: /^POST \/process-instances$|^CreateProcessInstance$/,
    weight: 10,
    isEssential: true,
    draw: create,
  },
  { operations: /^CreateProcessInstanceWithResult$/, weight: 1, draw: createWithResult },
  { operations: /\{processInstanceKey\}\/cancellation$|^CancelProcessInstance$/, weight: 4, draw: running },
  { operations: /\{processInstanceKey\}\/suspension$/, weight: 4, draw: running },
  { operations: /\{processInstanceKey\}\/resumption$/, weight: 8, draw: suspended },
  { operations: /\{processInstanceKey\}\/incident-resolution$/, weight: 1, draw: running },
  { operations: /\{processInstanceKey\}\/(deletion|erasure)$/, weight: 2, draw: ended },
  { operations: /\{elementInstanceKey\}\/variables$|^SetVariables$/, weight: 6, draw: setVariables },
  {
    operations: /\{incidentKey\}\/resolution$|^ResolveIncident$/,
    weight: 5,
    isEssential: true,
    draw: resolve,
  },
  { operations: /\{incidentKey\}\/correction/, weight: 8, draw: correct },
  { operations: /\{elementInstanceKey\}\/variable-edits/, weight: 8, draw: editVariables },
  { operations: /\{elementInstanceKey\}\/row-skip/, weight: 4, draw: skipRow },
  { operations: /\/ad-hoc-activities\//, weight: 6, isEssential: true, draw: activateAdHoc },
  {
    operations:
      /\/process-instances\/(cancellation|suspension|resumption|incident-resolution|deletion|erasure)/,
    weight: 4,
    draw: batch,
  },
];

/** Returns the IDs of the elements that a start instruction or a modification can activate. */
export function startableIds({ elements }: ExecutableProcess): readonly string[] {
  return elements
    .filter(
      ({ elementType }) => !/PROCESS_INNER|^PROCESS$|SEQUENCE_FLOW|START_EVENT|BOUNDARY/.test(elementType),
    )
    .map(({ id }) => id);
}

/** Generates a filter that often matches the given instance, and possibly other instances. */
export function drawFilter(situation: Situation, instance: ElementInstance): Fields {
  const { dice } = situation;
  const name = dice.oneOf(VARIABLE_NAMES);
  const processDefinitionKey = situation.placeholder(
    'processDefinition',
    instance.value.processDefinitionKey,
  );
  return dice.oneOf<Fields>([
    { processInstanceKey: situation.placeholderOfInstance(instance) },
    { processDefinitionKey },
    { processDefinitionKey },
    { processDefinitionId: instance.value.bpmnProcessId },
    { variables: [{ name, value: JSON.stringify(drawValue(dice, name)) }] },
  ]);
}

/** Picks a random subset of the elements that an ad-hoc sub-process can activate. */
export function drawAdHocElements(situation: Situation, { value }: ElementInstance): readonly Fields[] {
  const found = situation.modelOf(value).elementsById.get(value.elementId);
  const element = found?.elementType === 'MULTI_INSTANCE_BODY' ? found.innerActivity : found;
  const ids = element?.elementType === 'AD_HOC_SUB_PROCESS' ? [...element.activatableElements.keys()] : [];
  return situation.dice.someOf(ids, 0.7).map((elementId) => ({ elementId }));
}

/**
 * Generates a request that creates an instance. `endsAtOnce` starts it at an end event, so that there is a result to wait for.
 */
function create(situation: Situation, endsAtOnce = false): Fields | undefined {
  const { dice, definitions, processInstances } = situation;
  const startable = definitions.filter((each) => situation.modelOf(each).noneStartEvent !== undefined);
  const definition = dice.anyOf(dice.chance(0.9) ? startable : definitions);
  const most = situation.isCrowded ? MAX_CROWDED_INSTANCES : MAX_RUNNING_INSTANCES;
  if (definition === undefined || processInstances.length >= most) return undefined;
  const instructions = (feature: string, instruction: (id: string) => Fields) =>
    dice.uses(feature, 0.3)
      ? dice.someOf(startableIds(situation.modelOf(definition)), 0.3).map(instruction)
      : undefined;
  const isByKey = dice.chance(0.6);
  const id = isByKey ? undefined : definition.bpmnProcessId;
  const version = isByKey ? undefined : dice.oneOf([-1, definition.version]);
  return {
    processDefinitionKey: isByKey
      ? situation.placeholder('processDefinition', definition.processDefinitionKey)
      : undefined,
    processDefinitionId: id,
    bpmnProcessId: id,
    processDefinitionVersion: version,
    version,
    tenantId: definition.tenantId,
    variables: drawVariables(dice, 0.9),
    startInstructions: endsAtOnce
      ? [{ elementId: 'endEvent1' }]
      : instructions('start instructions', (elementId) => ({ elementId })),
    runtimeInstructions: instructions('runtime instructions', (afterElementId) => ({
      afterElementId,
      terminate: { afterElementId },
    })),
    awaitCompletion: undefined,
    fetchVariables: undefined,
    requestTimeout: undefined,
    ...(dice.uses('awaited results', 0.1) && { awaitCompletion: true, requestTimeout: REQUEST_TIMEOUT_MS }),
  };
}

function createWithResult(situation: Situation): Fields | undefined {
  const request = create(situation, situation.dice.chance(0.5));
  return request && { request, requestTimeout: REQUEST_TIMEOUT_MS };
}

function running(situation: Situation): Fields | undefined {
  const instance = situation.dice.anyOf(situation.processInstances);
  return instance && { processInstanceKey: situation.placeholderOfInstance(instance) };
}

function suspended(situation: Situation): Fields | undefined {
  const keys = replayedRowsOf(situation.product, (state) => state.suspensions.table).map(({ key }) => key);
  const key = situation.dice.anyOf(keys);
  return key === undefined
    ? undefined
    : { processInstanceKey: situation.placeholder('processInstance', key) };
}

function ended({ dice, keys }: Situation): Fields | undefined {
  const instance = dice.anyOf(
    keys.ofKind('processInstance').filter(({ last }) => /COMPLETED|TERMINATED/.test(last.intent)),
  );
  return instance && { processInstanceKey: instance.placeholder };
}

function setVariables(situation: Situation): Fields | undefined {
  const { dice } = situation;
  const scope = dice.anyOf(dice.chance(0.4) ? situation.processInstances : situation.elementInstances);
  return (
    scope && {
      elementInstanceKey: situation.placeholderOfInstance(scope),
      variables: drawVariables(dice, 0.5),
    }
  );
}

function editVariables(situation: Situation): Fields | undefined {
  const fields = setVariables(situation);
  return fields && { ...fields, ...drawChanges(situation) };
}

/**
 * Generates either new variables or edits of variables. Scenarios that test an export and import never remove a whole variable,
 * because exported records would show it as null instead of removed.
 */
function drawChanges({ dice, isCrowded }: Situation): Fields {
  if (dice.chance(0.4)) return { variables: drawVariables(dice, 0.5), edits: undefined };
  const edits = dice.times(1, 2, () => {
    const name = dice.oneOf(['x', 'x', 'key', 'paid', 'items', 'items[1]', 'items[2]', 'scan.documentId']);
    const isRemoved = dice.chance(0.2) && !(isCrowded && VARIABLE_NAMES.includes(name));
    const value = isRemoved ? undefined : drawValue(dice, name.includes('[') ? 'item' : name);
    return { path: name, value, unset: isRemoved, expected: undefined, scopeKey: undefined };
  });
  return { variables: undefined, edits };
}

function skipRow(situation: Situation): Fields | undefined {
  const { dice, product } = situation;
  const elements = replayedRowsOf(product, (state) => state.elementInstances);
  const element = dice.anyOf(elements.filter(({ loopCounter }) => loopCounter > 0));
  return (
    element && {
      elementInstanceKey: situation.placeholder('elementInstance', element.key),
      item: element.value.bpmnElementType === 'MULTI_INSTANCE_BODY' ? dice.integer(1, 3) : undefined,
      path: undefined,
      loopId: undefined,
    }
  );
}

function resolve(situation: Situation): Fields | undefined {
  const incident = situation.dice.anyOf(replayedRowsOf(situation.product, (state) => state.incidents));
  return incident && { incidentKey: situation.placeholder('incident', incident.key) };
}

function correct(situation: Situation): Fields | undefined {
  const { dice, product } = situation;
  const incidents = replayedRowsOf(product, (state) => state.incidents);
  const incident = dice.anyOf(incidents);
  if (incident === undefined) return undefined;
  const { processInstanceKey, elementId, bpmnProcessId } = incident.value;
  const others = incidents.filter(
    (other) => other !== incident && other.value.processInstanceKey === processInstanceKey,
  );
  return {
    incidentKey: situation.placeholder('incident', incident.key),
    otherIncidentKeys: others.map(({ key }) => situation.placeholder('incident', key)),
    ...drawChanges(situation),
    scopeId: dice.anyOf(['', elementId, bpmnProcessId]) ?? '',
    localVariables: [],
    refresh: [],
    reportChanges: true,
    reportResult: dice.chance(0.7),
  };
}

function activateAdHoc(situation: Situation): Fields | undefined {
  const subProcess = situation.dice.anyOf(
    situation.elementInstances.filter(({ value }) => value.bpmnElementType === 'AD_HOC_SUB_PROCESS'),
  );
  return (
    subProcess && {
      adHocSubProcessInstanceKey: situation.placeholderOfInstance(subProcess),
      elements: drawAdHocElements(situation, subProcess),
    }
  );
}

function batch(situation: Situation): Fields | undefined {
  const instance = situation.dice.anyOf(situation.processInstances);
  return instance && { filter: drawFilter(situation, instance) };
}
