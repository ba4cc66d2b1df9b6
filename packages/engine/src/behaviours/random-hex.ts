/** Generates random hexadecimal strings, for example for the lease tokens of jobs. */
import type { Processing } from '../kernel/processing.js';

/**
 * Returns a random hexadecimal string.
 * @param words the number of 32-bit words, each of which gives 8 digits
 */
export function randomHex({ environment }: Processing, words: number): string {
  let text = '';
  for (let word = 0; word < words; word += 1)
    text += Math.floor(environment.random() * 2 ** 32)
      .toString(16)
      .padStart(8, '0');
  return text;
}
