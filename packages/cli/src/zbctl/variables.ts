/** The flag `--variables`: a JSON object, and for some commands a file that holds one. */
import type { GrevyClient } from '@grevy/client';
import { PLACEHOLDER_REJECTION } from '@grevy/protocol/masked-placeholder';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText, UndecodableText } from '@grevy/protocol/text';
import { readFile } from 'node:fs/promises';
import type { FlagValues } from '../terminal/flag-options.js';
import type { Flag } from '../terminal/flag.js';
import { intactArgument } from '../terminal/intact-argument.js';
import { wouldStorePlaceholder } from '../terminal/placeholder.js';
import { ZbctlFailure } from './zbctl-command.js';

export const VARIABLES_FLAG: Flag = {
  name: 'variables',
  type: 'string',
  default: '{}',
  description: 'Variables, a JSON object',
};

export const VARIABLES_OR_FILE_FLAG: Flag = {
  ...VARIABLES_FLAG,
  description: 'Variables, a JSON object or the path of a file with one',
};

/**
 * Returns the text of `--variables` unchanged.
 * @throws ZbctlFailure if it is not a JSON object, or would store the placeholder of a masked value
 */
export async function variablesOf(flags: FlagValues, client: GrevyClient): Promise<string> {
  return withoutPlaceholder(editedVariablesOf(flags), client);
}

/**
 * Returns the text of `--variables`, which must be a JSON object. Placeholders of masked values are allowed, because the server
 * keeps the stored values for them.
 */
export function editedVariablesOf(flags: FlagValues): string {
  return checked(intactArgument(flags.text('variables'), '--variables', ZbctlFailure));
}

/** Works like `variablesOf`, but reads a text that is not a JSON object as the path of a file. */
export async function variablesOrFileOf(flags: FlagValues, client: GrevyClient): Promise<string> {
  const text = intactArgument(flags.text('variables'), '--variables', ZbctlFailure);
  if (problemOf(text) === undefined) return withoutPlaceholder(text, client);
  const content = await readFile(text).catch(() => undefined);
  if (content !== undefined) return withoutPlaceholder(checked(decoded(content, text)), client);
  try {
    return checked(text);
  } catch (error) {
    if (!(error instanceof ZbctlFailure)) throw error;
    throw new ZbctlFailure(`invalid --variables passed. Invalid file or ${error.message}`);
  }
}

async function withoutPlaceholder(variables: string, client: GrevyClient): Promise<string> {
  if (await wouldStorePlaceholder(variables, client)) throw new ZbctlFailure(PLACEHOLDER_REJECTION);
  return variables;
}

function decoded(content: Uint8Array, path: string): string {
  try {
    return decodeText(content);
  } catch (error) {
    if (!(error instanceof UndecodableText)) throw error;
    throw new ZbctlFailure(`read ${path}: ${error.message}`);
  }
}

function checked(text: string): string {
  const problem = variablesProblem(text);
  if (problem === undefined) return text;
  throw new ZbctlFailure(problem);
}

/** Says why the variables are invalid; undefined if they are a JSON object. */
export function variablesProblem(text: string): string | undefined {
  const problem = problemOf(text);
  return problem === undefined
    ? undefined
    : `parameter "variables" requires a JSON object, got ${JSON.stringify(text)}: ${problem}`;
}

/** Says why the text is not a JSON object. The text `null` counts as an empty object. */
function problemOf(text: string): string | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    return messageOf(error);
  }
  if (typeof value === 'object' && !Array.isArray(value)) return undefined;
  return `it is ${Array.isArray(value) ? 'an array' : `a ${typeof value}`}`;
}
