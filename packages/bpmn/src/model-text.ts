/** What the text of a BPMN or DMN file shows without being parsed. */
import { xmlText } from '@grevy/xml';

/** Variables hold no times, so each time comes from one of these functions or literals. XML may escape blanks and quotes. */
const TIME_SOURCE = /\b(?:time|now)(?:[\s`]|&#\w{1,8};){0,99}\(|@\s{0,99}(?:"|&quot;|&#\w{1,8};)[-T]?\d/;

/** Whether an expression of the model may give a time, with or without a date. */
export function computesTimes(bytes: Uint8Array): boolean {
  return TIME_SOURCE.test(xmlText(bytes));
}
