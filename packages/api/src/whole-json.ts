/** Recognizes whether a text is exactly one JSON value, to tell JSON operands of filters from plain text. */
import { canonicalJson } from '@grevy/protocol/canonical-json';

/** The canonical form of a text that is one JSON value and nothing else. */
export function jsonOf(text: string): string | undefined {
  const json = canonicalJson(text);
  return json.kind === 'value' && text.slice(json.end).trim() === '' ? json.text : undefined;
}
