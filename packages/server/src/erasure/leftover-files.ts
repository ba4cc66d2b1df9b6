/**
 * Removes the files that repairs, restores and interrupted transfers leave in the data directory. They may still contain data
 * that has been deleted everywhere else.
 */
import { existsSync } from 'node:fs';
import { lstat, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncDirectory, whenMissing } from '@grevy/log';
import { READ_MODEL_FILE } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { ERASURE } from '../limits.js';
import type { ErasedStore } from './erasure-schedule.js';

const SEARCHED =
  /^(partitions(\/\d+(\/refused-records)?)?|read-model(\/\d+)?|nats(\/damaged)?|checkpoint-copies\.tmp)$/;

const TEMPORARY = [
  /^(checkpoint-copies\.tmp\/\d+|(history-)?restore\.tmp|snapshot-to-check)$/,
  /\/state\.(arriving|leaving|replaced|rewriting)$/,
  /^read-model\/(\d+\/)?(leaving$|copy-.*\.db|read-model\.db\.(arriving|compacting|salvaged))/,
  /\.jsonl\.retrying\.tmp$/,
];

/** The files that a repair has replaced, or that an operator has discarded. */
const SUPERSEDED = [
  /\/state\.damaged$/,
  /\/read-model\.db\.damaged-/,
  /^nats\/damaged\/.*\.replaced$/,
  /\.jsonl(\.retrying)?\.discarded-\d+$/,
];

/**
 * The file in which the background integrity check of the history stores where to resume. That position consists of column
 * values, so it may contain the beginning of a value that has since been deleted. If the check stops advancing, that text stays
 * in the file.
 */
const SCRUB_PROGRESS = [/^scrub-history\.json(\.tmp)?$/];

/** The files that are never removed automatically, because they may hold the only copy of data that is still needed. */
const KEPT = [
  /^(before-loss|read-model-before-restore)-/,
  /\/read-model\.db\.replaced-/,
  /^nats\/damaged\/.*\.\d+$/,
  /\/refused-records\/.*\.jsonl(\.retrying)?$/,
];

export interface LeftoverOptions {
  readonly dataDirectory: string;
  /** The system time just before the broker opened its files at startup, in epoch milliseconds. */
  readonly startedMs: number;
  readonly hasReadModel: boolean;
  readonly isRepairing: () => boolean;
}

export function leftoverStores(options: LeftoverOptions): readonly ErasedStore[] {
  return [
    { name: 'leftovers', beginPass: (previousMs) => () => removeLeftovers(options, previousMs) },
    { name: 'kept-files', beginPass: () => () => requireNoKeptFiles(options) },
  ];
}

/**
 * Removes leftover files. A file that a repair has replaced is kept until the next erasure pass, so that an operator has time to
 * examine it.
 */
async function removeLeftovers(
  { dataDirectory, startedMs, isRepairing }: LeftoverOptions,
  previousMs: number,
): Promise<void> {
  const remove = async (path: string, beforeMs: number): Promise<void> => {
    if ((await lstat(path)).ctimeMs >= beforeMs) return;
    await rm(path, { recursive: true, force: true });
    await syncDirectory(dirname(path));
  };
  const abandonedMs = Math.max(startedMs, SYSTEM_RUNTIME.now() - ERASURE.abandonedCopyMs);
  for (const path of await find(dataDirectory, TEMPORARY)) await remove(path, abandonedMs);
  for (const path of await find(dataDirectory, SCRUB_PROGRESS)) await remove(path, previousMs);
  for (const path of await find(dataDirectory, SUPERSEDED)) {
    if (isRepairing() || existsSync(join(dirname(path), `${READ_MODEL_FILE}.to-salvage`)))
      throw new Error(`${path} is kept until the damage is repaired, or the loss is accepted.`);
    await remove(path, previousMs);
  }
}

async function requireNoKeptFiles({ dataDirectory, hasReadModel }: LeftoverOptions): Promise<void> {
  const paths = await find(dataDirectory, hasReadModel ? KEPT : [...KEPT, /\/read-model\.db$/]);
  if (paths.length === 0) return;
  throw new Error(
    `These files may be the only copy of their data: ${paths.join(', ')}. Retry or discard refused records, and delete the other files.`,
  );
}

async function find(
  dataDirectory: string,
  patterns: readonly RegExp[],
  prefix = '',
): Promise<readonly string[]> {
  const names = await readdir(join(dataDirectory, prefix)).catch(whenMissing([]));
  const found: string[] = [];
  for (const path of names.map((name) => prefix + name)) {
    if (SEARCHED.test(path)) found.push(...(await find(dataDirectory, patterns, `${path}/`)));
    else if (patterns.some((pattern) => pattern.test(path))) found.push(join(dataDirectory, path));
  }
  return found;
}
