/** `manifest.json`: the format of a bundle, its source, and the checksums of its lists. */
import { counterOfKey, FINDING_VERDICTS, keyToText, MAX_PARTITIONS, partitionOfKey } from '@grevy/protocol';
import type { ListName } from './bundle.js';
import type { Finding, SourcePartition, SourceSummary } from './bundle-item.js';
import { forEachList, LIST_FILES } from './bundle-layout.js';
import { JsonFields } from './json-fields.js';

export const BUNDLE_FORMAT = 'grevy-import-bundle';
export const BUNDLE_FORMAT_VERSION = 1;

export interface Checksum {
  readonly bytes: number;
  readonly sha256: string;
}

export interface ListChecksum extends Checksum {
  readonly lines: number;
}

export interface Manifest {
  readonly createdAt: string;
  readonly source: SourceSummary;
  readonly lists: Readonly<Record<ListName, ListChecksum>>;
}

export function manifestToJson({ createdAt, source, lists }: Manifest): string {
  const partitions = source.partitions.map(({ partitionId, lastPosition, highestKey }) => ({
    partitionId,
    lastPosition,
    highestKey: keyToText(highestKey),
  }));
  const { reader, version, routingPartitionCount, findings } = source;
  const manifest = {
    format: BUNDLE_FORMAT,
    formatVersion: BUNDLE_FORMAT_VERSION,
    createdAt,
    source: { reader, version, partitions, routingPartitionCount, findings: findings.map(findingToJson) },
    files: Object.fromEntries(Object.values(forEachList((name) => [LIST_FILES[name], lists[name]] as const))),
  };
  return `${JSON.stringify(manifest, undefined, 2)}\n`;
}

/**
 * Parses the content of `manifest.json`.
 * @throws TypeError if it is invalid
 */
export function manifestFromJson(json: unknown): Manifest {
  const fields = new JsonFields(json, ['format', 'formatVersion', 'createdAt', 'source', 'files']);
  const files = new JsonFields(fields.any('files'), Object.values(LIST_FILES));
  return {
    createdAt: fields.text('createdAt'),
    source: sourceFromJson(fields.any('source')),
    lists: forEachList((name) => {
      const json = files.any(LIST_FILES[name]);
      if (json === undefined) throw new TypeError(`Expected 'files' to have '${LIST_FILES[name]}'`);
      const file = new JsonFields(json, ['lines', 'bytes', 'sha256']);
      return { lines: file.integer('lines', 0), ...checksumFromJson(file) };
    }),
  };
}

export function checksumFromJson(fields: JsonFields): Checksum {
  return { bytes: fields.integer('bytes', 0), sha256: fields.text('sha256').toLowerCase() };
}

export function findingToJson({ kind, verdict, reason, remedy }: Finding): Finding {
  return { kind, verdict, reason, remedy };
}

export function findingFromJson(json: unknown): Finding {
  const fields = new JsonFields(json, ['kind', 'verdict', 'reason', 'remedy']);
  return {
    kind: fields.text('kind'),
    verdict: fields.oneOf('verdict', FINDING_VERDICTS),
    reason: fields.text('reason'),
    remedy: fields.text('remedy', ''),
  };
}

function sourceFromJson(json: unknown): SourceSummary {
  const fields = new JsonFields(json, [
    'reader',
    'version',
    'partitions',
    'routingPartitionCount',
    'findings',
  ]);
  const partitions = fields
    .list('partitions')
    .map(partitionFromJson)
    .sort((one, other) => one.partitionId - other.partitionId);
  if (partitions.length === 0 || partitions.some(({ partitionId }, index) => partitionId !== index + 1))
    throw new TypeError(`Expected 'partitions' to have each partition of the source once, beginning with 1`);
  return {
    reader: fields.oneOf('reader', ['state-dump', 'records', 'rest', 'grevy', 'other']),
    version: fields.text('version', ''),
    partitions,
    routingPartitionCount: fields.integer('routingPartitionCount', 1, partitions.length),
    findings: fields.list('findings').map(findingFromJson),
  };
}

function partitionFromJson(json: unknown): SourcePartition {
  const fields = new JsonFields(json, ['partitionId', 'lastPosition', 'highestKey']);
  const partitionId = fields.integer('partitionId', 1, MAX_PARTITIONS);
  const highestKey = fields.key('highestKey');
  if (counterOfKey(highestKey) > 0 && partitionOfKey(highestKey) !== partitionId)
    throw new TypeError(`Expected the highest key of partition ${partitionId} to be one of that partition`);
  const lastPosition =
    fields.any('lastPosition') === undefined ? undefined : fields.integer('lastPosition', -1);
  return { partitionId, lastPosition, highestKey };
}
