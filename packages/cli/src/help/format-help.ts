/** The help of grevy. `--help` shows what most users need, and `--help-all` shows every command and option. */
import { Help, type Command, type Option } from 'commander';
import { CONNECTION } from '../terminal/help-layout.js';
import { pathOf } from '../zbctl/zbctl-call.js';
import { ALL_COMMANDS, FIRST_COMMANDS, PREFERRED, RARE_OPTIONS } from './contents.js';
import { EXAMPLES } from './examples.js';

const ADDRESSES = ['--address', '--rest-address', '--management-address'];

/** Adds `--help` and `--help-all` to a command and to all its subcommands. */
export function addHelp(command: Command): void {
  const configure = (isFull: boolean) =>
    command.configureHelp({
      subcommandTerm: (each) => each.name(),
      subcommandDescription: (each) => withPreferred(each, each.summary() || each.description()),
      commandDescription: (each) => withPreferred(each, each.description()),
      // Show the options as they must be typed. A boolean or list option takes a value only after `=`.
      optionTerm: ({ flags }) => flags.replace(' [bool]', '').replace(' [strings]', '[=strings]'),
      formatHelp: (each, helper) => {
        // The options are filtered only while the help is formatted, because the suggestions for a mistyped flag need the full
        // list.
        const options = helper.visibleOptions(each).filter((option) => isFull || isEveryday(each, option));
        helper.visibleOptions = () => options;
        return (each.parent === null ? programHelp : commandHelp)(each, helper, isFull);
      },
    });
  configure(false)
    .option('--help-all', `show all ${command.parent === null ? 'commands' : 'options'}`)
    .on('option:help-all', () => configure(true).help());
  command.commands.forEach(addHelp);
}

/** The complete command lines that the help of a command begins with. */
export function examplesOf(command: Command): readonly string[] {
  const own = EXAMPLES[nameOf(command)]?.map((words) => `grevy ${nameOf(command)} ${words}`.trim());
  return own ?? command.commands.slice(0, 2).flatMap((each) => examplesOf(each).slice(0, 1));
}

function programHelp(program: Command, helper: Help, isFull: boolean): string {
  const commands = helper.visibleCommands(program);
  const width = helper.padWidth(program, helper);
  const list = (heading: string, items: readonly string[]) => [`${heading}:`, ...items].join('\n');
  const groups = Object.entries(isFull ? ALL_COMMANDS : FIRST_COMMANDS).map(([heading, names]) => {
    const shown = names.split(' ').flatMap((name) => commands.filter((each) => each.name() === name));
    return list(
      heading,
      shown.map((each) => helper.formatItem(each.name(), width, helper.subcommandDescription(each), helper)),
    );
  });
  const start = sectionsOf(program, helper).filter((section) => !section.startsWith('Commands:'));
  const end = `"grevy COMMAND --help" explains a command.${isFull ? '' : '\n"grevy --help-all" lists all commands.'}`;
  return `${[...start, ...groups, end].join('\n\n')}\n`;
}

function commandHelp(command: Command, helper: Help, isFull: boolean): string {
  const examples = examplesOf(command);
  const sections = sectionsOf(command, helper);
  const isConnection = (section: string): boolean => section.startsWith(CONNECTION);
  const addresses = ADDRESSES.filter((flag) => command.options.some(({ long }) => long === flag));
  const connection =
    isFull || addresses.length === 0
      ? sections.filter(isConnection)
      : [`${CONNECTION} ${addresses.join(' and ')}; see --help-all`];
  return `${[
    ['Examples:', ...examples].join('\n  '),
    ...sections.filter((section) => !isConnection(section)),
    ...connection,
  ].join('\n\n')}\n`;
}

function sectionsOf(command: Command, helper: Help): readonly string[] {
  return Help.prototype.formatHelp.call(helper, command, helper).trimEnd().split('\n\n');
}

/**
 * Returns whether the short help shows an option. Options under a separate heading are hidden, unless the heading is the
 * command's own name, as in `grevy connectors`.
 */
function isEveryday(command: Command, { long = '', helpGroupHeading }: Option): boolean {
  const name = nameOf(command);
  const isMain = helpGroupHeading === undefined || helpGroupHeading.toLowerCase() === `${name}:`;
  return isMain && !ADDRESSES.includes(long) && RARE_OPTIONS[name]?.test(long) !== true;
}

function withPreferred(command: Command, text: string): string {
  const preferred = PREFERRED[nameOf(command)];
  return preferred === undefined ? text : `${text.replace(/\.$/, '')}. Prefer ${preferred}.`;
}

function nameOf(command: Command): string {
  return pathOf(command).join(' ');
}
