/** The parameters that an element declares by calling `fromAi` in its input mappings (spec 30 §4.6). */
import { contextOf, isNumber, parseNumber, textOf, type FeelValue } from '@grevy/feel';
import {
  argumentsOf,
  callsOf,
  FROM_AI_PARAMETERS,
  readExpression,
  type CallNode,
  type Node,
} from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import { extensionOf, idOf, isZeebe } from '../document/bpmn-document.js';
import { isFeel } from '../expression/expression-compiler.js';
import { BuildFailure } from './build-failure.js';

const STRING = {
  expected: 'a string',
  matches: (node: Node) => node.kind === 'literal' && typeof node.value === 'string',
};
const CONTEXT = { expected: 'a context of constants', matches: (node: Node) => node.kind === 'context' };
const DESCRIBING_PARAMETERS = [
  ['description', STRING],
  ['type', STRING],
  ['schema', CONTEXT],
  ['options', CONTEXT],
] as const;

/** Returns one FEEL context for each `fromAi` call, in the order of the input mappings. */
export function fromAiParametersOf(element: XmlElement): readonly FeelValue[] {
  return (extensionOf(element, 'ioMapping')?.children ?? []).flatMap((mapping) => {
    const source = mapping.attribute('source') ?? '';
    if (!isZeebe(mapping, 'input') || !isFeel(source) || !source.includes('fromAi')) return [];
    const parsed = readExpression(source.slice(1));
    return parsed.ok ? callsOf(parsed.node, 'fromAi').map((call) => parameterOf(call, element)) : [];
  });
}

function parameterOf(call: CallNode, element: XmlElement): FeelValue {
  const given = argumentsOf(call, FROM_AI_PARAMETERS);
  const failure = (parameter: string, expected: string, received: Node | undefined) =>
    new BuildFailure(
      `Failed to extract ad-hoc activity parameters for element '${idOf(element) ?? ''}'. ` +
        `Expected fromAi() parameter '${parameter}' to be ${expected}, but received ${describe(received)}.`,
      element,
    );
  const value = given.get('value');
  const name = value && pathOf(value);
  if (name === undefined) throw failure('value', "a variable or a path, such as 'toolCall.city'", value);
  const entries: [string, FeelValue][] = [['name', name]];
  for (const [parameter, { expected, matches }] of DESCRIBING_PARAMETERS) {
    const node = given.get(parameter);
    if (node === undefined || (node.kind === 'literal' && node.value === null)) continue;
    const constant = matches(node) ? constantOf(node) : undefined;
    if (constant === undefined) throw failure(parameter, expected, node);
    entries.push([parameter, constant]);
  }
  return contextOf(entries);
}

function pathOf(node: Node): string | undefined {
  if (node.kind === 'variable') return node.name;
  if (node.kind !== 'chain') return undefined;
  const names = [
    pathOf(node.base),
    ...node.steps.map((step) => (step.kind === 'path' ? step.name : undefined)),
  ];
  return names.includes(undefined) ? undefined : names.join('.');
}

/** Returns the constant value of a FEEL node, or undefined if any part of the node would have to be evaluated. */
function constantOf(node: Node): FeelValue | undefined {
  switch (node.kind) {
    case 'literal':
      return node.value;
    case 'negation': {
      const operand = constantOf(node.operand);
      return operand !== undefined && isNumber(operand) ? parseNumber(`-${textOf(operand)}`) : undefined;
    }
    case 'list': {
      const items = node.items.map(constantOf);
      return items.every((item) => item !== undefined) ? items : undefined;
    }
    case 'context': {
      const entries: [string, FeelValue][] = [];
      for (const { key, value } of node.entries) {
        const constant = constantOf(value);
        if (constant === undefined) return undefined;
        entries.push([key, constant]);
      }
      return contextOf(entries);
    }
    default:
      return undefined;
  }
}

function describe(node: Node | undefined): string {
  if (node === undefined) return 'nothing';
  const constant = constantOf(node);
  if (typeof constant === 'string') return `the string '${constant}'`;
  const text = constant === undefined ? pathOf(node) : textOf(constant);
  return text === undefined ? 'an expression that has to be evaluated' : `'${text}'`;
}
