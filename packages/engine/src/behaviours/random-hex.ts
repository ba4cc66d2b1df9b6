/** Random text for lease tokens and markers. */
import type { Processing } from '../kernel/processing.js';

/** @param words each gives 32 random bits as 8 digits */
export function randomHex({ environment }: Processing, words: number): string {
  let text = '';
  for (let word = 0; word < words; word += 1)
    text += Math.floor(environment.random() * 2 ** 32)
      .toString(16)
      .padStart(8, '0');
  return text;
}
