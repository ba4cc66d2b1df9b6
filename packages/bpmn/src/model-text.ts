/** What the text of a BPMN or DMN file shows without being parsed. */
import { xmlText } from '@grevy/xml';

/** Variables hold no times, so each time comes from one of these functions or literals. XML may escape blanks and quotes. */
const TIME_SOURCE = /\b(?:time|now)(?:[\s`]|&#\w{1,8};){0,99}\(|@\s{0,99}(?:"|&quot;|&#\w{1,8};)[-T]?\d/;

/** Whether an expression of the model may give a time, with or without a date. */
export function computesTimes(bytes: Uint8Array): boolean {
  return TIME_SOURCE.test(xmlText(bytes));
}

/** Only a start tag fills the group. */
const MARKUP = /<!--.*?(?:-->|$)|<([^\s!?/<>]+)/gs;

/** The kind of model that a file holds, even if it is malformed. Undefined for other XML, and for a text that quotes a model. */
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
