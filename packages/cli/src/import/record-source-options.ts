/** The options of every command that reads exported records (spec 37 §2 B), and the source that they describe. */
import { readFile } from 'node:fs/promises';
import type { RecordSource } from '@grevy/import';
import { messageOf } from '@grevy/protocol/message-of';
import { pemOf } from '@grevy/runtime/pem';
import type { Command } from 'commander';
import { CommandFailure, UsageFailure } from '../terminal/failure.js';
import type { ProgressLine } from '../terminal/progress-line.js';

export interface RecordSourceFlags {
  readonly indexPrefix?: string;
  readonly sourceUser?: string;
  readonly sourceCa?: string;
}

/** The help text of the argument that names the source. */
export const RECORD_SOURCES_HELP =
  'the URL of Elasticsearch or OpenSearch, or files and folders with records as lines of JSON or from "zdb log print"';

/** Adds the options of a record source. Secrets have no flags, because other users of the machine can see a command line. */
export function withRecordSourceOptions(command: Command): Command {
  return command
    .option('--index-prefix <prefix>', "prefix of the exporter's indices (default: zeebe-record)")
    .option(
      '--source-user <name>',
      'user of the source, with the password in GREVY_SOURCE_PASSWORD; or set GREVY_SOURCE_API_KEY',
    )
    .option('--source-ca <file>', 'certificate authority of the source, in PEM');
}

/** Opens the record source at the given locations. The caller must close it. */
export async function openSourceOfRecords(
  locations: readonly string[],
  { indexPrefix, sourceUser, sourceCa }: RecordSourceFlags,
  progress: ProgressLine,
): Promise<RecordSource> {
  const password = process.env['GREVY_SOURCE_PASSWORD'] || undefined;
  if (sourceUser !== undefined && password === undefined) {
    throw new UsageFailure(
      '--source-user needs the password in the environment variable GREVY_SOURCE_PASSWORD.',
    );
  }
  const { openRecordSource } = await import('@grevy/import');
  return openRecordSource(locations, {
    indexPrefix: indexPrefix?.replace(/_?\*$/, ''),
    username: sourceUser,
    password,
    apiKey: process.env['GREVY_SOURCE_API_KEY'] || undefined,
    ca: sourceCa === undefined ? undefined : await certificatesIn(sourceCa),
    onProgress: (text) => progress.show(text),
  });
}

async function certificatesIn(path: string): Promise<Buffer> {
  const pem = pemOf(
    await readFile(path).catch((cause: unknown) => {
      throw new CommandFailure(`${path} cannot be read: ${messageOf(cause)}`, { cause });
    }),
  );
  if (!pem.includes('BEGIN CERTIFICATE')) throw new CommandFailure(`${path} has no certificate in PEM.`);
  return pem;
}
