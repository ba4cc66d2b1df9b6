/** The arguments and options of `grevy import read` (spec 37 §1). */
import type { Command } from 'commander';
import { repeated } from '../terminal/repeated-option.js';
import type { ReadOptions } from './read-options.js';
import { withRecordSourceOptions } from './record-source-options.js';
import { withSourceApiOptions } from './source-api-options.js';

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
      '--models <folder>',
      'add the BPMN, DMN, form and RPA files that the source needs but does not show',
    )
    .option(
      '--positions <file>',
      'state dumps: the response of GET /actuator/partitions of a paused broker; once for each broker',
      repeated,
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
