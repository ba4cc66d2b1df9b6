/**
 * Defines `grevy replay`, which turns one instance into a test, or with `--all` starts a shadow run. Each variant is loaded when
 * it runs.
 */
import { Option, type Command } from 'commander';
import { RECORD_SOURCES_HELP, withRecordSourceOptions } from '../../import/record-source-options.js';
import type { ShadowRunFlags } from '../../import/shadow-run.js';
import { TIME_HELP } from '../../import/time-option.js';
import { UsageFailure } from '../../terminal/failure.js';
import { repeated } from '../../terminal/repeated-option.js';
import type { ReplayOptions } from './replay.js';

const FOR_ONE_INSTANCE = ['asTest', 'instance', 'timeZone'];

export function addReplayCommand(program: Command): void {
  const command = program
    .command('replay')
    .summary('Repeat recorded process instances')
    .description(
      'Repeat a process instance from its records, which "grevy start --records FILE" writes, and make a test of it. ' +
        'With --all, repeat every instance that Camunda 8 or Grevy has exported, and report where Grevy differs; the exit code is 1 unless all complete instances are alike.',
    )
    .argument('<file>', `records as lines of JSON; with --all, ${RECORD_SOURCES_HELP}`)
    .argument(
      '[models...]',
      'processes and decisions to use instead of those in the records; with --all, further sources',
    )
    .option('--as-test', 'write a test for grevy/testing')
    .option('--instance <key>', 'the process instance, if the file has several')
    .option('--time-zone <zone>', "the server's time zone (default: one that fits the records)")
    .addOption(
      new Option('--all', 'repeat every instance; the options below need this one').conflicts([
        'asTest',
        'instance',
      ]),
    )
    .option('--process <id>', 'only instances of this process; may be repeated', repeated)
    .option('--since <time>', `only instances that started at this time or later, ${TIME_HELP}`)
    .option('--until <time>', 'only instances that started before this time')
    .option(
      '--models <path>',
      'a file or folder of models whose deployments the records lack; may be repeated',
      repeated,
    )
    .option('--report <file>', 'where to write the page with the diagrams (default: shadow-run.html)')
    .option('--json', 'print JSON');
  withRecordSourceOptions(command).action(
    async (
      file: string,
      more: readonly string[],
      options: ReplayOptions & ShadowRunFlags & { readonly all?: boolean },
    ) => {
      if (options.all === true)
        return (await import('../../import/shadow-run.js')).replayAll([file, ...more], options);
      const given = command.options.find(
        (option) => option.attributeName() in options && !FOR_ONE_INSTANCE.includes(option.attributeName()),
      );
      if (given !== undefined) throw new UsageFailure(`${given.long} needs --all`);
      return (await import('./replay.js')).replay(file, more, options);
    },
  );
}
