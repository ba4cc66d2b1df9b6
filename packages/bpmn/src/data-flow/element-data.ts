/** Lists the expressions of each element of a process, and the variables that the element writes. */
import { readExpression } from '@grevy/feel/syntax';
import { parseForm, type FormProperties } from '@grevy/forms';
import type { XmlElement } from '@grevy/xml';
import {
  childOf,
  childrenOf,
  eventDefinitionsOf,
  extensionOf,
  textOf,
  type BpmnDocument,
} from '../document/bpmn-document.js';
import { THROW_EVENTS } from '../document/element-kinds.js';
import { ZEEBE_NAMESPACE } from '../document/namespaces.js';
import { isFeel } from '../expression/expression-compiler.js';
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import type { JobDefinition } from '../model/job-definition.js';
import { allTargetsOf, mappedTargetsOf, type MappedTarget } from '../model/mapped-targets.js';
import { EXECUTED_EXTENSIONS, type ExecutedExtension } from '../warnings/executed-extensions.js';
import type { ExpectedResult } from '../warnings/failing-constants.js';
import { entryOf, EXPRESSION_ATTRIBUTES, EXPRESSION_ELEMENTS } from '../warnings/ignored-parts.js';
import type { FormVariables } from './form-variables.js';
import type { WrittenText } from './syntax-tree.js';

/** The property in which Camunda Modeler stores an element's example data, as a JSON object. */
const EXAMPLE_PROPERTY = 'camundaModeler:exampleOutputJson';

const EVENTS_WITH_VARIABLES = ['MESSAGE', 'SIGNAL', 'ERROR', 'CONDITIONAL'];

/** An attribute, or the content of an XML element, that is FEEL if it begins with `=`. */
export interface ModelText extends WrittenText {
  readonly xml: XmlElement;
  /** The name of the attribute or of the XML element. */
  readonly name: string;
  readonly expected: ExpectedResult;
}

export interface Assignment {
  /**
   * What assigns the variable. `item` is the input element of a multi-instance activity, and `collection` is an output
   * collection.
   */
  readonly kind: 'item' | 'input' | 'script' | 'decision' | 'output' | 'collection';
  readonly variable: string;
  /** The field names that follow the variable name in the target of a mapping. */
  readonly path: readonly string[];
  readonly source: ModelText;
  /**
   * The target of an input mapping. It is undefined for other assignments, and if a later mapping has replaced the target's
   * variable.
   */
  readonly target?: MappedTarget | undefined;
}

export interface ElementData {
  readonly file: string;
  readonly xml: XmlElement;
  readonly process: ExecutableProcess;
  /** The executable element. For a multi-instance activity, it is the inner activity. */
  readonly element: ProcessElement;
  readonly texts: readonly ModelText[];
  readonly assignments: readonly Assignment[];
  /** The element's form. It is undefined if the element has none, or if the form is not among the analysed files. */
  readonly form: FormVariables | undefined;
  /** The job that does the element's work. */
  readonly job: JobDefinition | undefined;
  readonly listeners: readonly JobDefinition[];
  readonly example: FormProperties | undefined;
  /** The variables that a connector's `resultVariable` and `resultExpression` write. */
  readonly connectorResults: readonly string[];
  /** Whether a connector's `resultExpression` computes the names of its variables, so that the analysis cannot know them. */
  readonly hasUnknownResults: boolean;
}

export interface BpmnFile {
  readonly file: string;
  readonly document: BpmnDocument;
  /** Finds a form by its ID or its form key. */
  readonly formOf: (reference: string) => FormVariables | undefined;
}

/** The part of an element's data that does not depend on other files. */
type OwnData = Omit<ElementData, 'file' | 'form'>;

/** `grevy dev` keeps a process and its XML while the file is unchanged, so their data is read only once. */
const OWN_DATA = new WeakMap<ExecutableProcess, readonly OwnData[]>();

/** Returns the data of each element of a process, beginning with the process itself. */
export function elementDataOf(
  process: ExecutableProcess,
  { file, document, formOf }: BpmnFile,
): readonly ElementData[] {
  const known = OWN_DATA.get(process);
  // The same process may come with its XML parsed anew.
  const all =
    known !== undefined && known[0]?.xml === document.element(process.id)
      ? known
      : ownDataOf(process, document);
  OWN_DATA.set(process, all);
  return all.map((own) => {
    const form = extensionOf(own.xml, 'formDefinition');
    return {
      file,
      form: form && formOf(form.attribute('formId') ?? form.attribute('formKey') ?? ''),
      ...own,
    };
  });
}

function ownDataOf(process: ExecutableProcess, document: BpmnDocument): readonly OwnData[] {
  return process.elements.flatMap((element) => {
    const xml = document.element(element.id);
    if (xml === undefined || element.elementType === 'MULTI_INSTANCE_BODY') return [];
    const texts = [...textsOf(xml, document)];
    const inputs = inputsByTarget(element);
    const example = parseForm(settingOf(xml, EXAMPLE_PROPERTY) ?? 'null');
    const worker = 'event' in element ? element.event : element;
    return {
      xml,
      process,
      element,
      texts,
      assignments: texts.flatMap((text) => assignmentsOf(text, inputs)),
      job: 'job' in worker ? worker.job : undefined,
      listeners: listenersOf(element),
      example,
      ...connectorResultsOf(xml),
    };
  });
}

