/** Finds the parts of a BPMN file that deploy but are not executed, or cannot work. */
import { CAUGHT_ERROR, COMPLETED_BY, missingFunctions } from '@grevy/feel/syntax';
import { formProblems } from '@grevy/forms';
import { descendantsOf, type XmlAttribute, type XmlDocument, type XmlElement } from '@grevy/xml';
import { BpmnDocument, childOf, isBpmn, textOf } from '../document/bpmn-document.js';
import { ACTIVITIES } from '../document/element-kinds.js';
import { BPMN_NAMESPACE, ZEEBE_NAMESPACE } from '../document/namespaces.js';
import { isFeel } from '../expression/expression-compiler.js';
import { joinsOfSeparateActivations } from './ad-hoc-joins.js';
import { driftOfCycle } from './drifting-cycles.js';
import { EXECUTED_EXTENSIONS, type ExecutedExtension } from './executed-extensions.js';
import { failureOfConstant, type ExpectedResult } from './failing-constants.js';
import { IGNORED_ACTIVITY_ATTRIBUTES, IGNORED_ELEMENTS, MODELER_ATTRIBUTES } from './ignored-features.js';
import { loopWithoutWaiting } from './loops-without-waiting.js';
import { misplacedCaughtError } from './misplaced-caught-errors.js';
import { undrawnElements } from './undrawn-elements.js';
import { unknownCompleters } from './unknown-completers.js';
import { unresolvedSecrets } from './unresolved-secrets.js';

export interface IgnoredPart {
  readonly element: XmlElement;
  /** A message that says what is ignored, and what happens instead. */
  readonly text: string;
  /** The kind of problem. It is absent for a part that simply has no effect. */
  readonly kind?:
    | 'unknown-function'
    | 'loop'
    | 'failing-constant'
    | 'broken-form'
    | 'missing-reference'
    | 'undrawn'
    | 'drifting-cycle';
}

const UNKNOWN = 'this server does not know it';
export const EXPRESSION_ELEMENTS: Readonly<Record<string, ExpectedResult>> = {
  conditionExpression: 'boolean',
  condition: 'boolean',
  completionCondition: 'boolean',
  timeDate: 'timer-date',
  timeDuration: 'timer-duration',
  timeCycle: 'timer-cycle',
};
/** The attribute that may contain an expression, by the name of its BPMN element. */
export const EXPRESSION_ATTRIBUTES: Readonly<Record<string, string>> = {
  message: 'name',
  signal: 'name',
  error: 'errorCode',
  escalation: 'escalationCode',
};

/**
 * Yields the parts of a file that are ignored or cannot work. Non-executable processes are skipped, because they are not
 * deployed. The file need not be valid.
 */
export function* ignoredBpmnParts(xml: XmlDocument): Generator<IgnoredPart> {
  const document = new BpmnDocument(xml);
  yield* ignoredPartsOf(xml.root, document);
  for (const root of xml.root.children) {
    if (isBpmn(root, 'process') && !document.executableProcesses.includes(root)) continue;
    for (const element of descendantsOf(root)) {
      if (element.namespace === BPMN_NAMESPACE) yield* ignoredPartsOf(element, document);
    }
  }
  for (const part of undrawnElements(xml.root, document.executableProcesses))
    yield { ...part, kind: 'undrawn' };
}

function* ignoredPartsOf(element: XmlElement, document: BpmnDocument): Generator<IgnoredPart> {
  const { localName } = element;
  const consequence = entryOf(IGNORED_ELEMENTS, localName)?.(element, document);
  const expected = entryOf(EXPRESSION_ELEMENTS, localName);
  if (consequence !== undefined) yield withoutEffect(element, element.name, consequence);
  else if (expected !== undefined)
    yield* faultsOfExpression(element, localName, textOf(element), expected, document);
  const drift = localName === 'timeCycle' ? driftOfCycle(element) : undefined;
  if (drift !== undefined) yield { element, text: drift, kind: 'drifting-cycle' };
  const loop = childOf(element, 'sequenceFlow') && loopWithoutWaiting(element);
  if (loop !== undefined) yield { ...loop, kind: 'loop' };
  if (localName === 'adHocSubProcess') yield* joinsOfSeparateActivations(element, document);
  const expression = entryOf(EXPRESSION_ATTRIBUTES, localName);
  if (expression !== undefined) {
    yield* faultsOfExpression(element, expression, element.attribute(expression) ?? '', 'string', document);
  }
  for (const attribute of element.attributes) {
    const ignored = consequenceOfAttribute(attribute, element, document);
    if (ignored !== undefined) yield withoutEffect(element, attribute.name, ignored);
  }
  for (const extension of childOf(element, 'extensionElements')?.children ?? []) {
    yield* ignoredPartsOfExtension(extension, EXECUTED_EXTENSIONS, element, document);
  }
}

