/** Reads a decision table for the values of its inputs that its rules tell apart. */
import type { XmlElement } from '@grevy/xml';
import type { ExpressionReader } from './expression-reader.js';

export function readDecisionTable(reader: ExpressionReader, table: XmlElement): void {
  const rules = table.children.filter(({ localName }) => localName === 'rule');
  const inputs = table.children.filter(({ localName }) => localName === 'input');
  for (const [index, input] of inputs.entries()) {
    const cells = rules.map((rule) => {
      const entries = rule.children.filter(({ localName }) => localName === 'inputEntry');
      return textIn(entries[index]);
    });
    const expression = input.children.find(({ localName }) => localName === 'inputExpression');
    reader.readColumn(textIn(expression), cells);
  }
}

function textIn(element: XmlElement | undefined): string {
  return (element?.children.find(({ localName }) => localName === 'text')?.text() ?? '').trim();
}
