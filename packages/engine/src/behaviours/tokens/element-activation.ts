/**
 * Activates an element at the wish of a client, together with the scopes around it that have no instance yet: start
 * instructions (spec 10 §3.3) and process instance modification (spec 11 §11.16.2).
 */
import type { ExecutableProcess, FlowNode, FlowScope } from '@grevy/bpmn';
import { NO_KEY, type JsonDocument, type Key } from '@grevy/protocol';
import type { ElementContext, ProcessInstanceValue } from '../../elements/element.js';
import { contextOfInstance, valueFor, writeActivated } from '../../elements/transitions.js';
import type { EngineState } from '../../state/engine-state.js';
import { isActive, isTerminating, type ElementInstance } from '../../state/element-instance.js';
import { flowScopesOf } from './activatable-elements.js';
import { isAdHocSubProcess } from '../activities/ad-hoc-instructions.js';
import { createAdHocVariables } from '../activities/ad-hoc-variables.js';
import { subscribeToEvents } from '../events/event-subscriptions.js';
import { mergeLocal } from '../variables/variables.js';

/** Thrown if an event subscription of a new scope cannot be opened. The whole command is rolled back. */
export class ScopeSubscriptionError extends Error {
  override readonly name = 'ScopeSubscriptionError';
}

/** Thrown if a scope has several instances and no ancestor key selects one. The whole command is rolled back. */
export class AmbiguousScopeError extends Error {
  override readonly name = 'AmbiguousScopeError';

  constructor(readonly scopeId: string) {
    super(`Flow scope '${scopeId}' has more than one active instance`);
  }
}

/** Thrown if a multi-instance activity would have to be created as a scope. The whole command is rolled back. */
export class MultiInstanceScopeError extends Error {
  override readonly name = 'MultiInstanceScopeError';

  constructor(readonly elementId: string) {
    super(`Multi-instance element '${elementId}' cannot be activated as a flow scope`);
  }
}

/** Thrown if a scope has an incident or is ending, so that no token in it could finish. The whole command is rolled back. */
export class InactiveScopeError extends Error {
  override readonly name = 'InactiveScopeError';

  constructor(readonly scope: FlowScope) {
    super(`Flow scope '${scope.id}' is not active`);
  }
}

export interface ElementActivation {
  readonly element: FlowNode;
  /** The instance inside of which the element is to be activated; NO_KEY when the client has chosen none. */
  readonly ancestorKey: Key;
  /** Local variables for the element and for scopes around it, by element id. */
  readonly variables: ReadonlyMap<string, readonly JsonDocument[]>;
}

/**
 * Finds or creates the element's scopes from the process inwards, then writes the element's ACTIVATE_ELEMENT command. New scopes
 * skip their input mappings and start events.
 * @param root the process instance; it is created like the other scopes if it does not exist
 * @returns the keys of all scopes around the element, from the process inwards
 */
export function activateInScopes(
  root: ElementContext<ExecutableProcess>,
  activation: ElementActivation,
): readonly Key[] {
  const { element } = activation;
  const { processing } = root;
  let scope: ElementContext | undefined;
  const scopeKeys: Key[] = [];
  for (const flowScope of flowScopesOf(element)) {
    scope = enterScope(root, scope, flowScope, activation);
    scopeKeys.push(scope.key);
  }
  const key = processing.newKey();
  const value = valueInScope(scope ?? root, element);
  processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', key, value);
  writeVariables({ ...root, element, key, value }, activation);
  return scopeKeys;
}

function enterScope(
  root: ElementContext<ExecutableProcess>,
  parent: ElementContext | undefined,
  flowScope: FlowScope,
  activation: ElementActivation,
): ElementContext {
  const existing = chooseInstance(root.processing.state, root.key, parent, flowScope, activation);
  if (existing !== undefined) {
    if (!isActive(existing)) throw new InactiveScopeError(flowScope);
    const context = contextOfInstance(root, existing);
    writeVariables(context, activation);
    return context;
  }
  const context = parent === undefined ? root : newScope(parent, flowScope);
  openScope(context, activation);
  return context;
}

export function waitsForListeners({ state }: ElementInstance, { listeners }: FlowScope): boolean {
  if (state === 'ELEMENT_ACTIVATING') return listeners.start.length > 0;
  return state === 'ELEMENT_COMPLETING' && listeners.end.length > 0;
}

