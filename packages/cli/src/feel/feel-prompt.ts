/** The prompt of `grevy feel`: evaluates each line, remembers lines between runs, completes names with Tab. */
import { BUILTINS, compile, type FeelRuntime, type FeelValue, type Lookup } from '@grevy/feel';
import { inPlainWords } from '@grevy/api/plain-words';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { MAX_HISTORY_LINES } from '../limits.js';
import { feelNotation, formatWarning } from './format-value.js';

const HELP = `Type a FEEL expression, or
  NAME := EXPRESSION   give a variable a value
  .vars                show the variables
  .help                show this text
  .exit                leave (also Ctrl-D)`;
const COMMANDS = ['.vars', '.help', '.exit'];
const KEYWORDS = ['if', 'then', 'else', 'for', 'in', 'return', 'some', 'every', 'satisfies', 'instance of'];
const ASSIGNMENT = /^\s*(\p{L}[\p{L}\p{N}_]*)\s*:=(.*)$/su;

/**
 * Reads and evaluates lines until the end of the input.
 * @param lookup provides the initial variables
 * @param names the names of the initial variables
 */
export async function feelPrompt(
  lookup: Lookup,
  names: readonly string[],
  runtime: () => FeelRuntime,
): Promise<void> {
  const variables = new Map<string, FeelValue>();
  const lookupAll: Lookup = (name) => (variables.has(name) ? variables.get(name) : lookup(name));
  const known = (): string[] => [...new Set([...names, ...variables.keys()])];
  const historyFile = join(
    process.env['XDG_STATE_HOME'] ?? join(homedir(), '.local', 'state'),
    'grevy',
    'feel-history',
  );
  const prompt = createInterface({
    input: process.stdin,
    output: process.stdout,
    prompt: 'feel> ',
    history: await readHistory(historyFile),
    historySize: MAX_HISTORY_LINES,
    removeHistoryDuplicates: true,
    completer: (line: string) => completionsOf(line, known()),
  });
  let history: readonly string[] = [];
  prompt.on('history', (lines: string[]) => (history = [...lines]));
  let isClosed = false;
  prompt.once('close', () => (isClosed = true));
  process.stdout.write('FEEL. Type .help for help, Ctrl-D to leave.\n');
  prompt.prompt();
  for await (const line of prompt) {
    const text = line.trim();
    if (text === '.exit') break;
    if (text === '.help') process.stdout.write(`${HELP}\n`);
    else if (text === '.vars') {
      for (const name of known()) process.stdout.write(`${name}: ${feelNotation(lookupAll(name) ?? null)}\n`);
    } else if (text !== '') {
      const [, name, expression = text] = ASSIGNMENT.exec(text) ?? [];
      const value = evaluateLine(expression, lookupAll, runtime());
      if (name !== undefined && value !== undefined) variables.set(name, value);
    }
    // Pasted lines can still be waiting when the input has ended, and a closed interface cannot prompt.
    if (isClosed) process.stdout.write(prompt.getPrompt());
    else prompt.prompt();
  }
  prompt.close();
  await writeHistory(historyFile, history);
}

/** Evaluates a line and prints its result. Returns the value, or undefined if the evaluation failed. */
function evaluateLine(text: string, lookup: Lookup, runtime: FeelRuntime): FeelValue | undefined {
  const compiled = compile(text.trim().replace(/^=/, ''));
  if (!compiled.ok) {
    process.stdout.write(`${inPlainWords(compiled.failure.message)}\n`);
    return undefined;
  }
  const evaluation = compiled.expression.evaluate(lookup, runtime);
  for (const warning of evaluation.warnings) process.stdout.write(`${formatWarning(warning)}\n`);
  process.stdout.write(
    `${evaluation.ok ? feelNotation(evaluation.value) : inPlainWords(evaluation.failure)}\n`,
  );
  return evaluation.ok ? evaluation.value : undefined;
}

/**
 * Completes the end of a line. Names of built-ins may contain spaces, so it uses the longest suffix with which a name begins.
 * @returns the candidates and the part of the line that they replace, as `readline` expects
 */
export function completionsOf(
  line: string,
  variables: readonly string[],
): [candidates: string[], part: string] {
  if (line.startsWith('.')) return [COMMANDS.filter((command) => command.startsWith(line)), line];
  const functions = [...new Set(BUILTINS.map(({ name }) => name))].map((name) => `${name}(`);
  const candidates = [...variables, ...functions, ...KEYWORDS].sort();
  const words = [...line.matchAll(/(?<![\p{L}\p{N}_])[\p{L}_][\p{L}\p{N}_ ]*$/gu)];
  const tail = words[0]?.[0] ?? '';
  for (let part = tail; part !== ''; part = part.includes(' ') ? part.slice(part.indexOf(' ') + 1) : '') {
    const matching = candidates.filter((candidate) => candidate.startsWith(part));
    if (matching.length > 0) return [matching, part];
  }
  return [[], ''];
}

/** Reads the prompt's history, newest first as `readline` expects. An unreadable file gives an empty history. */
async function readHistory(file: string): Promise<string[]> {
  const text = await readFile(file, 'utf8').catch(() => '');
  return text
    .split('\n')
    .filter((line) => line !== '')
    .slice(0, MAX_HISTORY_LINES);
}

/** Saves the prompt's history, and ignores a failure to write it. */
async function writeHistory(file: string, lines: readonly string[]): Promise<void> {
  if (lines.length === 0) return;
  await mkdir(dirname(file), { recursive: true, mode: 0o700 }).catch(() => undefined);
  await writeFile(file, `${lines.join('\n')}\n`, { mode: 0o600 }).catch(() => undefined);
}
