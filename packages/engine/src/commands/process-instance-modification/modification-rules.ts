/**
 * Which modifications are legal (checks 2–10 of spec 11 §11.16.1, spec 30 §9). The first violated rule rejects the command; it
 * names all offenders.
 */
import type { ExecutableProcess, FlowNode, SequenceFlow } from '@grevy/bpmn';
import { keyToText, type ActivateInstruction, type Key } from '@grevy/protocol';
import {
  ACTIVATABLE_TYPES,
  flowScopesOf,
  hasActivatableType,
  isBehindEventBasedGateway,
} from '../../behaviours/tokens/activatable-elements.js';
import { type ElementInstance, isActive } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import {
  activationOf,
  type Modification,
  type Move,
  type ResolvedInstructions,
} from './resolve-instructions.js';

/** A rule returns the rejection text that follows `it contains one or more`, or undefined if it is satisfied. */
type Rule = (modification: Modification, moves: readonly Move[]) => string | undefined;

const terminationsHaveOneSource: Rule = ({ value }) =>
  when(
    value.terminateInstructions.filter(
      ({ elementId, elementInstanceKey }) => elementId !== '' && elementInstanceKey > 0,
    ),
    'terminate instructions with both an element instance key and an element id. Give only one of them.',
  );

const movesHaveOneSource: Rule = ({ value }) =>
  when(
    value.moveInstructions.filter(
      (move) => (move.sourceElementId !== '') === move.sourceElementInstanceKey > 0,
    ),
    'move instructions without exactly one source. Give either a source element instance key or a source element id.',
  );

const movesChooseOneScope: Rule = ({ value }) =>
  when(
    value.moveInstructions.filter((move) => {
      const choices = [
        move.ancestorScopeKey > 0,
        move.inferAncestorScopeFromSourceHierarchy,
        move.useSourceParentKeyAsAncestorScopeKey,
      ];
      return choices.filter(Boolean).length > 1;
    }),
    'move instructions that choose the ancestor scope in more than one way.',
  );

const terminatedElementsExist: Rule = ({ process, value }) => {
  const unknown = value.terminateInstructions
    .map(({ elementId }) => elementId)
    .filter((id) => id !== '' && id !== process.id && !isFlowNodeId(process, id));
  return when(unknown, `terminate instructions with an element that could not be found: ${quoted(unknown)}`);
};

const movedElementsExist: Rule = ({ process, value }) => {
  const unknown = value.moveInstructions.flatMap(({ sourceElementId: source, targetElementId: target }) => [
    ...(source === '' || isFlowNodeId(process, source) ? [] : [source]),
    ...(process.elementsById.has(target) ? [] : [target]),
  ]);
  return when(unknown, `move instructions with an element that could not be found: ${quoted(unknown)}`);
};

const movedInstancesExist: Rule = ({ state, value }) => {
  const { processInstanceKey } = value;
  const isToken = (key: Key) =>
    key !== processInstanceKey &&
    state.elementInstances.get(key)?.value.processInstanceKey === processInstanceKey;
  const unknown = value.moveInstructions
    .map(({ sourceElementInstanceKey }) => sourceElementInstanceKey)
    .filter((key) => key > 0 && !isToken(key));
  return when(
    unknown,
    `move instructions with a source element instance that could not be found: ${quotedKeys(unknown)}`,
  );
};

const sourcesAreMovedOnce: Rule = ({ value }, moves) => {
  const ids = repeated(value.moveInstructions.map(({ sourceElementId }) => sourceElementId).filter(Boolean));
  const sources = ids.length > 0 ? ids : repeated(moves.map(({ source }) => keyToText(source.key)));
  return when(sources, `move instructions with the same source: ${quoted(sources)}`);
};

const elementsExist: Rule = ({ process, value }) => {
  const unknown = elementIdsOf(value).filter((id) => !process.elementsById.has(id));
  return when(unknown, `activate instructions with an element that could not be found: ${quoted(unknown)}`);
};

const notBehindEventBasedGateway: Rule = (modification) => {
  const ids = activatedElements(modification).filter(isBehindEventBasedGateway).map(idOf);
  return when(
    ids,
    `activate instructions for elements that are unsupported: ${quoted(ids)}. ` +
      `The activation of events belonging to an event-based gateway is not supported.`,
  );
};

const typesAreSupported: Rule = (modification) => {
  const elements = activatedElements(modification).filter((element) => !hasActivatableType(element));
  const types = elements.map(({ elementType }) => elementType);
  return when(
    elements,
    `activate instructions for elements that are unsupported: ${quoted(elements.map(idOf))}. ` +
      `The activation of elements with type ${quoted(types)} is not supported. ` +
      `Supported element types are: [${ACTIVATABLE_TYPES}].`,
  );
};

/** A modification may terminate elements of other process instances (spec 11 §11.18, quirk 6), but not of other tenants. */
export function terminableInstance(
  state: EngineState,
  processInstanceKey: Key,
  elementInstanceKey: Key,
): ElementInstance | undefined {
  const instance = state.elementInstances.get(elementInstanceKey);
  return instance?.value.tenantId === state.instanceOf(processInstanceKey).value.tenantId
    ? instance
    : undefined;
}

const terminatedInstancesExist: Rule = ({ state, value }) => {
  const unknown = value.terminateInstructions
    .map(({ elementInstanceKey }) => elementInstanceKey)
    .filter((key) => terminableInstance(state, value.processInstanceKey, key) === undefined);
  return when(
    unknown,
    `terminate instructions with an element instance that could not be found: ${quotedKeys(unknown)}`,
  );
};

const variableScopesExist: Rule = ({ process, value }) => {
  const unknown = value.activateInstructions
    .flatMap(variableScopeIds)
    .filter((id) => id !== '' && id !== process.id && !process.elementsById.has(id));
  return when(
    unknown,
    `variable instructions with a scope element id that could not be found: ${quoted(unknown)}`,
  );
};