/** Returns the existing scope instance in which to activate the element, or undefined if a new instance must be created. */
function chooseInstance(
  state: EngineState,
  processInstanceKey: Key,
  parent: ElementContext | undefined,
  flowScope: FlowScope,
  { element, ancestorKey }: ElementActivation,
): ElementInstance | undefined {
  if (parent === undefined) return state.elementInstances.get(processInstanceKey);
  const aroundAncestor = childAround(state, parent.key, ancestorKey);
  if (aroundAncestor?.value.elementId === flowScope.id) return aroundAncestor;
  const instances =
    flowScope.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE'
      ? innerInstancesAround(state, parent.key, flowScope, element)
      : instancesOf(state, parent.key, flowScope);
  if (instances.some(({ key }) => isInside(state, key, ancestorKey))) return undefined;
  if (instances.length > 1) throw new AmbiguousScopeError(flowScope.id);
  // A scope instance that waits for execution listeners is either starting or ending, so it cannot take the element.
  return instances.find((instance) => !waitsForListeners(instance, flowScope));
}

/** Returns the instances of a scope below a parent. Terminating instances are left out, because they accept no token. */
function instancesOf(state: EngineState, parentKey: Key, { id }: FlowScope): readonly ElementInstance[] {
  return [...state.childrenOf(parentKey)].filter(
    (child) => child.value.elementId === id && !isTerminating(child),
  );
}

/**
 * Returns the inner instances of an ad-hoc sub-process that can be reused to activate the element. An inner instance can be
 * reused only if the element lies in a nested sub-process, and that sub-process is running in it (spec 30 §4.7).
 */
function innerInstancesAround(
  state: EngineState,
  adHocSubProcessKey: Key,
  inner: FlowScope,
  element: FlowNode,
): readonly ElementInstance[] {
  const scopes = flowScopesOf(element);
  const next = scopes[scopes.indexOf(inner) + 1];
  if (next === undefined) return [];
  return instancesOf(state, adHocSubProcessKey, inner).filter(
    ({ key }) => instancesOf(state, key, next).length > 0,
  );
}

/** Returns the direct child of the scope that contains the instance `key`, or that is this instance itself. */
function childAround(state: EngineState, scopeKey: Key, key: Key): ElementInstance | undefined {
  let instance = state.elementInstances.get(key);
  while (instance !== undefined && instance.value.flowScopeKey !== scopeKey) {
    instance = state.elementInstances.get(instance.value.flowScopeKey);
  }
  return instance;
}

/** Whether one instance is somewhere inside of another one. */
function isInside(state: EngineState, key: Key, scopeKey: Key): boolean {
  for (let scope = state.parentScopeOf(key); scope !== undefined; scope = state.parentScopeOf(scope)) {
    if (scope === scopeKey) return true;
  }
  return false;
}

function newScope(parent: ElementContext, flowScope: FlowScope): ElementContext {
  const isBody = flowScope.elementType === 'MULTI_INSTANCE_BODY';
  if (isBody || parent.element.elementType === 'MULTI_INSTANCE_BODY') {
    throw new MultiInstanceScopeError(flowScope.id);
  }
  const key = parent.processing.newKey();
  return { ...parent, element: flowScope, key, value: valueInScope(parent, flowScope) };
}

function openScope(context: ElementContext, activation: ElementActivation): void {
  const { processing, key, value } = context;
  processing.event('PROCESS_INSTANCE', 'ELEMENT_ACTIVATING', key, value);
  if (isAdHocSubProcess(context)) createAdHocVariables(context);
  writeVariables(context, activation);
  writeActivated(context);
  subscribeWithoutStartEvent(context);
}

/** Opens the subscriptions that the completion of the scope's start event would have opened. */
export function subscribeWithoutStartEvent(scope: ElementContext): void {
  const failure = subscribeToEvents(scope);
  if (failure !== undefined) {
    throw new ScopeSubscriptionError(
      `Expected to subscribe to catch event(s) of '${scope.element.id}' but ${failure.message}`,
    );
  }
}

/**
 * Builds the record value of a directly activated element. It omits the keys of the calling activity (spec 11 §11.18, quirk 4).
 */
function valueInScope(scope: ElementContext, element: FlowNode | FlowScope): ProcessInstanceValue {
  const value = valueFor(scope.value, element, scope.key);
  return { ...value, parentProcessInstanceKey: NO_KEY, parentElementInstanceKey: NO_KEY };
}

function writeVariables(context: ElementContext, { variables }: ElementActivation): void {
  for (const document of variables.get(context.element.id) ?? []) {
    mergeLocal(context.processing, context.key, context.value, document);
  }
}
