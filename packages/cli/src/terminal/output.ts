/** What commands print: text for people, or JSON for programs. */
import { inPlainWords } from '@grevy/api/plain-words';
import type { FailureReport } from './failure.js';
import { formatLines } from './format-text.js';

export interface OutputOptions {
  readonly json?: boolean;
}

/** Prints a result as text or as JSON. User data in it is escaped, so it cannot control the terminal. */
export function printResult(options: OutputOptions, text: string, json: unknown): void {
  process.stdout.write(formatLines(options.json === true ? prettyJson(json) : `${text}\n`));
}

/** Prints a failure to the error output, in the form that was asked for. */
export function printFailure(options: OutputOptions, report: FailureReport): void {
  const { code } = report;
  // Only messages without an error code are reworded here, because a rejection by the server has been reworded already.
  const message = code === undefined ? inPlainWords(report.message) : report.message;
  const json = { error: { message, ...(code === undefined ? {} : { code }) } };
  process.stderr.write(
    `${formatLines(options.json === true ? JSON.stringify(json) : `grevy: ${message}`)}\n`,
  );
}

const USUAL_WIDTH = 80;

/** Returns the number of characters that fit on a line. There is no limit if the output is not a terminal. */
export function lineWidth(): number {
  const { isTTY, columns } = process.stdout;
  if (!isTTY) return Infinity;
  // Some terminals do not report their width.
  return columns > 0 ? columns : USUAL_WIDTH;
}

/** JSON with two blanks of indentation and a final line feed. */
export function prettyJson(value: unknown, replacer?: (name: string, value: unknown) => unknown): string {
  return `${JSON.stringify(value, replacer, 2)}\n`;
}

/** Ends the process quietly when the reader of its output has gone, as in `grevy … | head`. */
export function tolerateClosedOutput(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit();
  });
}
