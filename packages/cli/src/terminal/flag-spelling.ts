/**
 * The two spellings of a flag. `grevy` shows the dashed one, such as `--rest-address`, and `zbctl` shows the camel case of
 * the tool that it replaces. Both programs accept both spellings.
 */
import { Command, Option, type ParseOptionsResult } from 'commander';
import { rejectSecondValue } from './repeated-option.js';

export function dashed(name: string): string {
  return name.replace(/(?<=[a-z])[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Returns a flag's name in the spelling of the command's program: camel case for `zbctl`, and dashed for `grevy`. */
export function spellingIn(command: Command, name: string): string {
  if (command.parent !== null) return spellingIn(command.parent, name);
  return command.name() === 'zbctl' ? name : dashed(name);
}

/**
 * A flag whose optional value must be written as `--flag=value`. For a bare `--flag`, Commander would take the next argument as
 * the value. It is therefore rewritten to `--flag=<bareValue>` before parsing.
 */
export class BareOption extends Option {
  constructor(
    flags: string,
    description: string,
    readonly bareValue: string,
  ) {
    super(flags, description);
  }
}

/** A command of the `grevy` CLI. Its options are defined in kebab case. */
export class GrevyCommand extends Command {
  #runsProgram = false;

  override passThroughOptions(isOn = true): this {
    this.#runsProgram = isOn;
    return super.passThroughOptions(isOn);
  }

  override createCommand(name?: string): Command {
    return new GrevyCommand(name);
  }

  override addOption(option: Option): this {
    rejectSecondValue(super.addOption(option), option);
    return this;
  }

  override parseOptions(args: string[]): ParseOptionsResult {
    const end = args.includes('--') ? args.indexOf('--') : args.length;
    const spelled = [...args];
    for (let index = 0; index < end; index++) {
      const [, name = '', value] = /^([^=]*)(=[^]*)?$/.exec(args[index] ?? '') ?? [];
      const option = this.options.find(({ long, short }) => long === dashed(name) || short === name);
      // The flags after a program's name are that program's.
      if (this.#runsProgram && !name.startsWith('-')) break;
      if (option === undefined) continue;
      const bareValue = option instanceof BareOption ? `=${option.bareValue}` : '';
      if (name !== option.short) spelled[index] = `${dashed(name)}${value ?? bareValue}`;
      // The value of a flag stays as it is, even if it looks like a flag.
      if (option.required && value === undefined) index++;
    }
    return super.parseOptions(spelled);
  }
}
