/** Registers flags as commander options, and reads their values. */
import { Option, type Command } from 'commander';
import { durationText } from './duration.js';
import { BareOption, spellingIn } from './flag-spelling.js';
import { parseFlagValue, type Flag, type FlagValue } from './flag.js';

/** A flag whose value cannot be read. */
export class FlagFailure extends Error {
  override readonly name = 'FlagFailure';
}

/**
 * Adds the flags to a command as commander options.
 * @param group the heading under which the help lists these flags
 */
export function addFlags(command: Command, flags: readonly Flag[], group?: string): void {
  for (const flag of flags) {
    const option = optionOf({ ...flag, name: spellingIn(command, flag.name) });
    command.addOption(group === undefined ? option : option.helpGroup(group));
  }
}

function optionOf(flag: Flag): Option {
  const short = flag.short === undefined ? '' : `-${flag.short}, `;
  const option =
    flag.bare === undefined
      ? new Option(`${short}--${flag.name} <${flag.type}>`, flag.description)
      : new BareOption(`${short}--${flag.name} [${flag.type}]`, flag.description, flag.bare);
  // Commander would treat a name such as `no-descriptions` as the negation of another flag.
  option.negate = false;
  option.argParser((text: string, previous: unknown): FlagValue => {
    const value = flagValueOf(flag, text);
    // A list flag may be repeated, and its values are then concatenated.
    return Array.isArray(value) && Array.isArray(previous)
      ? [...previous.map(String), ...value.map(String)]
      : value;
  });
  if (flag.default !== undefined) {
    const shown = flag.type === 'duration' ? durationText(Number(flag.default)) : undefined;
    option.default(flag.default, shown);
  }
  return flag.hidden === true ? option.hideHelp() : option;
}

/**
 * The value of a flag's text.
 * @throws FlagFailure if it cannot be read
 */
export function flagValueOf(flag: Flag, text: string): FlagValue {
  try {
    return parseFlagValue(flag.type, text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const shown = `${flag.short === undefined ? '' : `-${flag.short}, `}--${flag.name}`;
    throw new FlagFailure(
      `invalid argument ${JSON.stringify(text)} for ${JSON.stringify(shown)} flag: ${error.message}`,
    );
  }
}

/** The values of a command's flags, defaults included. */
export class FlagValues {
  private constructor(private readonly values: ReadonlyMap<string, unknown>) {}

  /**
   * Collects the flag values of the command and its ancestors. Given values override defaults, and otherwise the innermost
   * command wins.
   */
  static of(command: Command): FlagValues {
    const defaults = new Map<string, unknown>();
    const given = new Map<string, unknown>();
    for (let each: Command | null = command; each !== null; each = each.parent) {
      for (const [name, value] of Object.entries(each.opts<Record<string, unknown>>())) {
        const values = each.getOptionValueSource(name) === 'default' ? defaults : given;
        if (!values.has(name)) values.set(name, value);
      }
    }
    return new FlagValues(new Map([...defaults, ...given]));
  }

  isGiven(name: string): boolean {
    return this.values.has(name);
  }

  /** Returns the flag's text, or '' if the flag was not given and has no default. */
  text(name: string): string {
    return this.optionalText(name) ?? '';
  }

  optionalText(name: string): string | undefined {
    const value = this.values.get(name);
    return typeof value === 'string' ? value : undefined;
  }

  /** Returns the flag's number, or 0 if the flag was not given and has no default. Durations are in ms. */
  number(name: string): number {
    const value = this.values.get(name);
    return typeof value === 'number' ? value : 0;
  }

  isOn(name: string): boolean {
    return this.values.get(name) === true;
  }

  /** Returns the flag's value, or undefined if the flag was not given and has no default. */
  optionalBoolean(name: string): boolean | undefined {
    const value = this.values.get(name);
    return typeof value === 'boolean' ? value : undefined;
  }

  list(name: string): readonly string[] {
    const value = this.values.get(name);
    return Array.isArray(value) ? value.map(String) : [];
  }
}
