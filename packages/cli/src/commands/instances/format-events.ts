/** Formats the events of an instance as lines, each with its error message and its variables below it. */
import type { EventVariable, InstanceEvent, InstanceEvents } from '@grevy/api';
import { formatScopes, formatOmission, sentenceOf } from '@grevy/api/instance-events';
import { withPlainEmoji } from '@grevy/api/plain-emoji';
import { MAX_EVENT_VALUE_WIDTH } from '../../limits.js';
import { formatDate } from '../../terminal/format-date.js';
import { formatName, formatText } from '../../terminal/format-text.js';
import { cutToWidth } from '../../terminal/table.js';

const DATE_WIDTH = '2026-12-24 18:00:05  '.length;
const INDENT = ' '.repeat(DATE_WIDTH + 2);

/**
 * Formats the events of an instance as a timeline.
 * @param width the width of the terminal, to which the lines of variables are truncated
 */
export function formatEvents(key: string, events: InstanceEvents, width: number): string {
  const { items, earlierCursor, omissions } = events;
  return [
    ...(items.length === 0 ? [] : [`${'WHEN'.padEnd(DATE_WIDTH)}WHAT HAPPENED`]),
    ...(earlierCursor === null
      ? []
      : [`Earlier events are left out. Show more than these ${items.length} with --limit.`]),
    ...items.flatMap((event) => linesOf(key, event, width)),
    ...omissions.map(formatOmission),
  ].join('\n');
}

function linesOf(key: string, event: InstanceEvent, width: number): readonly string[] {
  const { date, processInstanceKey, kind, text, variables, omittedVariables } = event;
  const [before, subject, after] = sentenceOf(event);
  const scopes = formatScopes(event);
  // Events of a called instance show its key, which the user needs in order to inspect that instance.
  const needsKey = processInstanceKey !== key && /^(INSTANCE_|INCIDENT_CREATED)/.test(kind);
  const sentence = `${scopes && `${scopes}: `}${before}"${subject.trim()}"${after}${needsKey ? ` (${processInstanceKey})` : ''}`;
  return [
    (date === null ? 'unknown' : formatDate(date)).padEnd(DATE_WIDTH) + formatName(sentence),
    ...(text === null ? [] : [INDENT + formatText(text)]),
    ...variables.map((variable) => cutToWidth(INDENT + formatVariable(variable), width)),
    ...(omittedVariables === 0 ? [] : [`${INDENT}Further variables: ${omittedVariables}`]),
  ];
}

function formatVariable({ name, value, isRemoved, former }: EventVariable): string {
  const cut = (json: string) => cutToWidth(formatText(withPlainEmoji(json)), MAX_EVENT_VALUE_WIDTH);
  const change = isRemoved === true ? `removed ${formatText(name)}` : `${formatText(name)} = ${cut(value)}`;
  return `${change}${former === null ? '' : ` (was ${cut(former.value)})`}`;
}
