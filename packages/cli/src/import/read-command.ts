/** The arguments and options of `grevy import read` (spec 37 §1). */
import type { Command } from 'commander';
import type { OutputOptions } from '../terminal/output.js';
import { type RecordSourceFlags, withRecordSourceOptions } from './record-source-options.js';

export interface SourceApiFlags extends RecordSourceFlags {
  readonly sourceClientId?: string;
  readonly sourceTokenUrl?: string;
  readonly sourceAudience?: string;
  readonly sourceScope?: string;
}

export interface ReadOptions extends OutputOptions, SourceApiFlags {
  readonly out: string;
  readonly positions?: readonly string[];
  readonly rehearsal?: boolean;
  readonly progress?: string;
  readonly runningInstances?: string;
  readonly dueDates?: string;
  readonly tasklist?: string;
  readonly documentsFrom?: string;
  readonly tasklistAudience?: string;
}

export function addReadCommand(group: Command): void {
  const command = group
    .command('read')
    .summary('Read the running instances of Camunda 8 into a bundle')
    .description(
      'Read the definitions, running instances, messages and identity data of Camunda 8 into a bundle. The source is only read, and no Grevy server is needed.',
    )
    .argument(
      '<sources...>',
      'state dumps from "zdb state list", one for each partition; or exported records, as the URL of Elasticsearch or OpenSearch, or as files and folders; or the URL of the REST API, ending in /v2',
    )
    .requiredOption('--out <folder>', 'a new folder for the bundle')
    .option(
      '--positions <file>',
      'state dumps: the response of GET /actuator/partitions of a paused broker; once for each broker',
      (file: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), file],
    )
    .option('--rehearsal', 'state dumps: read them without --positions')
    .option(
      '--progress <file>',
      'records: keep the state in this file, so that the next reading continues there',
    )
    .option(
      '--running-instances <count>',
      'records: how many process instances run in the source, including called ones',
    )
    .option('--due-dates <file>', 'REST API: the due dates of timers, as lines of "key,event id,date"')
    .option('--tasklist <url>', 'read the assignees of job-based user tasks from this Tasklist')
    .option(
      '--documents-from <url>',
      'copy documents from this REST API (default: the source, if it is one)',
    );
  withSourceApiOptions(withRecordSourceOptions(command))
    .option(
      '--tasklist-audience <audience>',
      'audience of its tokens for Tasklist (default: --source-audience)',
    )
    .option('--json', 'print JSON')
    .action(async (sources: readonly string[], options: ReadOptions) =>
      (await import('./read.js')).read(sources, options),
    );
}

/** The options of a source that is a REST API, besides `--source-user` and `--source-ca`. */
export function withSourceApiOptions(command: Command): Command {
  return command
    .option(
      '--source-client-id <id>',
      'OAuth client for the REST API and Tasklist, with its secret in GREVY_SOURCE_CLIENT_SECRET',
    )
    .option('--source-token-url <url>', 'token endpoint for that client')
    .option(
      '--source-audience <audience>',
      'audience of its tokens for the REST API, such as zeebe.camunda.io',
    )
    .option('--source-scope <scope>', 'scope of its tokens');
}
