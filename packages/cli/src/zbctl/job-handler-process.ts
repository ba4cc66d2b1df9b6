/**
 * Runs a job handler program, which reads variables from standard input and writes variables to standard output (spec 02 §1.6).
 * No shell interprets its arguments, and a batch file on Windows gets them escaped.
 */
import { decodeText, UndecodableText } from '@grevy/protocol/text';
import { ByteAccumulator } from '@grevy/runtime/memory';
import { spawn } from 'cross-spawn';
import { MAX_HANDLER_OUTPUT_BYTES } from '../limits.js';

export type HandlerOutcome =
  | { readonly ok: true; readonly output: string }
  /** The handler has failed. If it was started, `ending` says how it ended, such as `exit code 3`. */
  | { readonly ok: false; readonly errorMessage: string; readonly ending?: string };

/** Whether Ctrl-C or SIGTERM has ended the handler. A shell reports a signal as 128 plus its number. */
export function wasStopped(outcome: HandlerOutcome): boolean {
  return (
    !outcome.ok && ['SIGINT', 'SIGTERM', 'exit code 130', 'exit code 143'].includes(outcome.ending ?? '')
  );
}

/**
 * Runs the handler program for one job, and returns its outcome.
 * @param command the program and its arguments, separated by single spaces
 */
export function runHandler(command: string, variables: string): Promise<HandlerOutcome> {
  const [program = '', ...args] = command.split(' ');
  if (program === '') {
    return Promise.resolve({
      ok: false,
      errorMessage: `failed to start command '${command}': exec: no command`,
    });
  }
  return new Promise((resolve) => {
    const fail = (errorMessage: string): void => resolve({ ok: false, errorMessage });
    const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'pipe'], shell: false });
    let inputProblem: string | undefined;
    const tooLong = (): void => {
      fail(
        `command '${command}' wrote more than ${MAX_HANDLER_OUTPUT_BYTES} bytes (MAX_HANDLER_OUTPUT_BYTES)`,
      );
      child.kill();
    };
    const output = collect(child.stdout, tooLong);
    const errors = collect(child.stderr, tooLong);
    child.on('error', (error) =>
      fail(`failed to start command '${command}': ${startProblem(program, error)}`),
    );
    child.stdin.on('error', (error: NodeJS.ErrnoException) => {
      // A program may well end without reading its input. Windows reports that as EOF.
      if (error.code !== 'EPIPE' && error.code !== 'EOF') {
        inputProblem = `failed to write to stdin for command '${command}': ${error.message}`;
      }
    });
    child.on('close', (exitCode, signal) => {
      if (inputProblem !== undefined) fail(inputProblem);
      else if (exitCode === 0) resolve(outcomeOf(command, output()));
      else {
        const ending = signal === null ? `exit code ${exitCode}` : signal;
        resolve({ ok: false, errorMessage: errors().toString('utf8'), ending });
      }
    });
    child.stdin.end(variables);
  });
}

/** Describes why a program could not be started, in the wording of the original zbctl. */
function startProblem(program: string, error: NodeJS.ErrnoException): string {
  const isPath = program.includes('/');
  switch (error.code) {
    case 'ENOENT':
      return isPath
        ? `fork/exec ${program}: no such file or directory`
        : `exec: ${JSON.stringify(program)}: executable file not found in $PATH`;
    case 'EACCES':
      return isPath
        ? `fork/exec ${program}: permission denied`
        : `exec: ${JSON.stringify(program)}: executable file not found in $PATH`;
    default:
      return error.message;
  }
}

function outcomeOf(command: string, output: Uint8Array): HandlerOutcome {
  try {
    return { ok: true, output: decodeText(output) };
  } catch (error) {
    if (!(error instanceof UndecodableText)) throw error;
    return { ok: false, errorMessage: `command '${command}' wrote what cannot be read: ${error.message}` };
  }
}

function collect(stream: NodeJS.ReadableStream, tooLong: () => void): () => Buffer {
  const output = new ByteAccumulator();
  let size = 0;
  stream.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size > MAX_HANDLER_OUTPUT_BYTES) tooLong();
    else output.add(chunk, MAX_HANDLER_OUTPUT_BYTES);
  });
  return () => output.bytes;
}
