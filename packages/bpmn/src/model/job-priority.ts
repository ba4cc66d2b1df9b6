/** The priority of a job is a signed 32-bit integer (spec 36 §3). */
import { isNumber, toDouble, type FeelValue } from '@grevy/feel';

export const JOB_PRIORITY_RANGE = 'an integer from -2147483648 to 2147483647';

/** Converts a FEEL value to a job priority. Returns undefined if the value is not a valid priority. */
export function jobPriorityOf(value: FeelValue): number | undefined {
  const priority = isNumber(value) ? toDouble(value) : NaN;
  return (priority | 0) === priority ? priority | 0 : undefined;
}