const variableScopesEncloseElement: Rule = ({ process, value }) => {
  const strangers = value.activateInstructions.flatMap((instruction) => {
    const element = process.elementsById.get(instruction.elementId);
    const scopes = element === undefined ? [] : [element, ...flowScopesOf(element)];
    return variableScopeIds(instruction).filter(
      (id) => id !== '' && !scopes.some((scope) => scope.id === id),
    );
  });
  return when(
    strangers,
    `variable instructions with a scope element that doesn't belong to the activating element's flow scope. ` +
      `These variables should be set before or after the modification.`,
  );
};

const ancestorsAreActive: Rule = ({ state, value }) => {
  const missing = ancestorsOf(value).filter((key) => {
    const ancestor = state.elementInstances.get(key);
    return ancestor === undefined || !isActive(ancestor);
  });
  return when(
    missing,
    `activate instructions with an ancestor scope key that does not exist, or is not in an active state: ` +
      quotedKeys(missing),
  );
};

const ancestorsBelongToProcessInstance: Rule = ({ state, value }) => {
  const strangers = ancestorsOf(value).filter(
    (key) => state.elementInstances.get(key)?.value.processInstanceKey !== value.processInstanceKey,
  );
  return when(
    strangers,
    `activate instructions with an ancestor scope key that does not belong to the modified process instance: ` +
      quotedKeys(strangers),
  );
};

const ancestorsEncloseElement: Rule = ({ state, process, value }) => {
  const strangers = value.activateInstructions.flatMap(({ elementId, ancestorScopeKey }) => {
    const element = process.elementsById.get(elementId);
    const ancestorId = state.elementInstances.get(ancestorScopeKey)?.value.elementId;
    if (element === undefined || ancestorId === undefined) return [];
    if (flowScopesOf(element).some((scope) => scope.id === ancestorId)) return [];
    return [
      `\n- instance '${keyToText(ancestorScopeKey)}' of element '${ancestorId}' is not an ancestor of element '${elementId}'`,
    ];
  });
  return when(
    strangers,
    `activate instructions with an ancestor scope key that is not an ancestor of the element to activate:` +
      strangers.join(''),
  );
};

/** The rules for the instructions as the client has sent them. */
const INSTRUCTION_RULES: readonly Rule[] = [
  terminationsHaveOneSource,
  movesHaveOneSource,
  movesChooseOneScope,
  terminatedElementsExist,
  movedElementsExist,
  movedInstancesExist,
  sourcesAreMovedOnce,
];

/** The rules for the activations and terminations that the instructions resolve to. */
const RESOLVED_RULES: readonly Rule[] = [
  elementsExist,
  notBehindEventBasedGateway,
  typesAreSupported,
  terminatedInstancesExist,
  variableScopesExist,
  variableScopesEncloseElement,
  ancestorsAreActive,
  ancestorsBelongToProcessInstance,
  ancestorsEncloseElement,
];

/** Returns the reason for the first rule that the modification violates, or undefined if it is valid. */
export function modificationViolation(
  modification: Modification,
  { moves, terminations }: ResolvedInstructions,
): string | undefined {
  const { process, value } = modification;
  const activateInstructions = [
    ...value.activateInstructions,
    // The target of a move is validated even if its source has no token.
    ...value.moveInstructions.map((move) => activationOf(move, move.ancestorScopeKey)),
    ...moves.map(({ activation }) => activation),
  ];
  const resolved = {
    ...modification,
    value: { ...value, activateInstructions, terminateInstructions: terminations },
  };
  const violation =
    firstViolation(INSTRUCTION_RULES, modification, moves) ?? firstViolation(RESOLVED_RULES, resolved, moves);
  if (violation === undefined) return undefined;
  return `Expected to modify instance of process '${process.id}' but it contains one or more ${violation}`;
}

function firstViolation(
  rules: readonly Rule[],
  modification: Modification,
  moves: readonly Move[],
): string | undefined {
  for (const rule of rules) {
    const violation = rule(modification, moves);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

function isFlowNodeId(process: ExecutableProcess, id: string): boolean {
  const element = process.elementsById.get(id);
  return element !== undefined && element.elementType !== 'SEQUENCE_FLOW';
}

function repeated(texts: readonly string[]): readonly string[] {
  const seen = new Set<string>();
  const again: string[] = [];
  for (const text of texts) {
    if (seen.has(text)) again.push(text);
    seen.add(text);
  }
  return again;
}

function activatedElements({ process, value }: Modification): readonly (FlowNode | SequenceFlow)[] {
  return elementIdsOf(value).flatMap((id) => process.elementsById.get(id) ?? []);
}

function elementIdsOf(value: Modification['value']): readonly string[] {
  return value.activateInstructions.map(({ elementId }) => elementId);
}

function variableScopeIds({ variableInstructions }: ActivateInstruction): readonly string[] {
  return variableInstructions.map(({ elementId }) => elementId);
}

function ancestorsOf(value: Modification['value']): readonly Key[] {
  return value.activateInstructions.map(({ ancestorScopeKey }) => ancestorScopeKey).filter((key) => key > 0);
}

function idOf({ id }: { readonly id: string }): string {
  return id;
}

function when(offenders: readonly unknown[], violation: string): string | undefined {
  return offenders.length === 0 ? undefined : violation;
}

function quotedKeys(keys: readonly Key[]): string {
  return quoted(keys.map(keyToText));
}

/** Quotes and joins the distinct texts, in the order of the instructions. */
function quoted(texts: readonly string[]): string {
  return [...new Set(texts)].map((text) => `'${text}'`).join(', ');
}
