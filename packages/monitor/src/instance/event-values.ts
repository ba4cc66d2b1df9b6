/** Formats the variables of an instance's event for display. */
import type { EventVariable, InstanceEvent } from '@grevy/api';
import { withPlainEmoji } from '@grevy/api/plain-emoji';

/**
 * Formats the variables of an event in an instance's timeline, one per line, such as `set total = 5`. Only the first line has the
 * verb "set" or "with". Removed variables come last, as in `removed note`.
 */
export function valueLinesOf({ kind, variables, omittedVariables }: InstanceEvent): readonly string[] {
  const verb = kind === 'VARIABLES_SET' ? 'set ' : 'with ';
  return [
    ...variables
      .filter(({ isRemoved }) => isRemoved !== true)
      .map((each, index) => `${index === 0 ? verb : ''}${each.name} = ${textOf(each)}${formerOf(each)}`),
    ...variables
      .filter(({ isRemoved }) => isRemoved === true)
      .map((each) => `removed ${each.name}${formerOf(each)}`),
    ...(omittedVariables > 0 ? [`Further variables: ${omittedVariables}`] : []),
  ];
}

function textOf({ value, isTruncated }: Pick<EventVariable, 'value' | 'isTruncated'>): string {
  return `${withPlainEmoji(value)}${isTruncated ? '…' : ''}`;
}

function formerOf({ former }: EventVariable): string {
  return former === null ? '' : ` (was ${textOf(former)})`;
}
