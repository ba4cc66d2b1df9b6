/** Lists the FEEL of a DMN file, for tools that examine it without evaluating it. */
import { descendantsOf, parseXml } from '@grevy/xml';

/** Returns the texts of all expressions and unary tests in a file, or undefined if the file is not XML. */
export function expressionTextsOf(file: Uint8Array): readonly string[] | undefined {
  const parsed = parseXml(file);
  if (!parsed.ok) return undefined;
  return [...descendantsOf(parsed.document.root)]
    .filter(({ localName }) => localName === 'text')
    .map((each) => each.text());
}
