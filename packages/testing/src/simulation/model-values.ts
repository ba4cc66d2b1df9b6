/** Reads from deployed files which variables a process needs, which values they may have, and who sets them. */
import type {
  AdHocSubProcess,
  ExecutableProcess,
  Expression,
  FlowNode,
  MessagePublication,
  ProcessElement,
  VariableMapping,
} from '@grevy/bpmn';
import type { JsonObject } from '@grevy/client';
import { readExpression } from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import { dynamicCallTargets } from './called-processes.js';
import { readDecisionTable } from './values/decision-table.js';
import { Domain, type Random, type ValueType } from './values/domain.js';
import { ExpressionReader } from './values/expression-reader.js';
import { declareFormTypes } from './values/form-types.js';

/** Where Camunda Modeler keeps the example data of an element: a JSON object. */
const EXAMPLE_PROPERTY = 'camundaModeler:exampleOutputJson';
/** Set by the engine in multi-instance activities. */
const OF_THE_ENGINE = ['loopCounter'];

export class ModelValues {
  readonly #variables = new Domain();
  readonly #reader = new ExpressionReader(this.#variables);
  /** Names that the model itself gives a value: workers do not. */
  readonly #written = new Set<string>(OF_THE_ENGINE);
  /** Names in correlation keys: who sends messages knows them, so they stay as they are. */
  readonly #constant = new Set<string>();
  readonly #examples = new Map<string, JsonObject>();
  /** An expression that gives the version tag of a decision is tried with these. */
  readonly #decisionTags: readonly string[];

