/** Converts the user's entries in an editing dialog to edits, each of which sets or removes the value at one variable path. */
import type { EditableField } from '@grevy/api';
import { formatVariablePath, type PathStep } from '@grevy/protocol/variable-path';
import { compactJson, prettyJson, validationErrorOfNewValue } from '../format/json.js';
import { MAX_FIELD_DEPTH } from '../limits.js';
import { JsonText, jsonOf, parseExactly } from '../server/json-text.js';
import { hasHiddenPart, isHiddenValue } from '../server/masks.js';

/** An editable value at a variable path. Its type is undefined if the value is masked and was loaded by a variable search. */
export type Field = Pick<EditableField, 'path' | 'scopeKey' | 'value' | 'isMasked'> & {
  readonly type: EditableField['type'] | undefined;
};

export const INPUT_TYPES = {
  STRING: 'String',
  NUMBER: 'Number',
  BOOLEAN: 'Boolean',
  JSON: 'JSON',
  NULL: 'Null',
  REMOVED: 'Remove',
} as const;

export interface Entry {
  /** The field with the value that the user saw when they made the entry. */
  readonly field: Field;
  /** The type of the new value. It is undefined if the field has no known type and the user has not chosen one. */
  readonly type: keyof typeof INPUT_TYPES | undefined;
  readonly text: string;
}

export interface Edit {
  readonly path: string;
  readonly scopeKey: string;
  /** The new value. It is absent if the edit removes the value at the path, or only compares it. */
  readonly value?: JsonText;
  readonly unset?: true;
  readonly expected?: JsonText;
}

const JSON_NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/;

export function idOf({ scopeKey, path }: Pick<Field, 'scopeKey' | 'path'>): string {
  return `${scopeKey} ${path}`;
}

/** Returns the entry of an unedited field. For a masked value it is empty, so that the placeholder cannot be sent back. */
export function initialEntryOf(field: Field): Entry {
  const { type, value, isMasked } = field;
  if (type === undefined || type === 'MISSING' || type === 'NULL')
    return { field, type: undefined, text: '' };
  const text =
    isMasked || value === null ? '' : type === 'STRING' ? String(JSON.parse(value)) : prettyJson(value);
  return { field, type: type === 'LIST' || type === 'OBJECT' ? 'JSON' : type, text };
}

function isUntouched({ field, type, text }: Entry): boolean {
  const initial = initialEntryOf(field);
  return type === initial.type && text === initial.text;
}

export function validationErrorOfEntry(entry: Entry): string | undefined {
  const { field, type, text } = entry;
  if (isUntouched(entry)) return undefined;
  switch (type) {
    case undefined:
      return 'Choose the type of the value.';
    case 'NUMBER':
      return JSON_NUMBER.test(text.trim())
        ? undefined
        : 'Enter a number such as 12.5, or choose another type.';
    case 'BOOLEAN':
      return text === 'true' || text === 'false' ? undefined : 'Choose true or false.';
    case 'JSON':
      return validationErrorOfNewValue(text);
    case 'STRING':
      return (field.isMasked && text === '') || hasHiddenPart(text)
        ? 'Enter the whole new value.'
        : undefined;
    case 'NULL':
    case 'REMOVED':
      return undefined;
  }
}

/** Returns the edit for an entry, or undefined if the entry is invalid or equals the stored value. */
export function editOf(entry: Entry): Edit | undefined {
  if (isUntouched(entry) || validationErrorOfEntry(entry) !== undefined) return undefined;
  const { field, type, text } = entry;
  const { path, scopeKey, value: old } = field;
  const expected = old === null ? {} : { expected: new JsonText(old) };
  if (type === 'REMOVED') return old === null ? undefined : { path, scopeKey, unset: true, ...expected };
  const json = type === 'STRING' ? JSON.stringify(text) : type === 'NULL' ? 'null' : compactJson(text);
  return json === old ? undefined : { path, scopeKey, value: new JsonText(json), ...expected };
}

export interface StoredVariable {
  readonly name: string;
  readonly scopeKey: string;
  readonly value: string;
}

/**
 * Splits a variable into one field for each leaf value; empty objects and lists count as leaves. With `isWhole`, the variable is
 * a single field.
 */
export function fieldsOf(
  { name, scopeKey, value: json }: StoredVariable,
  isWhole: boolean,
): readonly Field[] {
  const fields: Field[] = [];
  const visit = (part: unknown, path: readonly PathStep[]): void => {
    const type = typeOf(part);
    const isOpened = !isWhole && (type === 'LIST' || type === 'OBJECT') && path.length < MAX_FIELD_DEPTH;
    const children = isOpened ? Object.entries(part as object) : [];
    for (const [step, child] of children) visit(child, [...path, type === 'LIST' ? Number(step) + 1 : step]);
    if (children.length > 0) return;
    const value = typeof part === 'object' ? jsonOf(part) : JSON.stringify(part);
    const isMasked = hasHiddenPart(value);
    fields.push({
      path: formatVariablePath(path),
      scopeKey,
      type: isHiddenValue(value) ? undefined : type,
      value,
      isMasked,
    });
  };
  visit(parseExactly(json), [name]);
  return fields;
}

function typeOf(value: unknown): EditableField['type'] {
  if (value === null) return 'NULL';
  if (typeof value === 'number' || value instanceof JsonText) return 'NUMBER';
  if (typeof value === 'object') return Array.isArray(value) ? 'LIST' : 'OBJECT';
  return typeof value === 'string' ? 'STRING' : 'BOOLEAN';
}

/** Summarizes the edits, such as `Changes total and adds iban`. Returns an empty string if there are none. */
export function formatEdits(changed: readonly Edit[], added: readonly Edit[]): string {
  const groups = {
    changes: changed.filter(({ unset, expected }) => unset !== true && expected !== undefined),
    adds: [...changed.filter(({ expected }) => expected === undefined), ...added],
    removes: changed.filter(({ unset }) => unset === true),
  };
  return Object.entries(groups)
    .flatMap(([verb, edits]) =>
      edits.length === 0 ? [] : `${verb} ${edits.map(({ path }) => path).join(', ')}`,
    )
    .join(' and ')
    .replace(/^./, (first) => first.toUpperCase());
}
