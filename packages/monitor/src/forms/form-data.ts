/**
 * From variables to the data of a form, and back. form-js submits only what its fields hold, rounds long numbers and empties
 * file pickers. So what it submits is merged into the original variables, and whatever nobody has changed stays as it was.
 */
import { JsonText, jsonOf, parseExactly } from '../server/json-text.js';
import { formValueOf, ROW, variableJsonOf, withLongNumbersAsText } from './form-values.js';
import {
  allComponents,
  bindingsOf,
  type Component,
  type Data,
  isData,
  listOf,
  valueAt,
  withValueAt,
} from './schema.js';

export interface FormInput {
  readonly data: Data;
  /** The documents that file pickers begin with, by the key that stands for them in the data. */
  readonly documents: ReadonlyMap<string, readonly Data[]>;
}

/** @param variables as `parseExactly` reads them */
export function formInputOf(schema: Component, variables: Data): FormInput {
  const documents = new Map<string, readonly Data[]>();
  const prepared = (scope: Component, data: unknown): unknown =>
    bindingsOf(scope).reduce((result, { component, path, isList }) => {
      const value = valueAt(result, path);
      if (isList && Array.isArray(value)) {
        const rows = value.map((row, index) => withValueAt(prepared(component, row), [ROW], index));
        return withValueAt(result, path, rows);
      }
      if (value === undefined || component.type === 'number' || component.type === 'expression')
        return result;
      if (component.type !== 'filepicker') return withValueAt(result, path, withLongNumbersAsText(value));
      const attached = [withLongNumbersAsText(value)].flat().filter(isData);
      if (attached.length === 0) return withValueAt(result, path, null);
      const key = `files::attached-${documents.size}`;
      documents.set(key, attached);
      return withValueAt(result, path, key);
    }, data);
  const optionNames = new Set(allComponents(schema).map(({ valuesKey }) => valuesKey));
  const entries = Object.entries(variables).map(([name, exact]) => {
    const value = formValueOf(exact);
    return [name, optionNames.has(name) ? withLongNumbersAsText(value) : value];
  });
  const data = prepared(schema, Object.fromEntries(entries));
  return { data: isData(data) ? data : {}, documents };
}

/** The same variables, or the same row of a list, at each stage. */
export interface Stages {
  /** As the server has them. */
  readonly original: unknown;
  /** As the form showed them before any change. */
  readonly initial: unknown;
  /** As the form has them, with hidden fields and the indexes of rows. */
  readonly current: unknown;
  /** As the form submits them. */
  readonly submitted: unknown;
}

/**
 * The variables that the form has changed or added.
 * @param documents the references that each key of a file picker stands for
 */
export function changedVariables(
  schema: Component,
  stages: Stages,
  documents: ReadonlyMap<string, readonly unknown[]>,
): Data {
  const merged = (scope: Component, { original, initial, current, submitted }: Stages): unknown =>
    bindingsOf(scope).reduce((result, { component, path, isList }) => {
      const at = (data: unknown) => valueAt(data, path);
      const value = at(submitted);
      if (isList) {
        const rows = listOf(at(current));
        // A hidden list is not submitted, and neither is one whose last row was removed.
        if (value === undefined && rows.length > 0) return result;
        const mergedRows = rows.map((row, index) => {
          const before = [String(valueAt(row, [ROW]))];
          const ofRow = {
            original: valueAt(at(original), before),
            initial: valueAt(at(initial), before),
            current: row,
            submitted: listOf(value)[index],
          };
          return merged(component, ofRow) ?? {};
        });
        return withValueAt(result, path, mergedRows);
      }
      if (value === undefined) return result;
      const picked = component.type === 'filepicker' ? documents.get(String(value)) : undefined;
      const isKept =
        picked === undefined
          ? at(original) !== undefined && jsonOf(value) === jsonOf(at(initial) ?? null)
          : jsonOf(picked) === jsonOf([at(original)].flat());
      return isKept ? result : withValueAt(result, path, picked ?? variableValue(component, value));
    }, original);
  const all = merged(schema, stages);
  return changedEntries(isData(all) ? all : {}, stages.original);
}

export function changedEntries(data: Data, before: unknown): Data {
  const isChanged = ([name, value]: readonly [string, unknown]) => {
    const old = valueAt(before, [name]);
    return old === undefined || jsonOf(value ?? null) !== jsonOf(old);
  };
  return Object.fromEntries(Object.entries(data).filter(isChanged));
}

function variableValue({ type, serializeToString }: Component, value: unknown): unknown {
  if (type === 'number' && serializeToString !== true && typeof value === 'string') {
    const [, sign = '', whole = '', fraction = ''] = /^(-?)0*(\d*)\.?(\d*)$/.exec(value) ?? [];
    return new JsonText(`${sign}${whole || '0'}${fraction === '' ? '' : '.'}${fraction}`);
  }
  return parseExactly(variableJsonOf(value));
}
