/** Options that are given several times. */
import type { Command, Option } from 'commander';

/** The parser of an option that may be given several times. It collects the values in their order. */
export function repeated(value: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, value];
}

/**
 * Matches the flags of which the last value applies. Wrappers such as `npm start` and the Helm chart set them first, and leave it to
 * their users to override them.
 */
const OVERRIDABLE = /^(.+-)?(host|port)$|^data$/;

/** Makes the command fail if a flag that keeps only one value is given two different ones. Add the option to the command first. */
export function rejectSecondValue(command: Command, option: Option): void {
  if (OVERRIDABLE.test(option.name())) return;
  let earlier: unknown;
  command.on(`option:${option.name()}`, (text: unknown) => {
    const isCollected = typeof command.getOptionValue(option.attributeName()) === 'object';
    if (earlier !== undefined && earlier !== text && !isCollected)
      command.error(`error: option '${option.flags}' takes one value, but was given two different ones`);
    earlier = text;
  });
}
