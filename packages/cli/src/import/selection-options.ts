/** The options that tell `check`, `apply` and `verify` which findings to accept and which keys to skip. */
import { readFile } from 'node:fs/promises';
import type { CheckOptions } from '@grevy/import';
import { type Key, keyFromText } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText } from '@grevy/protocol/text';
import { UsageFailure } from '../terminal/failure.js';
import type { OutputOptions } from '../terminal/output.js';

export interface SelectionOptions extends OutputOptions {
  readonly accept?: readonly string[];
  readonly skip?: string;
  readonly runningInstances?: string;
}

/**
 * Converts the flags to the options of the check.
 * @throws UsageFailure if a flag is invalid
 */
export async function checkOptionsOf({
  accept,
  skip,
  runningInstances,
}: SelectionOptions): Promise<CheckOptions> {
  return {
    nowMs: Date.now(),
    accept,
    skip: skip === undefined ? undefined : await readKeys(skip),
    runningInstances: runningInstancesOf(runningInstances),
  };
}

/**
 * Parses the value of `--running-instances`.
 * @throws UsageFailure if it is not a number
 */
export function runningInstancesOf(text: string | undefined): number | undefined {
  if (text !== undefined && !/^\d{1,15}$/.test(text))
    throw new UsageFailure(`--running-instances needs a number such as 1200, but got "${text}"`);
  return text === undefined ? undefined : Number(text);
}

/** Reads a file with one key on each line. A `#` begins a comment. */
async function readKeys(file: string): Promise<ReadonlySet<Key>> {
  const text = await readFile(file)
    .then((bytes) => decodeText(bytes))
    .catch((error: unknown) => {
      throw new UsageFailure(
        `--skip needs a file with keys, but ${file} cannot be read: ${messageOf(error)}`,
      );
    });
  const keys = new Set<Key>();
  for (const [index, line] of text.split(/\r\n|\r|\n/).entries()) {
    const word = line.replace(/#.*/, '').trim();
    if (word === '') continue;
    const key = keyFromText(word);
    if (key === undefined || key < 0)
      throw new UsageFailure(
        `Line ${index + 1} of ${file} is not a key such as 2251799813685249: "${word.slice(0, 80)}"`,
      );
    keys.add(key);
  }
  return keys;
}
