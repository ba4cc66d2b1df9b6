/** The variables that a decision reads, and the shape of its result. */
import type { XmlElement } from '@grevy/xml';
import type { Budget } from './budget.js';
import { Inference } from './inference.js';
import { withNullsOf, withUnprovenNull } from './nulls.js';
import { EMPTY_SCOPE, withNames, type OnRead, type Scope } from './scope.js';
import {
  BOOLEAN,
  isUnknown,
  listOf,
  NULL,
  NUMBER,
  objectOf,
  orElse,
  UNKNOWN,
  type Field,
  type Fields,
  type Shape,
} from './shape.js';

/**
 * The declared types of DMN columns that the analysis relies on. `string` is left out, because modeling tools give it to each new
 * column by default, and nothing checks that the values are strings.
 */
const DECLARED_TYPES: ReadonlyMap<string | undefined, Shape> = new Map([
  ['boolean', BOOLEAN],
  ...['number', 'integer', 'long', 'double'].map((name) => [name, NUMBER] as const),
]);
const LIST_POLICIES = ['COLLECT', 'RULE ORDER', 'OUTPUT ORDER'];
const LOGIC = [
  'decisionTable',
  'literalExpression',
  'context',
  'invocation',
  'list',
  'relation',
  'functionDefinition',
  'encapsulatedLogic',
];

export function decisionsOf(file: string, root: XmlElement, budget: Budget): readonly DecisionVariables[] {
  const graph = new Map<string, DecisionVariables>();
  for (const xml of [...childrenOf(root, 'decision'), ...childrenOf(root, 'businessKnowledgeModel')]) {
    const id = xml.attribute('id');
    if (id !== undefined) graph.set(id, new DecisionVariables(id, file, xml, graph, budget));
  }
  return [...graph.values()].filter(({ xml }) => xml.localName === 'decision');
}

/** A decision, or a business knowledge model that a decision requires. */
export class DecisionVariables implements Field {
  wasRead = false;
  #result: Shape | undefined;

  constructor(
    readonly id: string,
    readonly file: string,
    readonly xml: XmlElement,
    private readonly graph: ReadonlyMap<string, DecisionVariables>,
    private readonly budget: Budget,
  ) {}

