/** Which element of the target process an active element may be mapped to (spec 30 §8.1, §8.3). */
import type { FlowNode, MultiInstanceBody } from '@grevy/bpmn';
import type { ExecutableElement } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import { isActive, type ElementInstance } from '../../state/element-instance.js';
import {
  isViolation,
  targetElementOf,
  type MappedInstance,
  type Migration,
  type Violation,
} from './migration.js';

type MappedScope = Pick<MappedInstance, 'target'>;

/**
 * Finds and validates the target element of an instance.
 * @param scope the already mapped flow scope instance; undefined for the process instance
 */
export function mapInstance(
  migration: Migration,
  instance: ElementInstance,
  scope: MappedScope | undefined,
): MappedInstance | Violation {
  const source = migration.processing.state.modelElement(instance.value);
  if (scope === undefined) return { instance, source, target: migration.target };
  const target = impliedTarget(source, scope) ?? instructedTarget(migration, instance, scope);
  if (isViolation(target)) return target;
  const mapped = { instance, source, target };
  return (
    changedType(source, target) ??
    changedEvent(mapped) ??
    changedLoop(mapped) ??
    changedSteering(mapped) ??
    mapped
  );
}

/**
 * Returns the target element for the inner instance of a multi-instance activity or an ad-hoc sub-process. An inner instance is
 * not drawn in the diagram, so its target follows from the mapping of its scope.
 */
function impliedTarget(source: ExecutableElement, { target }: MappedScope): FlowNode | undefined {
  if (target.elementType === 'MULTI_INSTANCE_BODY') return target.innerActivity;
  const isInner = source.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE';
  return isInner && target.elementType === 'AD_HOC_SUB_PROCESS' ? target.innerInstance : undefined;
}

function instructedTarget(
  migration: Migration,
  { key, value }: ElementInstance,
  scope: MappedScope,
): FlowNode | Violation {
  const { elementId: id, bpmnElementType: type } = value;
  const target = targetElementOf(migration, id);
  if (target === undefined) {
    return (
      `no mapping instruction defined for active element with id '${id}'. ` +
      `Elements cannot be migrated without a mapping.`
    );
  }
  if (
    target.elementType === 'PROCESS' ||
    target.elementType === 'SEQUENCE_FLOW' ||
    target.elementType !== type
  ) {
    return differentType(id, type, target);
  }
  // The flow scope is not checked for a compensation handler, because a handler runs in the flow scope of its throw event,
  // wherever it is drawn.
  if (migration.processing.state.compensationSubscriptions.ofHandler(key) !== undefined) {
    return target.outgoing.length === 0
      ? target
      : `active compensation handler with id '${id}' is mapped to an element with id '${target.id}' that has ` +
          `outgoing sequence flows. A compensation handler must be mapped to a compensation handler.`;
  }
  if (target.flowScope === scope.target) return target;
  return (
    `the flow scope of active element with id '${id}' is changed. ` +
    `The flow scope of the active element is expected to be '${scope.target.id}' but was '${target.flowScope.id}'. ` +
    `The flow scope of an element cannot be changed during migration yet.`
  );
}

function changedType(source: ExecutableElement, target: FlowNode): Violation | undefined {
  return source.elementType === target.elementType
    ? undefined
    : differentType(source.id, source.elementType, target);
}

function differentType(id: string, type: string, target: { id: string; elementType: string }): Violation {
  return (
    `active element with id '${id}' and type '${type}' is mapped to an element with id '${target.id}' ` +
    `and different type '${target.elementType}'. Elements must be mapped to elements of the same type.`
  );
}

/**
 * Rejects a migration that maps a BPMN event to one of another event type. A throw event that has not thrown yet is exempt, so
 * that a migration can fix an uncaught error.
 */
function changedEvent({ instance, source, target }: MappedInstance): Violation | undefined {
  const isActivating = instance.state === 'ELEMENT_ACTIVATING';
  const isThrowEvent =
    source.elementType === 'END_EVENT' || source.elementType === 'INTERMEDIATE_THROW_EVENT';
  if (isActivating && isThrowEvent) return undefined;
  if (source.eventType !== target.eventType) {
    return (
      `active element with id '${source.id}' and event type '${source.eventType}' is mapped to an element with id ` +
      `'${target.id}' and different event type '${target.eventType}'. An event must keep its event type.`
    );
  }
  const isAboutToWait = isActivating && source.elementType === 'INTERMEDIATE_CATCH_EVENT';
  if (!isAboutToWait || ELEMENTS.processorOf(source) === ELEMENTS.processorOf(target)) return undefined;
  return (
    `activating element with id '${source.id}' is mapped to an element with id '${target.id}', and only one of them ` +
    `follows an event-based gateway. Please retry the migration when the element has been activated.`
  );
}

function changedLoop({ source, target }: MappedInstance): Violation | undefined {
  if (source.elementType !== 'MULTI_INSTANCE_BODY' || target.elementType !== 'MULTI_INSTANCE_BODY')
    return undefined;
  if (source.loop.isSequential === target.loop.isSequential) return undefined;
  return (
    `active element with id '${source.id}' is a ${kindOf(source)} multi-instance activity that is mapped to a ` +
    `${kindOf(target)} one with id '${target.id}'. Both must be parallel, or both sequential.`
  );
}

function kindOf({ loop }: MultiInstanceBody): string {
  return loop.isSequential ? 'sequential' : 'parallel';
}

/**
 * Rejects a migration that adds or removes the job worker of an active ad-hoc sub-process. An added worker would have no job, and
 * the job of a removed worker would be left behind.
 */
function changedSteering({ instance, source, target }: MappedInstance): Violation | undefined {
  if (source.elementType !== 'AD_HOC_SUB_PROCESS' || target.elementType !== 'AD_HOC_SUB_PROCESS')
    return undefined;
  if (!isActive(instance) || source.implementation === target.implementation) return undefined;
  return (
    `active ad-hoc sub-process with id '${source.id}' is mapped to one with id '${target.id}', and only one of them ` +
    `has a job worker. The implementation of an active ad-hoc sub-process cannot be changed.`
  );
}