function consequenceOfAttribute(
  { namespace, localName, value }: XmlAttribute,
  element: XmlElement,
  document: BpmnDocument,
): string | undefined {
  if (value === '') return undefined;
  if (namespace === ZEEBE_NAMESPACE) return MODELER_ATTRIBUTES.has(localName) ? undefined : UNKNOWN;
  if (namespace !== '' || !ACTIVITIES.has(element.localName)) return undefined;
  return entryOf(IGNORED_ACTIVITY_ATTRIBUTES, localName)?.(element, document);
}

/**
 * Yields the parts of an extension element that are ignored or cannot work.
 * @param owner the BPMN element that is extended
 */
function* ignoredPartsOfExtension(
  extension: XmlElement,
  executedHere: Readonly<Record<string, ExecutedExtension>>,
  owner: XmlElement,
  document: BpmnDocument,
): Generator<IgnoredPart> {
  if (extension.namespace !== ZEEBE_NAMESPACE) return;
  const executed = entryOf(executedHere, extension.localName);
  if (executed === undefined) {
    yield withoutEffect(extension, extension.name, UNKNOWN);
  } else if (executed.appliesTo?.(owner, document) === false) {
    yield withoutEffect(extension, extension.name, `it is not applied to this ${owner.localName}`);
  } else {
    yield* ignoredAttributesOfExtension(extension, executed, document);
    if (extension.localName === 'userTaskForm') yield* faultsOfEmbeddedForm(extension);
    if (extension.localName === 'input')
      for (const text of unresolvedSecrets(extension, owner)) yield { element: extension, text };
    for (const child of extension.children) {
      yield* ignoredPartsOfExtension(child, executed.children ?? {}, owner, document);
    }
  }
}

function* ignoredAttributesOfExtension(
  extension: XmlElement,
  { expressions = {}, literals = [] }: ExecutedExtension,
  document: BpmnDocument,
): Generator<IgnoredPart> {
  for (const { name, localName, namespace, value } of extension.attributes) {
    const isForeign = namespace !== '' && namespace !== ZEEBE_NAMESPACE;
    if (isForeign || value === '' || literals.includes(name) || MODELER_ATTRIBUTES.has(localName)) continue;
    const expected = entryOf(expressions, name);
    if (expected !== undefined) yield* faultsOfExpression(extension, name, value, expected, document);
    else yield withoutEffect(extension, `${name} of ${extension.name}`, UNKNOWN);
  }
}

function* faultsOfEmbeddedForm(element: XmlElement): Generator<IgnoredPart> {
  for (const { text } of formProblems(element.text())) {
    yield { element, text: `in the form '${element.attribute('id') ?? ''}', ${text}`, kind: 'broken-form' };
  }
}

/**
 * Yields the problems of one expression.
 * @param name the name of the attribute or element that contains the text
 */
function* faultsOfExpression(
  element: XmlElement,
  name: string,
  text: string,
  expected: ExpectedResult,
  document: BpmnDocument,
): Generator<IgnoredPart> {
  if (isFeel(text) && !isMappedFunction(COMPLETED_BY, element)) {
    for (const fault of unknownCompleters(element, text.slice(1), document))
      yield { element, text: fault, kind: 'missing-reference' };
  }
  if (isFeel(text) && !isMappedFunction(CAUGHT_ERROR, element)) {
    const fault = misplacedCaughtError(element, text.slice(1));
    if (fault !== undefined) yield { element, text: fault, kind: 'unknown-function' };
  }
  const missing = [...missingCalls(element, text)];
  yield* missing;
  const failure = missing.length === 0 ? failureOfConstant(text, expected) : undefined;
  if (failure === undefined) return;
  yield { element, text: `${name} '${text.trim()}' can never work: ${failure}`, kind: 'failing-constant' };
}

function* missingCalls(element: XmlElement, text: string): Generator<IgnoredPart> {
  if (!isFeel(text)) return;
  const isDefined = (name: string): boolean => name === 'cycle' || isMappedFunction(name, element);
  for (const missing of missingFunctions(text.slice(1), 'expression', isDefined)) {
    yield { element, text: `${missing} does not exist: the call gives null`, kind: 'unknown-function' };
  }
}

/**
 * Whether another mapping of the same element defines a function with this name. A mapping can call such a function, because all
 * mappings are evaluated as one FEEL context.
 */
function isMappedFunction(name: string, mapping: XmlElement): boolean {
  const { parent } = mapping;
  if (parent?.localName !== 'ioMapping') return false;
  return parent.children.some(
    (other) => other.attribute('target') === name && /^=\s*function\b/.test(other.attribute('source') ?? ''),
  );
}

function withoutEffect(element: XmlElement, part: string, consequence: string): IgnoredPart {
  return { element, text: `${part} has no effect here: ${consequence}` };
}

/** Looks up an own property of a table. The name comes from the file, so it could be an inherited name such as `constructor`. */
export function entryOf<T>(table: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
