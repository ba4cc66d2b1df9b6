/** Migrates the tokens that wait at the joining gateways of a scope (spec 30 §8.2, §8.3). */
import type { FlowNode } from '@grevy/bpmn';
import type { ElementContext, ProcessInstanceValue } from '../../elements/element.js';
import { valueFor } from '../../elements/transitions.js';
import { invariant } from '../../failure.js';
import type { ElementInstance, TakenSequenceFlow } from '../../state/element-instance.js';
import { joinsTokens } from '../../state/taken-sequence-flows.js';
import {
  isOpenScope,
  isViolation,
  targetElementOf,
  targetIdOf,
  type MappedInstance,
  type Migration,
  type Violation,
} from './migration.js';

/**
 * Maps the scope's waiting tokens to the target process. The tokens of an interrupted scope are dropped, as they can never move.
 */
export function planTokens(
  migration: Migration,
  scope: MappedInstance,
): readonly TakenSequenceFlow[] | Violation {
  if (!isOpenScope(scope.instance)) return [];
  const planned: TakenSequenceFlow[] = [];
  const gatewaySources = new Map<string, string>();
  const flowSources = new Map<string, string>();
  for (const { gatewayId, sequenceFlowId, count } of scope.instance.takenSequenceFlows) {
    const gateway = targetGateway(migration, scope, gatewayId);
    if (isViolation(gateway)) return gateway;
    const flowId = targetIdOf(migration, sequenceFlowId);
    const waiting = `a token waits on the sequence flow with id '${sequenceFlowId}' at the gateway with id '${gatewayId}'`;
    if (flowId === undefined) {
      return `${waiting}, and no mapping instruction is defined for the sequence flow. ${mapToIncoming(gateway)}`;
    }
    if (!gateway.incoming.some(({ id }) => id === flowId)) {
      return `${waiting}, and the sequence flow is mapped to '${flowId}', which does not lead to the gateway. ${mapToIncoming(gateway)}`;
    }
    const merged =
      claim(gatewaySources, gatewayId, gateway.id, 'gateway') ??
      claim(flowSources, sequenceFlowId, flowId, 'sequence flow');
    if (merged !== undefined) return merged;
    planned.push({ gatewayId: gateway.id, sequenceFlowId: flowId, count });
  }
  return planned;
}

/**
 * Moves each waiting token from its source flow to its target flow, without a command to activate the gateway.
 * @param before the scope instance before its migration
 */
export function migrateTokens(
  scope: ElementContext,
  before: ElementInstance,
  tokens: readonly TakenSequenceFlow[],
): void {
  writeTokens(scope, 'SEQUENCE_FLOW_DELETED', before.value, before.takenSequenceFlows);
  writeTokens(scope, 'SEQUENCE_FLOW_TAKEN', scope.value, tokens);
}

function writeTokens(
  { processing, element, key }: ElementContext,
  intent: 'SEQUENCE_FLOW_DELETED' | 'SEQUENCE_FLOW_TAKEN',
  scopeValue: ProcessInstanceValue,
  tokens: readonly TakenSequenceFlow[],
): void {
  for (const { sequenceFlowId: elementId, count } of tokens) {
    const value = {
      ...valueFor(scopeValue, element, key),
      elementId,
      bpmnElementType: 'SEQUENCE_FLOW',
      bpmnEventType: 'UNSPECIFIED',
    } as const;
    for (let token = 0; token < count; token += 1) processing.newEvent('PROCESS_INSTANCE', intent, value);
  }
}

function targetGateway(migration: Migration, scope: MappedInstance, id: string): FlowNode | Violation {
  const source = migration.source.elementsById.get(id);
  invariant(
    source !== undefined && source.elementType !== 'SEQUENCE_FLOW' && joinsTokens(source),
    `Expected '${id}' to be a joining gateway`,
  );
  const target = targetElementOf(migration, id);
  const waiting = `a token waits at the gateway with id '${id}'`;
  if (target === undefined) {
    return `${waiting}, and no mapping instruction is defined for the gateway. Joining gateways with tokens must be mapped.`;
  }
  const mapped = `${waiting}, which is mapped to an element with id '${target.id}'`;
  if (target.elementType !== source.elementType) {
    return `${mapped} and different type '${target.elementType}'. Elements must be mapped to elements of the same type.`;
  }
  if (target.flowScope !== scope.target) {
    return `${mapped} in the flow scope '${target.flowScope.id}' instead of '${scope.target.id}'. The flow scope of an element cannot be changed during migration yet.`;
  }
  if (target.incoming.length < source.incoming.length) {
    return `${mapped} that has fewer incoming sequence flows. The target gateway must have at least ${source.incoming.length}.`;
  }
  return target;
}

function mapToIncoming({ id, incoming }: FlowNode): string {
  const flowIds = incoming.map((flow) => `'${flow.id}'`).toReversed();
  return `Please map it to an incoming sequence flow of '${id}': ${flowIds.join(', ')}.`;
}

/**
 * Notes that the migration maps an element with waiting tokens to `targetId`. Returns a violation if another such element is
 * already mapped to the same target.
 * @param sources the source ID for each target ID that is taken so far
 */
function claim(
  sources: Map<string, string>,
  sourceId: string,
  targetId: string,
  noun: string,
): Violation | undefined {
  const earlierId = sources.get(targetId) ?? sourceId;
  sources.set(targetId, sourceId);
  if (earlierId === sourceId) return undefined;
  return (
    `the ${noun}s with ids '${earlierId}' and '${sourceId}' have waiting tokens, and are both mapped to the ${noun} ` +
    `with id '${targetId}'. Each must be mapped to a ${noun} of its own.`
  );
}
