/** Inspects the text of a BPMN or DMN file without parsing it. */
import { xmlText } from '@grevy/xml';

/**
 * Matches the FEEL functions and literals that produce a time value, even if their blanks and quotes are XML-escaped. An
 * expression cannot get a time value in any other way, because variables hold only JSON.
 */
const TIME_SOURCE = /\b(?:time|now)(?:[\s`]|&#\w{1,8};){0,99}\(|@\s{0,99}(?:"|&quot;|&#\w{1,8};)[-T]?\d/;

/** Whether the model may have an expression that gives a time or a date and time. */
export function computesTimes(bytes: Uint8Array): boolean {
  return TIME_SOURCE.test(xmlText(bytes));
}

/** Matches an XML comment or a start tag. The group captures the name of the tag. */
const MARKUP = /<!--.*?(?:-->|$)|<([^\s!?/<>]+)/gs;

/**
 * Returns the kind of model in a file, even a malformed one. Returns undefined for other XML, and for a text that only quotes a
 * model.
 */
export function modelKindOf(bytes: Uint8Array): 'bpmn' | 'dmn' | undefined {
  const text = xmlText(bytes);
  if (!text.trimStart().startsWith('<')) return undefined;
  for (const [, root] of text.matchAll(MARKUP)) {
    if (root === undefined) continue;
    if (root !== 'definitions' && !root.endsWith(':definitions')) return undefined;
    if (text.includes('omg.org/spec/BPMN')) return 'bpmn';
    return text.includes('omg.org/spec/DMN') ? 'dmn' : undefined;
  }
  return undefined;
}
