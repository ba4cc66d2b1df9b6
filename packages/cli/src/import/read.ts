/** `grevy import read`: writes a source as a bundle, with the reader that fits the source (spec 37 §2). */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  documentSourceOf,
  DueDates,
  fetchAssignees,
  isStateDump,
  ModelFiles,
  readRecords,
  readSearches,
  readStateDumps,
  type SourceReading,
  sourcePositions,
  withAssignees,
} from '@grevy/import';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText } from '@grevy/protocol/text';
import { UsageFailure } from '../terminal/failure.js';
import { formatLines } from '../terminal/format-text.js';
import { ProgressLine } from '../terminal/progress-line.js';
import { printWrittenBundle, writeBundleWithProgress } from './bundle-output.js';
import type { ReadOptions } from './read-options.js';
import { openSourceOfRecords } from './record-source-options.js';
import { runningInstancesOf } from './selection-options.js';
import { restAddressAmong, SourceConnections } from './source-connections.js';

type Source =
  | { readonly kind: 'state dumps'; readonly paths: readonly string[] }
  | { readonly kind: 'exported records'; readonly locations: readonly string[] }
  | { readonly kind: 'the REST API'; readonly address: string };

const OPTIONS_OF_ONE_KIND: readonly (readonly [keyof ReadOptions, Source['kind']])[] = [
  ['positions', 'state dumps'],
  ['rehearsal', 'state dumps'],
  ['progress', 'exported records'],
  ['runningInstances', 'exported records'],
  ['indexPrefix', 'exported records'],
  ['dueDates', 'the REST API'],
];

export async function read(locations: readonly string[], options: ReadOptions): Promise<void> {
  const source = await sourceOf(locations);
  for (const [name, kind] of OPTIONS_OF_ONE_KIND) {
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    if (options[name] !== undefined && kind !== source.kind)
      throw new UsageFailure(`${flag} applies to ${kind}, but the source is read as ${source.kind}.`);
  }
  const progress = new ProgressLine(options.json !== true);
  const hasSearchServer = source.kind === 'exported records' && locations.some(isUrl);
  const connections = new SourceConnections(options, !hasSearchServer, progress);
  try {
    const {
      out,
      tasklist,
      documentsFrom: documents = source.kind === 'the REST API' ? source.address : undefined,
    } = options;
    const assignees =
      tasklist === undefined ? undefined : await fetchAssignees(await connections.tasklist(tasklist));
    const documentSource =
      documents === undefined ? undefined : documentSourceOf(await connections.api(documents));
    const reading = withAssignees(readingOf(source, options, connections, progress), assignees);
    printWrittenBundle(out, await writeBundleWithProgress(out, reading, options, documentSource), options);
  } finally {
    progress.clear();
    await connections.close();
  }
}

async function* readingOf(
  source: Source,
  options: ReadOptions,
  connections: SourceConnections,
  progress: ProgressLine,
): SourceReading {
  const models = options.models === undefined ? undefined : await ModelFiles.inFolder(options.models);
  for (const rejection of models?.rejections ?? []) process.stderr.write(formatLines(`${rejection}\n`));
  switch (source.kind) {
    case 'state dumps':
      return yield* readStateDumps(source.paths, await positionsOf(options), models);
    case 'the REST API': {
      const { dueDates: path } = options;
      const dueDates = path === undefined ? undefined : new DueDates(await textOf(path), path);
      return yield* readSearches(await connections.api(source.address), {
        nowMs: Date.now(),
        dueDates,
        models,
      });
    }
    case 'exported records': {
      const runningInstances = runningInstancesOf(options.runningInstances);
      const records = await openSourceOfRecords(source.locations, options, progress);
      const onProgress = (count: number) => progress.show(`${count.toLocaleString('en')} records read`);
      try {
        return yield* readRecords(records, {
          progressFile: options.progress,
          runningInstances,
          models,
          onProgress,
        });
      } finally {
        records.close();
      }
    }
  }
}

async function sourceOf(locations: readonly string[]): Promise<Source> {
  const address = restAddressAmong(locations);
  if (address !== undefined) return { kind: 'the REST API', address };
  const [dumps, others]: [string[], string[]] = [[], []];
  for (const location of locations) {
    const names = isUrl(location) ? [] : await readdir(location).catch(() => []);
    const found: string[] = [];
    for (const path of [location, ...names.sort().map((name) => join(location, name))])
      if (!isUrl(path) && (await isStateDump(path))) found.push(path);
    dumps.push(...found);
    if (found.length === 0) others.push(location);
  }
  if (dumps.length === 0) return { kind: 'exported records', locations };
  if (others.length > 0)
    throw new UsageFailure(
      `${dumps[0]} is a state dump, but not every source is one. Name sources of one kind.`,
    );
  return { kind: 'state dumps', paths: dumps };
}

function isUrl(location: string): boolean {
  return /^https?:\/\//i.test(location);
}

async function positionsOf({
  positions,
  rehearsal,
}: ReadOptions): Promise<ReadonlyMap<number, number> | undefined> {
  if (positions === undefined) {
    if (rehearsal === true) return undefined;
    throw new UsageFailure(
      'A snapshot can be older than the log. Pause the source, save GET /actuator/partitions of each broker in a file, and give the files with --positions. For a rehearsal, pass --rehearsal instead.',
    );
  }
  const reports = new Map<string, string>();
  for (const path of positions) reports.set(path, await textOf(path));
  return sourcePositions(reports);
}

async function textOf(path: string): Promise<string> {
  try {
    return decodeText(await readFile(path));
  } catch (error) {
    throw new UsageFailure(`${path} cannot be read: ${messageOf(error)}`);
  }
}
