/** Prints the messages of `grevy dev`. All go to standard output, so that they stay in order. */
import { reportOf } from '../terminal/failure.js';
import { formatLines } from '../terminal/format-text.js';

export function printLine(text: string): void {
  process.stdout.write(`${formatLines(text)}\n`);
}

export function printError(error: unknown): void {
  printLine(`grevy: ${reportOf(error).message}`);
}
