/** Runs a program that the user has named, with this process's input and output. */
import { once } from 'node:events';
import { constants } from 'node:os';
import { spawn } from 'cross-spawn';
import { CommandFailure, reportOf } from './failure.js';

/**
 * Runs the program to its end, and passes stop signals on to it.
 * @returns the exit code as a shell reports it
 * @throws CommandFailure if the program does not start
 */
export async function runAttached(
  [program = '', ...args]: readonly string[],
  variables: NodeJS.ProcessEnv,
): Promise<number> {
  const child = spawn(program, args, { stdio: 'inherit', env: { ...process.env, ...variables } });
  const hasTerminal = process.stdin.isTTY || process.stdout.isTTY || process.stderr.isTTY;
  const forward = (signal: NodeJS.Signals): void => {
    // A terminal sends Ctrl-C to the program too, and many programs skip their graceful shutdown at a second one.
    if (signal !== 'SIGINT' || !hasTerminal) child.kill(signal);
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, forward);
  try {
    const [code, signal] = (await once(child, 'exit')) as [number, null] | [null, NodeJS.Signals];
    return code ?? 128 + constants.signals[signal];
  } catch (error) {
    throw new CommandFailure(`"${program}" cannot be run: ${reportOf(error).message}`, { cause: error });
  } finally {
    for (const signal of signals) process.off(signal, forward);
  }
}
