/** `grevy replay FILE --as-test`: generates a test from the records of a process instance. */
import { open } from 'node:fs/promises';
import { basename, extname } from 'node:path';
import { findModelFiles } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText, markedEncoding, UndecodableText } from '@grevy/protocol/text';
import {
  RefusedStep,
  replay as replayInstance,
  UnknownInstance,
  type ReplayedInstance,
} from '@grevy/testing/replay';
import { MAX_REPLAYED_BYTES } from '../../limits.js';
import { CommandFailure } from '../../terminal/failure.js';
import { readResources, testingPackage, writeTest } from './test-files.js';

export interface ReplayOptions {
  readonly instance?: string;
  readonly asTest?: boolean;
  readonly timeZone?: string;
}

/**
 * Replays the records of an instance from a file.
 * @param models files to use instead of the models in the records
 * @throws CommandFailure if the file has no valid records, or a test cannot repeat them
 */
export async function replay(
  file: string,
  models: readonly string[],
  { instance: instanceKey, asTest = false, timeZone }: ReplayOptions,
): Promise<void> {
  const text = await textOf(file);
  const resources = models.length === 0 ? undefined : await readResources(await findModelFiles(...models));
  const replayed = run(() =>
    replayInstance(text, {
      instanceKey,
      timeZone,
      nameOf: ownName,
      importFrom: testingPackage(),
      ...(resources === undefined ? {} : { resources }),
    }),
  );
  const { key, processId, truncatedLine } = replayed;
  if (truncatedLine !== undefined) {
    process.stderr.write(`Note: the last line (${truncatedLine}) is incomplete and was skipped.\n`);
  }
  if (timeZone === undefined && replayed.timeZone !== 'UTC') {
    process.stderr.write(
      `Note: the records fit the time zone ${replayed.timeZone}, which the replay uses. Name another one with --time-zone.\n`,
    );
  }
  if (!asTest) {
    process.stdout.write(
      `Instance ${key} of ${processId} takes the same path again. Write a test of it with --as-test.\n`,
    );
    return;
  }
  if (resources === undefined) {
    for (const { name, content } of replayed.resources) await writeTest(ownName(name, key), content);
  }
  await writeTest(`${basename(processId)}-${key}.test.ts`, replayed.test);
}

function run(make: () => ReplayedInstance): ReplayedInstance {
  try {
    return make();
  } catch (error) {
    const isExpected =
      error instanceof RefusedStep || error instanceof UnknownInstance || error instanceof SyntaxError;
    if (!isExpected) throw error;
    const hint = error instanceof UnknownInstance ? '\nChoose one with --instance KEY.' : '';
    throw new CommandFailure(error.message + hint, { cause: error });
  }
}

/**
 * Appends the key to a file name, so that `models/order.bpmn` becomes `order-2251799813685252.bpmn`. This avoids a clash with the
 * project's own, possibly newer, file of that name.
 */
function ownName(name: string, key: string): string {
  const ending = extname(name);
  return `${basename(name.replaceAll('\\', '/'), ending)}-${key}${ending}`;
}

async function textOf(path: string): Promise<string> {
  const file = await open(path).catch((error: unknown) => {
    throw new CommandFailure(`${path} cannot be read: ${messageOf(error)}`);
  });
  try {
    const { size } = await file.stat();
    if (size > MAX_REPLAYED_BYTES) {
      throw new CommandFailure(
        `${path} is larger than ${MAX_REPLAYED_BYTES / 1024 ** 2} MB. Take the lines of the instance out of it, with those of PROCESS and DECISION_REQUIREMENTS: grep -e KEY -e CREATED`,
      );
    }
    return decodeText(withoutCutCharacter(await file.readFile()));
  } catch (error) {
    if (!(error instanceof UndecodableText)) throw error;
    throw new CommandFailure(`${path} cannot be read: ${error.message}`);
  } finally {
    await file.close();
  }
}

/** Drops the end of a file that is truncated, perhaps in the middle of a character. A whole record ends with an ASCII character. */
function withoutCutCharacter(bytes: Buffer): Buffer {
  const isWide = markedEncoding(bytes)?.startsWith('utf-16') === true;
  return bytes.subarray(0, isWide ? bytes.length & ~1 : bytes.findLastIndex((byte) => byte < 0x80) + 1);
}
