/** Parses command-line flags that give a port to listen on. */
import { UsageFailure } from './failure.js';

/**
 * Parses the value of a port flag.
 * @returns undefined if the flag is not given
 * @throws UsageFailure if the value is not a port number
 */
export function portArgument(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new UsageFailure(`${flag} needs a number from 0 to 65535, but got "${text}"`);
}
