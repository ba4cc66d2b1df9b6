/** Converts the literals in expressions to JSON values, as a variable would store them. */
import { isNumber, isTemporal, toDouble, toJson, type FeelValue } from '@grevy/feel';
import type { Node } from '@grevy/feel/syntax';
import type { Kind } from './shape.js';

export type JsonValue = null | boolean | number | string | JsonValue[] | { [name: string]: JsonValue };

/** Returns the JSON value of a literal, or undefined if the node is not a literal. */
export function literalOf(node: Node): JsonValue | undefined {
  if (node.kind === 'negation') {
    const literal = literalOf(node.operand);
    return typeof literal === 'number' ? -literal : undefined;
  }
  return node.kind === 'literal' ? jsonOf(node.value) : undefined;
}

export function kindOfLiteral(value: FeelValue): Kind | undefined {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'boolean';
  return isNumber(value) ? 'number' : isTemporal(value) ? 'temporal' : undefined;
}

function jsonOf(value: FeelValue): JsonValue | undefined {
  if (isNumber(value)) return toDouble(value);
  const written = toJson(value);
  return written.ok ? (JSON.parse(written.json) as JsonValue) : undefined;
}