/** Whether a worker, a client or another process gives the element its variables. A sub-process may contain such an element. */
export function writesUnknownVariables({ element, process, form, job, listeners }: ElementData): boolean {
  if (listeners.length > 0) return true;
  if (element.elementType === 'USER_TASK' || element === process.noneStartEvent) return form === undefined;
  if (job !== undefined || 'message' in element || 'processId' in element) return true;
  return (
    element !== process &&
    ('eventSubProcesses' in element || EVENTS_WITH_VARIABLES.includes(element.eventType))
  );
}

export function throwsEvent({ xml }: Pick<ElementData, 'xml'>): boolean {
  return THROW_EVENTS.has(xml.localName) || xml.localName === 'sendTask';
}

export function startsProcess({ element, process }: ElementData): boolean {
  return element.elementType === 'START_EVENT' && element.flowScope === process;
}

function* textsOf(xml: XmlElement, document: BpmnDocument): Generator<ModelText> {
  for (const extension of childOf(xml, 'extensionElements')?.children ?? [])
    yield* textsOfExtension(extension, EXECUTED_EXTENSIONS, xml, document);
  for (const child of xml.children) {
    const expected = entryOf(EXPRESSION_ELEMENTS, child.localName);
    if (expected !== undefined) yield modelText(child, child.localName, textOf(child), expected);
  }
  for (const [type, name] of Object.entries(EXPRESSION_ATTRIBUTES)) {
    const target = document.reference(xml, `${type}Ref`, type);
    if (target === undefined) continue;
    yield modelText(target, name, target.attribute(name) ?? '', 'string');
    yield* textsOf(target, document);
  }
  for (const part of [...eventDefinitionsOf(xml), ...childrenOf(xml, 'multiInstanceLoopCharacteristics')])
    yield* textsOf(part, document);
}

function* textsOfExtension(
  extension: XmlElement,
  table: Readonly<Record<string, ExecutedExtension>>,
  owner: XmlElement,
  document: BpmnDocument,
): Generator<ModelText> {
  const executed = extension.namespace === ZEEBE_NAMESPACE ? entryOf(table, extension.localName) : undefined;
  if (executed === undefined || executed.appliesTo?.(owner, document) === false) return;
  for (const [name, expected] of Object.entries(executed.expressions ?? {})) {
    const text = extension.attribute(name) ?? (name === 'source' ? '=null' : undefined);
    if (text !== undefined) yield modelText(extension, name, text, expected);
  }
  for (const child of extension.children)
    yield* textsOfExtension(child, executed.children ?? {}, owner, document);
}

function modelText(xml: XmlElement, name: string, text: string, expected: ExpectedResult): ModelText {
  return { xml, name, text, feel: isFeel(text) ? text.slice(1) : undefined, expected };
}

/**
 * For each XML attribute whose value is assigned to a variable: the kind of assignment, and the attribute that has the variable's
 * name.
 */
const TARGETS: Readonly<Record<string, readonly [kind: Assignment['kind'], attribute: string]>> = {
  inputCollection: ['item', 'inputElement'],
  expression: ['script', 'resultVariable'],
  decisionId: ['decision', 'resultVariable'],
  outputElement: ['collection', 'outputCollection'],
};

function inputsByTarget(element: ProcessElement): ReadonlyMap<string, MappedTarget> {
  const targets = mappedTargetsOf('inputMappings' in element ? element.inputMappings : undefined);
  return new Map(allTargetsOf(targets).map((target) => [target.path.join('.'), target]));
}

function assignmentsOf(source: ModelText, inputs: ReadonlyMap<string, MappedTarget>): readonly Assignment[] {
  const { xml, name } = source;
  if (xml.localName === 'input' || xml.localName === 'output') {
    const written = xml.attribute('target') ?? '';
    const [variable = '', ...path] = written.split('.');
    const target = xml.localName === 'input' ? inputs.get(written) : undefined;
    return [{ kind: xml.localName, variable, path, source, target }];
  }
  const [kind, attribute = ''] = entryOf(TARGETS, name) ?? [];
  const variable = xml.attribute(attribute);
  return kind === undefined || variable === undefined ? [] : [{ kind, variable, path: [], source }];
}

function listenersOf(element: ProcessElement): readonly JobDefinition[] {
  if (element.elementType === 'SEQUENCE_FLOW') return [];
  const { start, end, cancel } = element.listeners;
  const body = 'flowScope' in element && 'loop' in element.flowScope ? element.flowScope.listeners.start : [];
  return [
    ...body,
    ...start,
    ...end,
    ...cancel,
    ...('task' in element ? Object.values(element.task.listeners).flat() : []),
  ];
}

function connectorResultsOf(xml: XmlElement): Pick<ElementData, 'connectorResults' | 'hasUnknownResults'> {
  const [variable, expression] = [settingOf(xml, 'resultVariable'), settingOf(xml, 'resultExpression')];
  const tree = expression === undefined ? undefined : readExpression(expression.replace(/^\s*=/, ''));
  const keys =
    tree?.ok === true && tree.node.kind === 'context' ? tree.node.entries.map(({ key }) => key) : [];
  return {
    connectorResults: variable === undefined ? keys : [variable, ...keys],
    hasUnknownResults: tree?.ok === true && tree.node.kind !== 'context',
  };
}

/** Returns the value of the element's task header or property with this name. */
export function settingOf(xml: XmlElement, name: string): string | undefined {
  return ['taskHeaders', 'properties']
    .flatMap((list) => extensionOf(xml, list)?.children ?? [])
    .find((entry) => (entry.attribute('key') ?? entry.attribute('name')) === name)
    ?.attribute('value');
}