  constructor(
    processes: readonly ExecutableProcess[],
    files: readonly XmlElement[],
    forms: readonly string[],
  ) {
    declareFormTypes(this.#variables, files, forms);
    this.#decisionTags = files
      .flatMap((root) => [...descendants(root, 'decision')])
      .flatMap((decision) => [...descendants(decision, 'versionTag')])
      .flatMap((tag) => tag.attribute('value') ?? []);
    const processIds = dynamicCallTargets(processes);
    for (const { elements } of processes)
      for (const element of elements) this.#readElement(element, processIds);
    for (const root of files) {
      for (const table of descendants(root, 'decisionTable')) readDecisionTable(this.#reader, table);
      for (const property of descendants(root, 'property')) this.#readExample(property);
    }
    this.#reader.finish();
  }

  /** Variables that nothing in the model tells anything about: what is said of them is a guess. */
  get unknownNames(): readonly string[] {
    return this.#variables.fieldNames.filter(
      (name) => this.#variables.field(name).isUnknown && !this.#written.has(name) && !this.#isInExample(name),
    );
  }

  /** What a process begins with, or a message brings to its start event. */
  startVariables(elementId: string | undefined, random: Random): JsonObject {
    return { ...this.#variables.objectFor(random), ...this.#example(elementId, random) };
  }

  /** What a worker answers. */
  resultVariables(elementId: string, random: Random): JsonObject {
    const example = this.#example(elementId, random);
    const names = this.#variables.fieldNames.filter(
      (name) => !this.#written.has(name) && !this.#constant.has(name) && !(name in example) && random() < 0.7,
    );
    const values = names.map((name) => [name, this.#variables.field(name).valueFor(random)] as const);
    return { ...Object.fromEntries(values), ...example };
  }

  /** A value for each of these variables that a client may change. */
  valuesOf(names: readonly string[], random: Random): JsonObject {
    const changeable = names.filter(
      (name) => this.#variables.fieldNames.includes(name) && !this.#constant.has(name),
    );
    return Object.fromEntries(changeable.map((name) => [name, this.#variables.field(name).valueFor(random)]));
  }

  /** An example as it is, or with other values where the model decides by them. */
  #example(elementId: string | undefined, random: Random): JsonObject {
    const example = this.#examples.get(elementId ?? '') ?? {};
    if (random() < 0.5) return example;
    const decisive = this.#variables.fieldNames.filter((name) => this.#variables.field(name).isDecisive);
    return Object.fromEntries(Object.entries(example).filter(([name]) => !decisive.includes(name)));
  }

  #isInExample(name: string): boolean {
    return [...this.#examples.values()].some((example) => name in example);
  }

  #readElement(element: ProcessElement, processIds: readonly string[]): void {
    if (element.elementType === 'SEQUENCE_FLOW') return this.#read(element.condition, 'boolean');
    const { start, end, cancel } = element.listeners;
    for (const job of [...start, ...end, ...cancel, ...('job' in element ? [element.job] : [])]) {
      this.#read(job.type, 'string');
      this.#read(job.retries, 'number');
    }
    if (element.elementType === 'PROCESS') return;
    this.#readMapping(element.inputMappings);
    this.#readMapping(element.outputMappings);
    this.#readEvent(element);
    if ('script' in element) {
      this.#reader.read(element.script.expression.text);
      this.#written.add(element.script.resultVariable);
      const script = readExpression(element.script.expression.text);
      if (script.ok) this.#reader.define(element.script.resultVariable, script.node);
    }
    if ('calledDecision' in element) {
      this.#read(element.calledDecision.decisionId, 'string');
      const { binding } = element.calledDecision;
      if (binding.type === 'evaluatedVersionTag')
        this.#reader.place(binding.versionTag.text)?.add(...this.#decisionTags);
      this.#written.add(element.calledDecision.resultVariable);
    }
    if ('businessId' in element) this.#read(element.businessId, 'string');
    if ('processId' in element && element.processId.kind === 'feel') {
      this.#reader.place(element.processId.text)?.add(...processIds);
    }
    if (element.elementType === 'AD_HOC_SUB_PROCESS') this.#readAdHocSubProcess(element);
    if ('loop' in element) {
      const { inputCollection, inputElement, output, completionCondition } = element.loop;
      this.#read(inputCollection, 'list');
      const collection =
        inputCollection.kind === 'feel' ? this.#reader.place(inputCollection.text) : undefined;
      if (inputElement !== undefined) {
        this.#written.add(inputElement);
        collection?.shareItem(this.#variables.field(inputElement));
      }
      if (output !== undefined) this.#written.add(output.collection);
      this.#read(completionCondition, 'boolean');
    }
  }

  #readAdHocSubProcess(element: AdHocSubProcess): void {
    this.#written.add('adHocSubProcessElements');
    if (element.output !== undefined) this.#written.add(element.output.collection);
    if (element.implementation === 'job') return;
    this.#read(element.completionCondition, 'boolean');
    const active = element.activeElementsCollection;
    this.#read(active, 'list');
    if (active !== undefined)
      this.#reader.place(active.text)?.item.add(...element.activatableElements.keys());
  }

  #readEvent(element: FlowNode): void {
    const message =
      'message' in element
        ? element.message
        : 'event' in element && element.event.type === 'MESSAGE' && 'message' in element.event
          ? element.event.message
          : undefined;
    if (message !== undefined) {
      this.#read(message.name, 'string');
      this.#read(message.correlationKey, 'string');
      if (message.correlationKey?.kind === 'feel') {
        for (const name of message.correlationKey.compiled.freeNames) this.#constant.add(name);
      }
    }
    if ('publication' in element) this.#readPublication(element.publication);
    if (!('event' in element)) return;
    const { event } = element;
    if ('publication' in event) this.#readPublication(event.publication);
    if (event.type === 'CONDITIONAL') this.#read(event.condition, 'boolean');
    if (event.type === 'TIMER') {
      const { kind, expression } = event.timer;
      this.#read(expression, kind === 'date' ? 'date and time' : kind);
    }
    if (event.type === 'SIGNAL') this.#read(event.name, 'string');
    if (event.type === 'ERROR' && typeof event.errorCode !== 'string') this.#read(event.errorCode, 'string');
  }

  #readPublication(publication: MessagePublication | undefined): void {
    this.#read(publication?.name, 'string');
    this.#read(publication?.correlationKey, 'string');
    this.#read(publication?.messageId, 'string');
    this.#read(publication?.timeToLive, 'duration');
  }

  #read(expression: Expression | undefined, expected: ValueType | 'list'): void {
    if (expression?.kind === 'feel') this.#reader.read(expression.text, expected);
  }

  /** All mappings of an element are one context, whose entries are the variables that they write. */
  #readMapping(mapping: VariableMapping | undefined): void {
    if (mapping === undefined) return;
    this.#reader.read(mapping.text);
    const tree = readExpression(mapping.text);
    if (!tree.ok || tree.node.kind !== 'context') return;
    for (const { key, value } of tree.node.entries) {
      this.#written.add(key);
      this.#reader.define(key, value);
    }
  }

  #readExample(property: XmlElement): void {
    if (property.attribute('name') !== EXAMPLE_PROPERTY) return;
    let owner = property.parent;
    while (owner !== undefined && owner.attribute('id') === undefined) owner = owner.parent;
    const example = jsonObject(property.attribute('value') ?? '');
    if (owner !== undefined && example !== undefined)
      this.#examples.set(owner.attribute('id') ?? '', example);
  }
}

/** Texts of people: what is no JSON object gives no example. */
function jsonObject(text: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? (value as JsonObject)
      : undefined;
  } catch {
    return undefined;
  }
}

/** Elements of a name at any depth, in document order. */
export function descendants(root: XmlElement, localName: string): readonly XmlElement[] {
  const found: XmlElement[] = [];
  const waiting = [root];
  for (let element = waiting.pop(); element !== undefined; element = waiting.pop()) {
    if (element.localName === localName) found.push(element);
    for (const child of [...element.children].reverse()) waiting.push(child);
  }
  return found;
}
