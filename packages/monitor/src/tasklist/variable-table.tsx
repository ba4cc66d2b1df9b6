/**
 * Shows variables as a readable table instead of JSON. It is used for tasks without a form, and for the values submitted with a
 * request.
 */
import type { Variable } from '@grevy/api';
import { DISPLAY_NAME } from '@grevy/api/search';
import { isHiddenValue } from '../server/masks.js';
import type { ComponentChildren } from 'preact';
import { isDocument } from '../forms/documents.js';
import type { People } from '../forms/named-people.js';
import { localNumberText } from '../forms/number-entry.js';
import { type Binding, bindingsOf, type Component, isData, listOf, valueAt } from '../forms/schema.js';
import { JsonText, parseExactly } from '../server/json-text.js';
import { localeOfPage, texts } from '../texts/texts.js';
import { DocumentLink } from '../values/document-link.js';
import { NOTE_PREFIX } from './commands.js';
import { formatDate } from './dates.js';

const MAX_LISTED = 50;
const MAX_DEPTH = 5;
const SHOWN_OF_LONG_TEXT = 500;

type ShownVariable = Pick<Variable, 'name' | 'value' | 'isTruncated'>;

interface VariableTableProps {
  readonly variables: readonly ShownVariable[];
  /** The fields of the form that the values came from. They give the order, the labels and the units. */
  readonly fields?: readonly Binding[];
  readonly people?: People;
}

export function VariableTable({ variables, fields, people }: VariableTableProps) {
  const entries = variables
    .filter(({ name }) => fields !== undefined || (!name.startsWith(NOTE_PREFIX) && name !== DISPLAY_NAME))
    .sort((one, other) => one.name.localeCompare(other.name))
    .map((variable) => [variable.name, people?.get(variable.name)?.name ?? valueOf(variable)] as const);
  return entries.length === 0 ? null : (
    <section class="values" aria-label={texts.task.details}>
      {table(entries, fields ?? [], 0)}
    </section>
  );
}

function valueOf({ value, isTruncated }: ShownVariable): unknown {
  if (isHiddenValue(value)) return texts.task.hidden;
  if (!isTruncated) return parseExactly(value);
  return value.startsWith('"') ? `${value.slice(1, SHOWN_OF_LONG_TEXT)}…` : texts.task.tooLong;
}

/** Turns a variable name into a label: `costCentre` and `cost_centre` become `Cost centre`. */
function labelOf(name: string): string {
  const words = name
    .replace(/(?<=\p{Ll})\p{Lu}(?!\p{Lu})/gu, (letter) => ` ${letter.toLowerCase()}`)
    .replaceAll('_', ' ');
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Returns a form's text if it is plain, and undefined for an expression or a template, which only the form can evaluate. */
function staticText(text: unknown): string | undefined {
  return typeof text === 'string' && !/^$|^=|\{\{/.test(text) ? text : undefined;
}

function table(
  entries: readonly (readonly [string, unknown])[],
  fields: readonly Binding[],
  depth: number,
): ComponentChildren {
  const values = new Map(entries);
  const names = new Set([...fields.map(({ path: [name = ''] }) => name), ...values.keys()]);
  return (
    <dl>
      {[...names]
        .filter((name) => values.has(name))
        .map((name) => {
          const inner = fields.flatMap(({ path: [first, ...path], ...rest }) =>
            first === name ? [{ ...rest, path }] : [],
          );
          const field = inner.find(({ path }) => path.length === 0)?.component;
          return (
            <div key={name}>
              <dt>{staticText(field?.dateLabel ?? field?.timeLabel ?? field?.label) ?? labelOf(name)}</dt>
              <dd>{formatValue(values.get(name), field, field ? bindingsOf(field) : inner, depth + 1)}</dd>
            </div>
          );
        })}
    </dl>
  );
}

/** Formats a string or a number as its form field displayed it. */
function formatEntry(text: string, { type, values, decimalDigits = 0, appearance }: Component): string {
  const option = listOf(values).find((each) => String(valueAt(each, ['value'])) === text);
  if (option !== undefined) return staticText(valueAt(option, ['label'])) ?? text;
  if (type === 'datetime' && /^\d{4}-/.test(text) && !Number.isNaN(Date.parse(text))) {
    if (text.includes('T')) return formatDate(text);
    return new Date(text).toLocaleDateString(localeOfPage(), { dateStyle: 'medium', timeZone: 'UTC' });
  }
  const [, whole, fraction] = (type === 'number' && /^(-?\d+)\.(\d+)$/.exec(text)) || [];
  const entry =
    fraction === undefined ? text : localNumberText(`${whole}.${fraction.padEnd(decimalDigits, '0')}`);
  return [staticText(appearance?.prefixAdorner), entry, staticText(appearance?.suffixAdorner)]
    .join(' ')
    .trim();
}

/**
 * Formats a value of any type for the table.
 * @param fields the form fields for the properties of the value, or of its items
 */
function formatValue(
  value: unknown,
  field: Component | undefined,
  fields: readonly Binding[],
  depth: number,
): ComponentChildren {
  if (value instanceof JsonText) return formatValue(value.text, field, fields, depth);
  if (typeof value === 'boolean') return value ? texts.task.yes : texts.task.no;
  if (value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0))
    return '–';
  if (typeof value !== 'object') return field ? formatEntry(String(value), field) : String(value);
  if (isDocument(value)) return <DocumentLink document={value} />;
  if (depth > MAX_DEPTH) return '…';
  if (isData(value)) return table(Object.entries(value), fields, depth);
  const items = listOf(value);
  return (
    <ul>
      {items.slice(0, MAX_LISTED).map((item, index) => (
        <li key={index}>{formatValue(item, field, fields, depth + 1)}</li>
      ))}
      {items.length > MAX_LISTED && <li class="soft">{texts.task.andMore(items.length - MAX_LISTED)}</li>}
    </ul>
  );
}
