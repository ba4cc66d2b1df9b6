/**
 * Defines the program `grevy`, with its own commands and zbctl's. The code of a command is loaded only when it runs, so that
 * small commands start fast.
 */
import { CommanderError, Option, type Command } from 'commander';
import { onRest } from './rest/rest-action.js';
import { isInteger, isShortNumber } from './terminal/key-argument.js';
import { ExitCode, reportOf, UsageFailure } from './terminal/failure.js';
import { FlagFailure, FlagValues } from './terminal/flag-options.js';
import { GrevyCommand } from './terminal/flag-spelling.js';
import { GREVY_CLIENT, gatewayOptions, type GatewayOptions } from './terminal/gateway-options.js';
import { addServerFlags } from './terminal/help-layout.js';
import { addHelp } from './help/format-help.js';
import { lazyAction } from './terminal/lazy-action.js';
import { printFailure, type OutputOptions } from './terminal/output.js';
import type { CreateOptions } from './commands/instances/create.js';
import { addCompleteCommand, addCompletionCommand } from './completion/completion-commands.js';
import type { CancelOptions } from './commands/instances/cancel.js';
import type { DeployOptions } from './commands/deployments/deploy.js';
import { addMonitoringCommands } from './commands/monitoring-commands.js';
import { addServerCommands } from './commands/server/server-commands.js';
import { addJobPolicyCommands } from './commands/jobs/job-policy-commands.js';
import { addCopyCommands } from './commands/backups/copy-commands.js';
import { addDocumentCommands } from './commands/documents/document-commands.js';
import { addScheduleCommands } from './commands/events/schedule-commands.js';
import { addTimerCommands } from './commands/events/timer-commands.js';
import { extendZbctlCommand } from './commands/variables/variable-commands.js';
import { TEMPLATE_NAMES, type TemplateName } from './init/templates.js';
import { addReplayCommand } from './commands/testing/replay-command.js';
import { addIdentityCommands } from './identity/identity-commands.js';
import { addImportCommands } from './import/import-commands.js';
import { buildVersion, GREVY_VERSION } from './version.js';
import { GROUPED_COMMANDS } from './zbctl/commands.js';
import { mountCommand } from './zbctl/mount-command.js';
import { setVariables } from './zbctl/set-variables.js';
import { suggestionsFor } from './zbctl/suggestions.js';
import { ArgumentFailure, SilentFailure, ZbctlFailure } from './zbctl/zbctl-command.js';

/** Runs grevy; returns its exit code. */
export async function runGrevy(args: readonly string[]): Promise<number> {
  const isJson = args.includes('--json');
  try {
    await buildProgram(isJson, args[0]).parseAsync(args, { from: 'user' });
    return ExitCode.OK;
  } catch (error) {
    if (error instanceof SilentFailure) return ExitCode.FAILURE;
    if (error instanceof CommanderError && error.exitCode === 0) return ExitCode.OK;
    // Without --json, commander has already printed the error.
    if (error instanceof CommanderError && !isJson) return ExitCode.USAGE;
    const report = reportOf(asUsageFailure(error));
    printFailure({ json: isJson }, report);
    return report.exitCode;
  }
}

export function buildProgram(isJson: boolean, commandName?: string): Command {
  const program = new GrevyCommand('grevy')
    .description('A BPMN workflow engine. Run "grevy demo" to try it, or "grevy start" to start a server.')
    .version(buildVersion(), '-V, --version')
    .enablePositionalOptions()
    .exitOverride()
    .showHelpAfterError('Run it with --help to see how it is used.');
  if (isJson) program.configureOutput({ writeErr: () => undefined });
  addServerCommands(program);
  // The other commands are not defined for `grevy start`, because that would delay the start of the server.
  if (commandName !== 'start') addOtherCommands(program);
  addHelp(program);
  return program;
}

function addOtherCommands(program: Command): void {
  addGatewayCommands(program);
  addMonitoringCommands(program);
  addJobPolicyCommands(program);
  addTimerCommands(program);
  addScheduleCommands(program);
  addDocumentCommands(program);
  addCopyCommands(program);
  addIdentityCommands(program);
  addImportCommands(program);
  addLanguageCommands(program);
  addTestCommands(program);
  const own = new Set(program.commands);
  for (const definition of GROUPED_COMMANDS) {
    const command = mountCommand(program, definition, GREVY_CLIENT);
    if (definition === setVariables) extendZbctlCommand(command);
    addServerFlags(command);
  }
  for (const command of program.commands) if (!own.has(command)) refuseUnknown(command);
  addCompletionCommand(program);
  program
    .command('version')
    .description('Print the version of grevy')
    .action(() => void process.stdout.write(`grevy ${GREVY_VERSION}\n`));
  program.helpCommand('help [command]', 'Show help for a command');
  program.on('command:*', ([name = '']: readonly string[]) => refuseCommand(name, program));
  addCompleteCommand(program);
}

