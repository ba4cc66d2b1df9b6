/** Node.js replaces the bytes of an argument that are not UTF-8 with U+FFFD, and offers no way to get the original bytes. */
import { UsageFailure } from './failure.js';

/** Returns an argument whose value is to be stored, unless it has arrived damaged. */
export function intactArgument(
  argument: string,
  option: string,
  Failure: new (message: string) => Error = UsageFailure,
): string {
  if (!argument.includes('\ufffd')) return argument;
  throw new Failure(`${option} has bytes that are not UTF-8. To pass U+FFFD itself, write \\ufffd in JSON`);
}