  /** The shape of the result, whatever the inputs are. */
  get shape(): Shape {
    return (this.#result ??= this.resultIn(EMPTY_SCOPE));
  }

  /** The name under which the decisions that require this one read its result. */
  get resultName(): string {
    return variableOf(this.xml) ?? this.id;
  }

  /** The names that the decision's own logic reads. */
  readNames(): ReadonlySet<string> {
    const names = new Set<string>();
    this.#evaluate(EMPTY_SCOPE, (read) => {
      if (read.kind === 'variable') names.add(read.name);
    });
    return names;
  }

  resultIn(scope: Scope): Shape {
    return orDeclared(this.#evaluate(scope), childrenOf(this.xml, 'variable')[0]);
  }

  /** The variables that the decision and its required decisions read. */
  inputs(): Fields {
    const inputs = new Map<string, Shape>();
    this.read(EMPTY_SCOPE, (read, { xml }) => {
      if (read.kind === 'variable' && read.found === undefined) {
        const isColumn = xml?.localName === 'inputExpression' && textIn(xml) === read.name;
        const known = inputs.get(read.name) ?? NULL;
        inputs.set(read.name, isColumn ? orDeclared(known, xml) : known);
      } else if (
        read.kind === 'comparison' &&
        read.other.kind === 'literal' &&
        typeof read.other.value === 'string'
      ) {
        const { name = '', isVariable } = read.operand;
        const known = inputs.get(name);
        if (isVariable === true && known !== undefined) inputs.set(name, orElse(known, 'string'));
      }
    });
    return new Map([...inputs].map(([name, shape]) => [name, { shape, isOptional: true }]));
  }

  /** Reports to `onRead` the variables that the decision, and every decision that it requires, reads. */
  read(scope: Scope, onRead: OnRead): void {
    const all = new Set<DecisionVariables>([this]);
    for (const decision of all) {
      if (this.budget.isExhausted) return;
      decision.wasRead = true;
      decision.#evaluate(scope, onRead);
      for (const required of decision.required()) all.add(required);
    }
  }

  required(): readonly DecisionVariables[] {
    this.budget.spend(this.xml.children.length);
    return this.xml.children
      .filter(
        ({ localName }) => localName === 'informationRequirement' || localName === 'knowledgeRequirement',
      )
      .flatMap(({ children }) => children)
      .flatMap((reference) => this.graph.get(reference.attribute('href')?.split('#').at(-1) ?? '') ?? []);
  }

  #evaluate(parent: Scope, onRead?: OnRead): Shape {
    const fields = new Map(this.required().map((each) => [each.resultName, each]));
    return this.#logicIn(this.xml, { parent, fields }, onRead);
  }

  #logicIn(owner: XmlElement, scope: Scope, onRead: OnRead | undefined): Shape {
    const logic = owner.children.find(({ localName }) => LOGIC.includes(localName));
    return logic === undefined ? UNKNOWN : this.budget.nested(() => this.#logic(logic, scope, onRead));
  }

  #logic(xml: XmlElement, scope: Scope, onRead: OnRead | undefined): Shape {
    if (xml.localName === 'decisionTable') return this.#table(xml, scope, onRead);
    if (xml.localName === 'literalExpression')
      return this.#at(xml, onRead).expression(textIn(xml), scope).shape;
    if (xml.localName === 'context') {
      const fields = new Map<string, Field>();
      for (const entry of childrenOf(xml, 'contextEntry')) {
        const shape = this.#logicIn(entry, { parent: scope, fields }, onRead);
        const name = variableOf(entry);
        if (name === undefined) return shape;
        fields.set(name, { shape });
      }
      return objectOf(fields, 'decision');
    }
    const parameters = childrenOf(xml, 'formalParameter').flatMap((each) => each.attribute('name') ?? []);
    const inner = withNames(scope, parameters, UNKNOWN);
    // The first expression of an invocation is the name of a function.
    for (const child of xml.localName === 'invocation' ? childrenOf(xml, 'binding') : xml.children)
      this.budget.nested(() => this.#logic(child, inner, onRead));
    return UNKNOWN;
  }

  #table(table: XmlElement, scope: Scope, onRead: OnRead | undefined): Shape {
    this.budget.spend(table.children.length);
    for (const { expression, cells } of onRead === undefined ? [] : inputColumnsOf(table)) {
      const input = this.#at(expression, onRead).expression(textIn(expression), scope);
      for (const cell of cells) this.#at(cell, onRead).unaryTests(textIn(cell), input, scope);
    }
    // A possible null in an output cell is marked as unproven, so it is not reported as a mistake. The rule might never match the
    // inputs that make the cell null.
    const infer = (cell: XmlElement): Shape =>
      withUnprovenNull(this.#at(cell, onRead).expression(textIn(cell), scope).shape);
    const rules = childrenOf(table, 'rule');
    const outputs = childrenOf(table, 'output');
    const cells = cellsByColumn(table, 'outputEntry');
    const hit = resultOf(
      outputs.map((output, index) => [output, this.budget.union(cells[index]?.map(infer) ?? [])]),
    );
    const miss = resultOf(
      outputs.flatMap((output) =>
        childrenOf(output, 'defaultOutputEntry').map((cell) => [output, infer(cell)] as const),
      ),
    );
    if (rules.some((rule) => childrenOf(rule, 'outputEntry').length < outputs.length)) return UNKNOWN;
    const isList = LIST_POLICIES.includes(table.attribute('hitPolicy') ?? '');
    const result = !isList ? hit : table.attribute('aggregation') === undefined ? listOf(hit) : NUMBER;
    const alwaysMatches = rules.some((rule) =>
      childrenOf(rule, 'inputEntry').every((cell) => ['', '-'].includes(textIn(cell))),
    );
    return alwaysMatches ? result : this.budget.union([result, withUnprovenNull(miss)]);
  }

  #at(xml: XmlElement, onRead: OnRead | undefined): Inference {
    this.budget.spend(1);
    return new Inference(this.budget, (read) => onRead?.(read, { file: this.file, xml }), 'decision');
  }
}

export interface InputColumn {
  readonly expression: XmlElement;
  readonly cells: readonly XmlElement[];
}

export function inputColumnsOf(table: XmlElement): readonly InputColumn[] {
  const cells = cellsByColumn(table, 'inputEntry');
  return childrenOf(table, 'input').flatMap((input, index) =>
    childrenOf(input, 'inputExpression').map((expression) => ({ expression, cells: cells[index] ?? [] })),
  );
}

/** Returns the FEEL text of an expression element or a cell. */
export function textIn(xml: XmlElement): string {
  return childrenOf(xml, 'text')[0]?.text().trim() ?? '';
}

function cellsByColumn(table: XmlElement, name: string): readonly (readonly XmlElement[])[] {
  const columns: XmlElement[][] = [];
  for (const rule of childrenOf(table, 'rule'))
    for (const [index, cell] of childrenOf(rule, name).entries()) (columns[index] ??= []).push(cell);
  return columns;
}

/**
 * Returns the shape of a table's result. A single output is the result itself, and several outputs become the fields of an
 * object.
 */
function resultOf(columns: readonly (readonly [output: XmlElement, shape: Shape])[]): Shape {
  const fields = columns.map(
    ([output, shape]) => [output.attribute('name') ?? '', { shape: orDeclared(shape, output) }] as const,
  );
  return fields.length > 1 ? objectOf(new Map(fields), 'decision') : (fields[0]?.[1].shape ?? NULL);
}

function orDeclared(inferred: Shape, declaration: XmlElement | undefined): Shape {
  const declared = DECLARED_TYPES.get(declaration?.attribute('typeRef'));
  if (!isUnknown(inferred) || declared === undefined) return inferred;
  return withNullsOf([inferred], declared);
}

function variableOf(xml: XmlElement): string | undefined {
  return childrenOf(xml, 'variable')[0]?.attribute('name');
}

export function childrenOf(xml: XmlElement, name: string): readonly XmlElement[] {
  return xml.children.filter(({ localName }) => localName === name);
}