/**
 * Throws for an unknown command, with suggestions. Names that begin with the typed text are preferred to names with a smaller
 * edit distance.
 */
function refuseCommand(name: string, program: Command): never {
  const names = program.commands.map((command) => command.name()).filter((each) => !each.startsWith('__'));
  const begun = names.filter((each) => each.startsWith(name));
  const meant = begun.length > 0 ? begun : suggestionsFor(name, names);
  const hint =
    meant.length === 0 ? '"grevy --help-all" lists the commands.' : `Did you mean ${meant.join(' or ')}?`;
  throw new UsageFailure(`unknown command '${name}'\n${hint}`);
}

/**
 * Makes a command group fail if its subcommand is missing or unknown. zbctl prints the help and succeeds, which a script could
 * mistake for a result.
 */
function refuseUnknown(group: Command): void {
  group.action(([name]: readonly string[]) => {
    const known = group.commands.map((command) => `${group.name()} ${command.name()}`).join(', ');
    throw new UsageFailure(
      name === undefined
        ? `${group.name()} what? There are: ${known}`
        : `unknown command "${group.name()} ${name}"; there are: ${known}`,
    );
  });
}

/** Turns an error in the flags or arguments of a command into a usage failure. */
function asUsageFailure(error: unknown): unknown {
  // Commander throws this error if no command is given. Its own message is not meant for users.
  if (error instanceof CommanderError && error.code === 'commander.help') {
    return new UsageFailure('Name a command; --help lists them');
  }
  const isUsage =
    error instanceof ArgumentFailure ||
    error instanceof FlagFailure ||
    error instanceof ZbctlFailure ||
    error instanceof CommanderError;
  return isUsage ? new UsageFailure(error.message.replace(/^error: /, '')) : error;
}

function addTestCommands(program: Command): void {
  program
    .command('coverage')
    .summary('Measure the process coverage of tests')
    .description(
      'Run tests that use grevy/testing, and show which elements, sequence flows, conditions and decision rules they cover: grevy coverage npx vitest run',
    )
    .argument('<command...>', 'the command that runs the tests, with its arguments')
    .option('--min <percent>', 'fail if the coverage is lower', '0')
    .option('--output <directory>', 'where index.html and lcov.info are written', 'coverage/processes')
    .passThroughOptions()
    .action(lazyAction(async () => (await import('./commands/testing/coverage.js')).coverage));
  program
    .command('simulate')
    .summary('Simulate a process to find dead ends')
    .description(
      'Explore many paths through processes, with different worker results, message timing and timeouts. Report deadlocks, unreachable elements and incidents.',
    )
    .argument(
      '<files...>',
      'processes with the decisions, forms and processes that they need, or folders with them',
    )
    .option('--paths <number>', 'number of paths to explore (default 1000)')
    .option('--seed <number>', 'show one path only')
    .option('--as-test', 'write this path as a test for grevy/testing')
    .option('--message-ttl <duration>', 'time to live of messages, such as 1h', '0s')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/testing/simulate.js')).simulate));
  addReplayCommand(program);
  program
    .command('test-engine')
    .summary('Run an engine for tests in Java')
    .description(
      'Run a test engine for zeebe-process-test or Camunda Process Test until Ctrl-C. Tests can reset it and advance its clock.',
    )
    .option('--host <host>', 'address to listen on; 0.0.0.0 means all interfaces', '127.0.0.1')
    .option('--port <port>', 'port for clients', '26500')
    .option('--control-port <port>', 'port for the control service of zeebe-process-test (default 26501)')
    .option('--camunda-process-test', 'serve Camunda Process Test instead; the next two flags imply it')
    .option('--rest-port <port>', 'port for the REST API and the monitor (default 8080)')
    .option('--management-port <port>', 'port for the clock and the purge (default 9600)')
    .action(lazyAction(async () => (await import('./commands/testing/test-engine.js')).testEngine));
}

