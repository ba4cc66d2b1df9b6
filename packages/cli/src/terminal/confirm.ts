/** Asks the person at the terminal before something is changed. */
import { createInterface } from 'node:readline/promises';
import { CommandFailure, UsageFailure } from './failure.js';
import { formatLines } from './format-text.js';

export interface ConfirmOptions {
  readonly yes?: boolean;
  readonly json?: boolean;
}

/**
 * Asks a yes-or-no question on the terminal.
 * @param advice is shown instead if the command is not interactive
 * @throws UsageFailure if the command is not interactive, CommandFailure if the user declines
 */
export async function confirm(question: string, isForPeople: boolean, advice: string): Promise<void> {
  if (!isForPeople || !process.stdin.isTTY || !process.stderr.isTTY) {
    throw new UsageFailure(`${question}? ${advice}`);
  }
  const prompt = createInterface({ input: process.stdin, output: process.stderr });
  try {
    const response = await prompt.question(`${formatLines(question)}? [y/N] `);
    if (!/^\s*y(es)?\s*$/i.test(response)) throw new CommandFailure('Nothing was changed');
  } finally {
    prompt.close();
  }
}

/**
 * Asks for confirmation only on an interactive terminal, so scripts run without a prompt.
 * @throws CommandFailure if the user declines
 */
export async function confirmOnTerminal(question: string, options: ConfirmOptions): Promise<void> {
  if (asksOnTerminal(options)) await confirm(question, true, '');
}

export function asksOnTerminal({ yes, json }: ConfirmOptions): boolean {
  return yes !== true && json !== true && process.stdin.isTTY && process.stderr.isTTY;
}
