/** Reads passwords from a prompt or from standard input. An argument would show in the shell's history and the process list. */
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { PASSWORD_PATH } from '@grevy/api/identity';
import type { RestClient } from '../rest/rest-client.js';
import { CommandFailure, UsageFailure } from '../terminal/failure.js';
import { textOfArgument } from '../terminal/json-argument.js';
import { type OutputOptions, printResult } from '../terminal/output.js';

type Ask = (question: string) => Promise<string>;

/**
 * Reads a password from the prompt or from standard input.
 * @throws UsageFailure if the password is blank or has several lines, CommandFailure if the prompt is aborted or the two entries
 * differ
 */
export async function readPassword(): Promise<string> {
  const password = process.stdin.isTTY ? await withPrompt(askTwice) : await readInput();
  if (password.trim() === '')
    throw new UsageFailure('The password is empty. Type it at the prompt, or pass it on standard input.');
  if (/[\r\n]/.test(password)) throw new UsageFailure('The password on standard input must be one line.');
  return password;
}

/** Runs `grevy password`, which changes the caller's own password. */
export async function changeOwnPassword(rest: RestClient, options: OutputOptions): Promise<void> {
  const [currentPassword, newPassword, ...more] = process.stdin.isTTY
    ? await withPrompt(async (ask) => [await ask('Current password: '), await askTwice(ask)])
    : (await readInput()).split(/\r?\n/);
  if (newPassword === undefined || more.length > 0)
    throw new UsageFailure('Standard input must have two lines: the current password and the new one.');
  await rest.send('PUT', PASSWORD_PATH, { currentPassword, newPassword });
  printResult(options, 'Changed your password. Set CAMUNDA_BASIC_AUTH_PASSWORD to the new one.', {});
}

async function readInput(): Promise<string> {
  return (await textOfArgument('-', 'The password')).replace(/\r?\n$/, '');
}

async function askTwice(ask: Ask): Promise<string> {
  const password = await ask('New password: ');
  if (password === (await ask('Repeat it: '))) return password;
  throw new CommandFailure('The two passwords differ. Nothing was changed.');
}

async function withPrompt<Result>(use: (ask: Ask) => Promise<Result>): Promise<Result> {
  // In raw mode the terminal echoes nothing, and readline's own echo goes nowhere.
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  const prompt = createInterface({ input: process.stdin, output, terminal: true, historySize: 0 });
  const lines = prompt[Symbol.asyncIterator]();
  try {
    return await use(async (question) => {
      process.stderr.write(question);
      const line = await lines.next();
      process.stderr.write('\n');
      if (line.done === true) throw new CommandFailure('Nothing was changed');
      return line.value;
    });
  } finally {
    prompt.close();
  }
}