function addGatewayCommands(program: Command): void {
  const status = program
    .command('status')
    .summary('Show the state of the cluster')
    .description('Show the brokers and partitions of the cluster, and its running transfers')
    .option('--json', 'print JSON')
    .action(async (options: OutputOptions, self: Command) => {
      const command = await import('./commands/cluster/status.js');
      await command.status(FlagValues.of(self), options);
    });
  program
    .command('contract')
    .summary('Draft the contract of the models')
    .description(
      'Write a draft of contract.yaml beside the models. A contract declares the variables of starts, jobs and messages, so that "grevy check" and "grevy types" know every writer.',
    )
    .argument('[files...]', 'files, or folders with such files (default: models, or else the current folder)')
    .option('--print', 'print the draft instead of writing it')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/models/contract.js')).contract));
  program
    .command('types')
    .summary('Generate TypeScript types from the models')
    .description(
      'Write the process IDs, job types, messages, error codes, element IDs and variables of the models to a declaration file. With that file in a project, a wrong name or shape is a compile error in the client, in workers and in tests.',
    )
    .argument('[files...]', 'files, or folders with such files (default: models, or else the current folder)')
    .option('--out <file>', 'the file to write', 'grevy-types.d.ts')
    .option('--check', 'write nothing, and exit with 1 if the file is out of date')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/models/types.js')).types));
  program
    .command('check')
    .summary('Check files without a server')
    .description(
      'Check processes, decisions, forms and RPA scripts as one deployment of them all, without a server. Report by file, line and label what would be rejected or ignored, what needs a connector or a worker, which references and FEEL functions do not exist, and probable mistakes such as a misspelt variable. With a contract.yaml beside the models, a wrong name, type or option is an error. The exit code is 1 if there is an error.',
    )
    .argument('<files...>', 'files, or folders with such files')
    .option('--strict', 'exit with 1 for a warning, too')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/models/check.js')).check));
  program
    .command('layout')
    .summary('Complete the diagrams of BPMN files')
    .description(
      'Draw the elements that the diagram of a BPMN file lacks, route rewired flows again, remove the shapes of deleted elements, and save the file. What is drawn stays in place, unless a pool, a lane or a sub-process has to grow.',
    )
    .argument('[files...]', 'files, or folders with such files (default: models, or else the current folder)')
    .option('--check', 'change nothing, and exit with 1 if a diagram is incomplete')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/models/layout.js')).layout));
  program
    .command('preview')
    .summary('Show files in the browser while you edit them')
    .description(
      'Serve a page that shows forms, processes and decisions whenever they are saved, with sample data and with the errors and warnings of "grevy check". It needs no server and deploys nothing.',
    )
    .argument('[files...]', 'files, or folders with such files (default: models, or else the current folder)')
    .option('--port <number>', 'port on 127.0.0.1 (default: 8070, or a free one if that is taken)')
    .option('--form-origins <origins>', 'origins whose images and pages forms may show, separated by commas')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/models/preview.js')).preview));
  const deploy = program
    .command('deploy')
    .summary('Deploy files')
    .description(
      'Deploy processes (.bpmn), decisions (.dmn), forms (.form), RPA scripts (.rpa) and linked files together, all or none',
    )
    .argument(
      '<files...>',
      'files, or folders with such files; their paths become the names of the resources',
    )
    .option('--tenant <id>', 'deploy for this tenant instead of the default one')
    .addOption(
      new Option(
        '--dry-run',
        'deploy nothing, and fail if the files would break running instances',
      ).conflicts('watch'),
    )
    .option('--watch', 'deploy again whenever a model changes, until Ctrl-C')
    .option('--json', 'print JSON')
    .action(async (files: readonly string[], options: DeployOptions, self: Command) => {
      const run = options.dryRun
        ? (await import('./commands/deployments/deploy-dry-run.js')).deployDryRun
        : options.watch
          ? (await import('./commands/deployments/deploy-watch.js')).deployOnChange
          : (await import('./commands/deployments/deploy.js')).deploy;
      await run(files, FlagValues.of(self), options);
    });
  program
    .command('init')
    .summary('Create a TypeScript project')
    .description(
      'Create a TypeScript project. The template order has a model, a worker and tests. The template expenses is an application for people, which adds forms, a decision, users, settings, a Dockerfile and a CI workflow. No file is replaced.',
    )
    .argument('[folder]', 'where the project is written', '.')
    .addOption(
      new Option('--template <name>', 'which project is written').choices(TEMPLATE_NAMES).default('order'),
    )
    .action(async (folder: string, { template }: { readonly template: TemplateName }) => {
      const { init } = await import('./commands/projects/init.js');
      await init(folder, template);
    });
  program
    .command('example')
    .summary('Print an example process')
    .description('Print an example process: grevy example > order.bpmn')
    .option('--forms <folder>', 'write a process with a user task and two forms into this folder instead')
    .action(async ({ forms }: { readonly forms?: string }) => {
      const { example } = await import('./commands/projects/example.js');
      await example(forms);
    });
  const create = program
    .command('create')
    .summary('Start a process instance')
    .description('Start an instance of a process')
    .argument('<process>', 'id of the process, or key of one of its versions')
    .option('--variables <json>', 'variables: a JSON object, @FILE, or - for standard input')
    .option('--version <number>', 'version of the process; the latest by default')
    .option('--business-id <id>', 'id by which your business knows the instance, such as an order number')
    .option('--idempotency-key <key>', 'make the command safe to repeat: the same key starts nothing twice')
    .option('--tags <tags>', 'tags of the instance and its jobs, separated by commas')
    .option('--with-result', 'wait for the end and print the variables')
    .option('--fetch-variables <names>', 'print only these variables, separated by commas')
    .option('--json', 'print JSON')
    .action(async (process: string, options: CreateOptions, self: Command) => {
      const command = await import('./commands/instances/create.js');
      await command.create(process, FlagValues.of(self), options);
    });
  const cancel = program
    .command('cancel')
    .summary('Cancel process instances')
    .description('Cancel a process instance, or all that a search finds')
    .argument('<key...>', 'key of the process instance, or search terms as for "grevy instances"')
    .option('--skip-listeners', 'end without running or waiting for "canceling" and "cancel" listeners')
    .option('--dry-run', 'only show what would be cancelled')
    .option('--yes', 'do not ask for confirmation')
    .option('--json', 'print JSON')
    .action(async (words: readonly string[], options: CancelOptions, self: Command) => {
      const command = await import('./commands/instances/cancel.js');
      const [key = '', second] = words;
      if (isInteger(key) && !isShortNumber(key) && second === undefined && options.dryRun !== true) {
        if (options.skipListeners === true)
          await onRest(self, (rest) => command.cancelWithoutListeners(key, rest, options));
        else await command.cancel(key, gatewayOf(self), options);
      } else await onRest(self, (rest) => command.cancelFound(words, rest, options));
    });
  const businessId = program
    .command('business-id')
    .summary('Assign a business id to a process instance')
    .description('Give a running process instance its business id, which cannot be changed afterwards')
    .argument('<key>', 'key of the process instance')
    .argument('<id>', 'id by which your business knows the instance, such as an order number')
    .option('--json', 'print JSON')
    .action(async (key: string, id: string, options: OutputOptions, self: Command) => {
      const command = await import('./commands/instances/business-id.js');
      await command.assignBusinessId(key, id, gatewayOf(self), options);
    });
  addServerFlags(businessId);
  for (const command of [status, deploy, create, cancel]) {
    addServerFlags(command);
    // `create` and `create instance` both have a flag `--version`, so options after the subcommand must belong to the subcommand.
    command.enablePositionalOptions();
  }
}

