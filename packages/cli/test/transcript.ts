// Records what a command prints and requests, as one transcript: `!` marks the error output, `>` a request,
// and `|` the gap between two cells.
import type { Command } from 'commander';
import { expect } from 'vitest';
import { GrevyCommand } from '../src/terminal/flag-spelling.js';

const transcript: string[] = [];

export function record(...parts: unknown[]): void {
  const texts = parts.map((part) => (typeof part === 'object' ? JSON.stringify(part) : part));
  transcript.push(texts.join(' ').trim());
}

export const takeTranscript = (): string[] => transcript.splice(0);
export const printedJson = () =>
  JSON.parse(
    takeTranscript()
      .filter((line) => !/^(>|exit)/.test(line))
      .join(''),
  );

/** Compares all lines since the last comparison. `…` stands for any text within a line. */
export function expectTranscript(expected: string): void {
  const lines = takeTranscript();
  const matched = (expected.match(/\S.*/g) ?? []).map((line, index) => {
    const pattern = line.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll('…', '.*');
    return new RegExp(`^${pattern}$`).test(lines[index] ?? '') ? lines[index] : line;
  });
  expect(lines).toEqual(matched);
}

export function recordFailure({ exitCode = 1, message }): void {
  record(`exit ${exitCode}`, message.replaceAll('\n', ' '));
}

/** Runs command lines with a part of the program, which is much quicker to build than the whole. */
export const programWith = (addCommands: (program: Command) => void) => async (line: string) => {
  const program = new GrevyCommand('grevy').enablePositionalOptions().exitOverride();
  addCommands(program);
  await program.parseAsync(line.split(' '), { from: 'user' }).catch(recordFailure);
};
