/**
 * The files that test processes write for `grevy coverage`. One folder has a copy of each deployed file, and a file of pass
 * counts for each test thread, so the workers of a test runner need no coordination.
 */
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { threadId } from 'node:worker_threads';
import type { AnyRecord } from '@grevy/protocol';
import type { ReadResource } from '../resources.js';
import { passedFiles, type PassedFile } from './passes.js';

/** The environment variable that names the folder for coverage files. If it is not set, test engines write no coverage files. */
export const COVERAGE_VARIABLE = 'GREVY_COVERAGE';

const PASSES = '.jsonl';
const CONTENT = '.model';

/** One line of a coverage file. It holds how often one test engine has passed each element of one deployed file. */
interface PassLine {
  /** The file's path relative to the current directory if the test deployed it by path, or else the resource's name. */
  readonly name: string;
  readonly hash: string;
  readonly passes: Readonly<Record<string, number>>;
}

export function writeCoverage(
  directory: string,
  records: readonly AnyRecord[],
  deployed: readonly ReadResource[],
): void {
  mkdirSync(directory, { recursive: true });
  const lines = passedFiles(records).map(({ name, content, passes }): PassLine => {
    const hash = createHash('sha256').update(content).digest('hex');
    writeOnce(join(directory, hash + CONTENT), content);
    const path = deployed.find(
      (file) => file.name === name && Buffer.compare(file.content, content) === 0,
    )?.path;
    const displayName = path === undefined ? name : relative(process.cwd(), path);
    return { name: displayName, hash, passes: Object.fromEntries(passes) };
  });
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  appendFileSync(join(directory, `${process.pid}-${threadId}${PASSES}`), text);
}

/** Writes a file atomically, because another process may write the same file at the same time. */
function writeOnce(path: string, content: Uint8Array): void {
  if (existsSync(path)) return;
  const unfinished = `${path}.${process.pid}-${threadId}`;
  writeFileSync(unfinished, content);
  renameSync(unfinished, path);
}

/** Reads the pass counts of all threads. A file has one entry for each distinct content with which it was deployed. */
export async function readCoverage(directory: string): Promise<readonly PassedFile[]> {
  const files = new Map<string, PassedFile & { readonly passes: Map<string, number> }>();
  const names = await readdir(directory);
  for (const name of names.filter((each) => each.endsWith(PASSES)).sort()) {
    for (const text of (await readFile(join(directory, name), 'utf8')).split('\n')) {
      if (text === '') continue;
      const line = JSON.parse(text) as PassLine;
      const identity = `${line.name}\n${line.hash}`;
      const file = files.get(identity) ?? {
        name: line.name,
        content: await readFile(join(directory, line.hash + CONTENT)),
        passes: new Map<string, number>(),
      };
      files.set(identity, file);
      for (const [pass, count] of Object.entries(line.passes)) {
        file.passes.set(pass, (file.passes.get(pass) ?? 0) + count);
      }
    }
  }
  return [...files.values()].sort((a, b) => a.name.localeCompare(b.name));
}
