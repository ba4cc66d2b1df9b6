/** Arguments that hold a JSON object: the text itself, `@FILE`, or `-` for standard input. */
import { decodeText, UndecodableText } from '@grevy/protocol/text';
import { canonicalJson, parseDocument, type JsonDocument } from '@grevy/protocol';
import { PLACEHOLDER_REJECTION } from '@grevy/protocol/masked-placeholder';
import { messageOf } from '@grevy/protocol/message-of';
import { readAll } from '@grevy/runtime/memory';
import { open, type FileHandle } from 'node:fs/promises';
import { MAX_ARGUMENT_BYTES } from '../limits.js';
import { UsageFailure } from './failure.js';
import { intactArgument } from './intact-argument.js';
import { jsonMistake } from './json-mistake.js';
import { type Server, wouldStorePlaceholder } from './placeholder.js';

/**
 * Returns the argument's object as canonical JSON text, so integers keep all their digits.
 * @param option the option's name for error messages, such as `--variables`
 * @throws UsageFailure if the argument cannot be read or is not a JSON object
 */
export async function jsonObjectArgument(argument: string, option: string): Promise<JsonDocument> {
  const text = await textOfArgument(argument, option);
  // The protocol treats empty text as no variables, but here it means an empty pipe or file, which is a mistake.
  if (text.trim() === '') throw new UsageFailure(`${option} needs a JSON object, but got nothing`);
  const parsed = parseDocument(text);
  if (parsed.ok) {
    refuseSecondValue(text, option);
    return parsed.document;
  }
  throw new UsageFailure(
    `${option} needs a JSON object such as '{"total": 5}', but got ${problemIn(text, parsed.message)}` +
      adviceFor(argument, option),
  );
}

/** Reads `--variables` for a command that stores the variables unchanged. */
export async function variablesArgument(argument = '{}', server?: Server): Promise<JsonDocument> {
  const variables = await jsonObjectArgument(argument, '--variables');
  await rejectPlaceholder(variables, server);
  return variables;
}

export async function rejectPlaceholder(
  variables: JsonDocument,
  server: Server | undefined,
  advice = '',
): Promise<void> {
  if (await wouldStorePlaceholder(variables, server))
    throw new UsageFailure(`--variables: ${PLACEHOLDER_REJECTION}${advice}`);
}

function adviceFor(argument: string, option: string): string {
  if (/^[\w./\\-]+\.json$/.test(argument))
    return `\nA file is named with @ before it: ${option} @${argument}`;
  // A Windows shell removes the double quotes from an argument such as '{"total": 5}'.
  if (/^'?\{[^"]+$/.test(argument)) {
    return `\nIf the shell has removed the quotes, save the JSON in a file: ${option} "@FILE"`;
  }
  return '';
}

/**
 * Rejects text after the first JSON value. The protocol ignores such text, as Zeebe does, which would silently lose data from a
 * file.
 */
function refuseSecondValue(text: string, option: string): void {
  const first = canonicalJson(text);
  const end = first.kind === 'value' ? first.end : text.length;
  const rest = text.slice(end).trimStart();
  if (rest === '') return;
  const line = text.slice(0, text.length - rest.length).split(/\r\n|\r|\n/).length;
  throw new UsageFailure(
    `${option} needs one JSON object, but in line ${line} something follows it: ${shown(rest)}`,
  );
}

/**
 * Describes the mistake in a JSON text.
 * @param message the protocol's error message, which has Zeebe's wording
 */
function problemIn(text: string, message: string): string {
  const read = canonicalJson(text);
  if (read.kind !== 'malformed') return `${shown(text)}: ${message}`;
  const { line, column, text: wrongLine, cause } = jsonMistake(text, read.offset);
  const place = `${shown(wrongLine)}: invalid JSON at line ${line}, column ${column}`;
  return cause === undefined ? place : `${place}: ${cause}`;
}

/** Returns the text of an argument: standard input for `-`, the file's content for `@FILE`, and otherwise the argument itself. */
export async function textOfArgument(argument: string, option: string): Promise<string> {
  if (argument === '-') return readText(process.stdin, option, 'standard input');
  if (!argument.startsWith('@')) return intactArgument(argument, option);
  const path = argument.slice(1);
  let file: FileHandle | undefined;
  try {
    file = await open(path);
    return await readText(file.createReadStream({ autoClose: false }), option, `the file ${path}`);
  } catch (error) {
    if (error instanceof UsageFailure) throw error;
    throw new UsageFailure(`${option} names the file ${path}, which cannot be read: ${messageOf(error)}`);
  } finally {
    await file?.close();
  }
}

async function readText(
  stream: AsyncIterable<Uint8Array | string>,
  option: string,
  source: string,
): Promise<string> {
  const tooLong = (): Error =>
    new UsageFailure(`${option} is longer than ${MAX_ARGUMENT_BYTES} bytes (MAX_ARGUMENT_BYTES)`);
  const bytes = await readAll(stream, MAX_ARGUMENT_BYTES, tooLong);
  try {
    return decodeText(bytes);
  } catch (error) {
    if (!(error instanceof UndecodableText)) throw error;
    throw new UsageFailure(`${option} names ${source}, which cannot be read: ${error.message}`);
  }
}

function shown(text: string): string {
  const line = text.trim().replaceAll(/\s+/g, ' ');
  return line.length > 60 ? `"${line.slice(0, 60)}…"` : `"${line}"`;
}
