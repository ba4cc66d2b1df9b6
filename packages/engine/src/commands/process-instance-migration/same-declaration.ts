/**
 * Compares two values of a model property, ignoring how their expressions are formatted (spec 30 §8.6). It compares the texts
 * that declared-properties.ts produces, because element instances store them in that form.
 */
import { isSameExpression, readExpression } from '@grevy/feel/syntax';
import type { Declaration } from './declared-properties.js';

/** The task headers that connectors evaluate as FEEL. All other headers are compared as plain text. */
const EXPRESSION_HEADERS = ['resultExpression', 'errorExpression'];

const TIMER = /^(time\w+) (.*)$/s;
const CONDITION = /^(.*) \(on (create|update)\)$/s;
const DECISION = /^(.*) \((latest|deployment|version tag )(.*)\)$/s;
const LIST_SEPARATOR = ', ';

export function isSameDeclaration(of: Omit<Declaration, 'text'>, a: string, b: string): boolean {
  if (a === b) return true;
  if (of.property === 'HEADER' && !EXPRESSION_HEADERS.includes(of.name)) return false;
  const [left, right] = [partsOf(of, a), partsOf(of, b)];
  return left.length === right.length && left.every((part, index) => isSameText(part, right[index] ?? ''));
}

/** Compares two attribute values, which are FEEL if they begin with `=`. */
export function isSameText(a: string, b: string): boolean {
  return a.startsWith('=') && b.startsWith('=') ? isSameExpression(a.slice(1), b.slice(1)) : a === b;
}

function partsOf({ property }: Omit<Declaration, 'text'>, text: string): readonly string[] {
  switch (property) {
    case 'TIMER':
      return TIMER.exec(text)?.slice(1) ?? [text];
    case 'CONDITION':
      return CONDITION.exec(text)?.slice(1) ?? [text];
    case 'RESULT':
      return (text.endsWith(')') ? DECISION.exec(text)?.slice(1) : undefined) ?? [text];
    case 'LISTENERS':
      return listenerTypes(text);
    default:
      return [text];
  }
}

/**
 * Splits a comma-separated list of listener job types. A type may be a FEEL expression that contains commas, so the FEEL parser
 * determines where it ends. A list that contains `//` is not split, because the parser would take the remaining types for a
 * comment.
 */
function listenerTypes(list: string): readonly string[] {
  if (list.includes('//')) return [`as written: ${list}`];
  const types: string[] = [];
  for (let rest = list; rest !== '';) {
    const parsed = rest.startsWith('=') ? readExpression(rest.slice(1)) : undefined;
    const end =
      parsed?.ok === true ? -1 : rest.indexOf(LIST_SEPARATOR, parsed ? parsed.failure.position + 1 : 0);
    types.push(end < 0 ? rest : rest.slice(0, end));
    rest = end < 0 ? '' : rest.slice(end + LIST_SEPARATOR.length);
  }
  return types;
}
