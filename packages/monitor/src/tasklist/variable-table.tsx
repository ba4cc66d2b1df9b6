/** The variables of a task without a form, for people who do not read JSON. */
import type { Variable } from '@grevy/api';
import { DISPLAY_NAME, HIDDEN } from '@grevy/api/search';
import type { ComponentChildren } from 'preact';
import { isDocument } from '../forms/documents.js';
import { isData, listOf } from '../forms/schema.js';
import { JsonText, parseExactly } from '../server/json-text.js';
import { texts } from '../texts/texts.js';
import { DocumentLink } from '../values/document-link.js';
import { NOTE_PREFIX } from './commands.js';

const MAX_LISTED = 50;
const MAX_DEPTH = 5;
const SHOWN_OF_LONG_TEXT = 500;

export function VariableTable({ variables }: { variables: readonly Variable[] }) {
  const entries = variables
    .filter(({ name }) => !name.startsWith(NOTE_PREFIX) && name !== DISPLAY_NAME)
    .sort((one, other) => one.name.localeCompare(other.name))
    .map((variable) => [variable.name, valueOf(variable)] as const);
  return entries.length === 0 ? null : (
    <section class="values" aria-label={texts.task.details}>
      {table(entries, 0)}
    </section>
  );
}

function valueOf({ value, isTruncated }: Variable): unknown {
  if (value === HIDDEN) return texts.task.hidden;
  if (!isTruncated) return parseExactly(value);
  return value.startsWith('"') ? `${value.slice(1, SHOWN_OF_LONG_TEXT)}…` : texts.task.tooLong;
}

/** `costCentre` and `cost_centre` become `Cost centre`. */
function labelOf(name: string): string {
  const words = name
    .replace(/(?<=\p{Ll})\p{Lu}(?!\p{Lu})/gu, (letter) => ` ${letter.toLowerCase()}`)
    .replaceAll('_', ' ');
  return words.charAt(0).toUpperCase() + words.slice(1);
}

function table(entries: readonly (readonly [string, unknown])[], depth: number): ComponentChildren {
  return (
    <dl>
      {entries.map(([name, value]) => (
        <div key={name}>
          <dt>{labelOf(name)}</dt>
          <dd>{formatValue(value, depth + 1)}</dd>
        </div>
      ))}
    </dl>
  );
}

function formatValue(value: unknown, depth: number): ComponentChildren {
  if (value instanceof JsonText) return value.text;
  if (typeof value === 'boolean') return value ? texts.task.yes : texts.task.no;
  if (value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0))
    return '–';
  if (typeof value !== 'object') return String(value);
  if (isDocument(value)) return <DocumentLink document={value} />;
  if (depth > MAX_DEPTH) return '…';
  if (isData(value)) return table(Object.entries(value), depth);
  const items = listOf(value);
  return (
    <ul>
      {items.slice(0, MAX_LISTED).map((item, index) => (
        <li key={index}>{formatValue(item, depth + 1)}</li>
      ))}
      {items.length > MAX_LISTED && <li class="soft">{texts.task.andMore(items.length - MAX_LISTED)}</li>}
    </ul>
  );
}
