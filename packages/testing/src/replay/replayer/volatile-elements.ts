/**
 * Finds the expressions of a model whose results a replay may not compute exactly: those that read the clock, a random
 * number, a key or a person. volatile-results.ts compares their results.
 */
import { descendantsOf, parseXml, type XmlElement } from '@grevy/xml';

const READS = {
  clock: /\b(?:now|today)\s*\(\s*\)/,
  chance: /\b(?:uuid|random\s+number)\s*\(\s*\)/,
  key: /\bcamunda\s*\.\s*processInstance\s*\.\s*key\b/,
  actor: /\b(?:started|completed)\s+by\s*\(/,
} as const;

export type Volatility = keyof typeof READS;

export interface VolatileElement {
  /** The nondeterministic sources that any of the element's expressions read. */
  readonly reads: ReadonlySet<Volatility>;
  /**
   * The nondeterministic sources read by the expressions that decide the element's path: its conditions and its input collection.
   */
  readonly pathReads: ReadonlySet<Volatility>;
  /** The variables that the element writes with a nondeterministic result. */
  readonly variables: ReadonlySet<string>;
}

const PATH_EXPRESSIONS = new Set([
  'conditionExpression',
  'completionCondition',
  'condition',
  'loopCharacteristics',
  'adHoc',
]);

export function computesValues(element: VolatileElement | undefined): boolean {
  return element !== undefined && (element.variables.size > 0 || element.pathReads.size === 0);
}

export function clusterVariablesIn(text: string): readonly string[] {
  return Array.from(text.matchAll(CLUSTER_VARIABLE), ([, name = '']) => name.replaceAll('`', ''));
}

const CLUSTER_VARIABLE = /\bcamunda\s*\.\s*vars\s*\.\s*\w+\s*\.\s*([\p{L}\p{N}_]+|`[^`]+`)/gu;

export function volatilitiesOf(text: string): readonly Volatility[] {
  // The cast is safe because `READS` has exactly these keys.
  return (Object.keys(READS) as Volatility[]).filter((kind) => READS[kind].test(text));
}

/**
 * Returns the elements that have a nondeterministic expression, keyed by id.
 * @param decisionReads the nondeterministic sources that the instance's decisions read
 */
export function volatileElementsOf(
  bpmn: Uint8Array,
  isElement: (id: string) => boolean,
  decisionReads: readonly Volatility[],
): ReadonlyMap<string, VolatileElement> {
  const parsed = parseXml(bpmn);
  const parts = new Map<string, XmlElement[]>();
  for (const node of parsed.ok ? descendantsOf(parsed.document.root) : []) {
    const id = ownerOf(node, isElement);
    if (id !== undefined && node.localName !== 'documentation')
      parts.set(id, [...(parts.get(id) ?? []), node]);
  }
  const elements = [...parts].map(([id, nodes]) => [id, volatileElement(nodes, decisionReads)] as const);
  return new Map(elements.filter(([, { reads }]) => reads.size > 0));
}

/**
 * Returns the id of the element that evaluates an expression. A flow's condition belongs to its source, and a boundary event to
 * its activity.
 */
function ownerOf(node: XmlElement, isElement: (id: string) => boolean): string | undefined {
  for (let each: XmlElement | undefined = node; each !== undefined; each = each.parent) {
    if (each.localName === 'sequenceFlow') return each.attribute('sourceRef');
    if (each.localName === 'boundaryEvent' && node.localName !== 'output')
      return each.attribute('attachedToRef');
    const id = each.attribute('id');
    if (id !== undefined && isElement(id)) return id;
  }
  return undefined;
}

function volatileElement(
  nodes: readonly XmlElement[],
  decisionReads: readonly Volatility[],
): VolatileElement {
  const readsOf = (node: XmlElement): readonly Volatility[] =>
    node.localName === 'calledDecision'
      ? decisionReads
      : volatilitiesOf([node.text(), ...node.attributes.map(({ value }) => value)].join('\n'));
  const variables = new Set<string>();
  const isVolatile = (expression: string): boolean =>
    volatilitiesOf(expression).length > 0 ||
    expression.split(/[^\p{L}\p{N}_]+/u).some((word) => variables.has(word));
  // Repeat until no variable is added, because a mapping may read the result of another mapping that comes later in the file.
  for (let known = -1; known < variables.size;) {
    known = variables.size;
    for (const node of nodes) {
      if (node.localName === 'calledDecision' && decisionReads.length > 0)
        variables.add(node.attribute('resultVariable') ?? '');
      for (const [from, to] of WRITES) {
        const target = node.attribute(to);
        if (target !== undefined && isVolatile(node.attribute(from) ?? ''))
          variables.add(target.split('.')[0] ?? target);
      }
    }
    variables.delete('');
  }
  return {
    reads: new Set(nodes.flatMap(readsOf)),
    pathReads: new Set(nodes.filter(({ localName }) => PATH_EXPRESSIONS.has(localName)).flatMap(readsOf)),
    variables,
  };
}

/** Pairs of XML attributes: the first has an expression, and the second names the variable that gets its result. */
const WRITES = [
  ['source', 'target'],
  ['expression', 'resultVariable'],
  ['inputCollection', 'inputElement'],
  ['outputElement', 'outputCollection'],
] as const;
