/** A decision table with its parsed cells. */
import { compile, isNumber, isTemporal, type CompileResult, type FeelValue } from '@grevy/feel';
import { readExpression, readUnaryTests, type Node } from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import { childrenOf, textIn } from '../decision-variables.js';

/** A probable mistake in a decision table that is valid enough to deploy. */
export type TableProblem = readonly [xml: XmlElement, message: string, evidence?: 'proven'];

export interface Cell {
  readonly xml: XmlElement;
  readonly text: string;
  /** The parsed cell: the alternatives of an input entry (none for `-`), or the expression of an output entry. */
  readonly nodes: readonly Node[];
  readonly isNegated: boolean;
}

export interface Column {
  readonly xml: XmlElement;
  /** The input expression, or the name of the output. */
  readonly name: string;
  readonly typeRef: string | undefined;
  /** The column's `inputValues` or `outputValues`. */
  readonly allowed: Cell | undefined;
  /** The column's cells, by rule number, counting from 1. */
  readonly cells: ReadonlyMap<number, Cell>;
}

export interface Table {
  readonly xml: XmlElement;
  readonly hitPolicy: string;
  readonly inputs: readonly Column[];
  readonly outputs: readonly Column[];
  /** The rules, by number. A rule with too few or too many cells is left out, because its cells cannot be matched to columns. */
  readonly rules: ReadonlyMap<number, XmlElement>;
  readonly malformedRules: readonly TableProblem[];
}

export function readTable(xml: XmlElement): Table {
  const heads = { input: childrenOf(xml, 'input'), output: childrenOf(xml, 'output') };
  const rules = new Map<number, XmlElement>();
  const malformedRules: TableProblem[] = [];
  for (const [index, rule] of childrenOf(xml, 'rule').entries()) {
    const countOf = (side: string): number => childrenOf(rule, `${side}Entry`).length;
    const side = (['input', 'output'] as const).find((each) => countOf(each) !== heads[each].length);
    if (side === undefined) rules.set(index + 1, rule);
    else
      malformedRules.push([
        rule,
        wrongCellCount(index + 1, side, countOf(side), heads[side].length),
        'proven',
      ]);
  }
  const columnsOf = (side: 'input' | 'output'): readonly Column[] => {
    const rows = [...rules].map(([number, rule]) => [number, childrenOf(rule, `${side}Entry`)] as const);
    return heads[side].map((head, index) => {
      const [expression] = childrenOf(head, 'inputExpression');
      return {
        xml: head,
        name: expression
          ? textIn(expression)
          : (head.attribute('name') ?? head.attribute('label') ?? 'output'),
        typeRef: (expression ?? head).attribute('typeRef')?.replace(/^feel:/, ''),
        allowed: childrenOf(head, `${side}Values`).map(readCell)[0],
        cells: new Map(rows.flatMap(([number, row]) => (row[index] ? [[number, readCell(row[index])]] : []))),
      };
    });
  };
  const hitPolicy = xml.attribute('hitPolicy') ?? 'UNIQUE';
  return { xml, hitPolicy, inputs: columnsOf('input'), outputs: columnsOf('output'), rules, malformedRules };
}

function wrongCellCount(number: number, side: 'input' | 'output', cells: number, columns: number): string {
  const counts = `Rule ${number} has ${cells} ${side} ${cells === 1 ? 'entry' : 'entries'}, but the table has ${columns} ${side}${columns === 1 ? '' : 's'}.`;
  if (cells > columns) return `${counts} The extra cells are ignored.`;
  return `${counts} A cell is missing, so the cells after it move to the left. Write ${side === 'input' ? "'-' for any value" : 'null for no value'}.`;
}

function readCell(xml: XmlElement): Cell {
  const text = textIn(xml);
  if (xml.localName === 'outputEntry') {
    const tree = readExpression(text);
    return { xml, text, nodes: tree.ok ? [tree.node] : [], isNegated: false };
  }
  const tree = readUnaryTests(text || '-');
  if (!tree.ok || tree.node.kind === 'any') return { xml, text, nodes: [], isNegated: false };
  const nodes = tree.node.tests.map((test) => (test.kind === 'test' ? test.expression : test));
  return { xml, text, nodes, isNegated: tree.node.negated };
}

/** The values that an input entry compares the input with, or the value of an output entry. */
export function operandsOf({ nodes }: Cell): readonly Node[] {
  return nodes.flatMap((node) => {
    if (node.kind === 'range') return [node.start.value, node.end.value];
    return node.kind === 'input comparison' ? node.right : node;
  });
}

/**
 * Returns the value of a literal, or undefined for any other node. The parser treats `date("2027-01-01")` as a literal, and an
 * invalid date as null.
 */
export function constantOf(node: Node): FeelValue | undefined {
  if (node.kind !== 'negation') return node.kind === 'literal' ? node.value : undefined;
  const operand = constantOf(node.operand) ?? null;
  return isNumber(operand) ? evaluate('-operand', { operand }) : undefined;
}

const formulas = new Map<string, CompileResult>();

/** Evaluates a fixed formula that depends on neither the clock nor the time zone. */
export function evaluate(feel: string, variables: Readonly<Record<string, FeelValue>>): FeelValue {
  const compiled = formulas.get(feel) ?? compile(feel);
  formulas.set(feel, compiled);
  if (!compiled.ok) return null;
  const result = compiled.expression.evaluate((name) => variables[name], {
    nowMs: 0,
    zone: 'UTC',
    random: () => 0,
  });
  return result.ok ? result.value : null;
}

/** Returns the constants of a cell, except null, which fits every type. */
export function constantsOf(cell: Cell): readonly FeelValue[] {
  return operandsOf(cell)
    .map((node) => constantOf(node) ?? null)
    .filter((value) => value !== null);
}

export function typeOf(value: FeelValue): string {
  return isNumber(value) ? 'number' : isTemporal(value) ? value.kind : typeof value;
}

export function commonestType(values: readonly FeelValue[]): string | undefined {
  return [...Map.groupBy(values, typeOf)].sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
}