function gatewayOf(command: Command): GatewayOptions {
  return gatewayOptions(FlagValues.of(command));
}

function addLanguageCommands(program: Command): void {
  program
    .command('feel')
    .summary('Evaluate FEEL expressions')
    .description('Evaluate a FEEL expression. Without one, start a prompt, or read it from standard input.')
    .argument('[expression]')
    .option('--context <json>', 'variables: a JSON object, @FILE, or - for standard input')
    .option('--unary <json>', 'evaluate unary tests against this input')
    .option('--now <moment>', 'the present, such as 2024-02-29T14:14:15+01:00[Europe/Berlin]')
    .option('--jsonl', 'process requests from standard input, one JSON object per line')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/models/feel.js')).feel));
  program
    .command('dmn')
    .summary('Evaluate DMN decisions')
    .description('List the decisions of a DMN file, or evaluate one.')
    .argument('[file]')
    .option('--decision <id>', 'the decision; not needed if there is only one')
    .option('--context <json>', 'input: a JSON object, @FILE, or - for standard input')
    .option('--audit', 'also print what was evaluated, with inputs and matched rules')
    .option('--now <moment>', 'the present, such as 2024-02-29T14:14:15+01:00[Europe/Berlin]')
    .option('--jsonl', 'process requests from standard input, one JSON object per line')
    .option('--json', 'print JSON')
    .action(lazyAction(async () => (await import('./commands/models/dmn.js')).dmn));
}
