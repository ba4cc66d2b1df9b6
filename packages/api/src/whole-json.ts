/** Distinguishes the operands that are JSON from those that are plain text. */
import { canonicalJson } from '@grevy/protocol/canonical-json';

/** The canonical form of a text that is one JSON value and nothing else. */
export function jsonOf(text: string): string | undefined {
  const json = canonicalJson(text);
  return json.kind === 'value' && text.slice(json.end).trim() === '' ? json.text : undefined;
}
