/**
 * Reads the expressions in a DMN file. They are needed to find the variables that a decision has read, because a recorded
 * evaluation has only labels and values.
 */
import { parseXml, type XmlElement } from '@grevy/xml';

/** The expressions of a decision or a business knowledge model. */
export interface DecisionExpressions {
  readonly id: string;
  /** The names by which other decisions refer to the result. */
  readonly names: readonly string[];
  /** The names and labels of the output columns. */
  readonly outputNames: readonly string[];
  /** One expression for each input column, in their order. */
  readonly inputs: readonly string[];
  /** The conditions of the rules. */
  readonly conditions: readonly string[];
  /** The expressions that make the result. */
  readonly results: readonly string[];
}

/** Returns the expressions of each decision and business knowledge model, or an empty list if the file is not valid XML. */
export function decisionExpressions(xml: string): readonly DecisionExpressions[] {
  // The text is decoded already, so an encoding that the declaration names does not apply.
  const parsed = parseXml(Buffer.from(xml.replace(/^\uFEFF?<\?xml[^>]*>/, '')));
  if (!parsed.ok) return [];
  return parsed.document.root.children
    .filter(({ localName }) => localName === 'decision' || localName === 'businessKnowledgeModel')
    .map(expressionsOf);
}

function expressionsOf(decision: XmlElement): DecisionExpressions {
  const all = descendantsOf(decision);
  const named = (name: string) => all.filter(({ localName }) => localName === name);
  const attributes = (elements: readonly XmlElement[], ...names: readonly string[]) =>
    elements.flatMap((element) => names.flatMap((name) => element.attribute(name) ?? []));
  const isOfInput = ({ parent }: XmlElement) => parent?.localName.startsWith('input') === true;
  const textOf = (element: XmlElement) =>
    element.children.find(({ localName }) => localName === 'text')?.text() ?? '';
  return {
    id: decision.attribute('id') ?? '',
    names: [...attributes([decision], 'id', 'name'), ...attributes(named('variable'), 'name')],
    outputNames: attributes(named('output'), 'name', 'label'),
    inputs: named('inputExpression').map(textOf),
    conditions: named('inputEntry').map(textOf),
    results: named('text').flatMap((text) => (isOfInput(text) ? [] : [text.text()])),
  };
}

function descendantsOf(element: XmlElement): readonly XmlElement[] {
  return element.children.flatMap((child) => [child, ...descendantsOf(child)]);
}
