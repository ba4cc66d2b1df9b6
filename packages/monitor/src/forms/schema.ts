/** As much of a form's schema as is needed to find the value of each field. */
import { JsonText } from '../server/json-text.js';

export interface Component {
  readonly type: string;
  /** Of a field: where its value is, with dots. */
  readonly key?: string;
  /** Of a group or a list: where the values of its fields are, with dots. */
  readonly path?: string;
  readonly components?: readonly Component[];
  readonly isRepeating?: boolean;
  readonly allowAddRemove?: boolean;
  readonly defaultRepetitions?: number;
  readonly defaultValue?: unknown;
  readonly readonly?: boolean | string;
  readonly serializeToString?: boolean;
  readonly disabled?: boolean;
  readonly label?: string;
  readonly dateLabel?: string;
  readonly timeLabel?: string;
  readonly description?: string;
  readonly text?: string;
  /** Of an expression field, with its `=`. */
  readonly expression?: string;
  /** The variable that has the options. */
  readonly valuesKey?: string;
  readonly validate?: object;
  readonly values?: readonly unknown[];
  readonly decimalDigits?: number;
  readonly appearance?: { readonly prefixAdorner?: string; readonly suffixAdorner?: string };
}

export type Data = Readonly<Record<string, unknown>>;

/** Some editors begin a file with a byte order mark, and forms that are written by hand may lack their type. */
export function schemaOf(json: string): Component {
  return { type: 'default', ...(JSON.parse(json.trimStart()) as Partial<Component>) };
}

/** Other components have no value, even where an older editor has left a key on them. */
export const FIELD_TYPES: ReadonlySet<string> = new Set([
  ...['checkbox', 'checklist', 'datetime', 'expression', 'filepicker', 'number'],
  ...['radio', 'select', 'taglist', 'textarea', 'textfield'],
]);

/** A field with a value, or a list whose rows have fields of their own. */
export interface Binding {
  readonly component: Component;
  readonly path: readonly string[];
  readonly isList: boolean;
}

/** The fields and lists of a form, or of one row of a list. Groups only lengthen their paths. */
export function bindingsOf({ components = [] }: Component, base: readonly string[] = []): readonly Binding[] {
  return components.flatMap((component) => {
    const isField = FIELD_TYPES.has(component.type);
    const path = [...base, ...((isField ? component.key : component.path) ?? '').split('.').filter(Boolean)];
    const isList = component.type === 'dynamiclist' && component.isRepeating !== false;
    if (!isField && !isList) return bindingsOf(component, path);
    return path.length > base.length ? [{ component, path, isList }] : [];
  });
}

export function allComponents({ components = [] }: Component): readonly Component[] {
  return components.flatMap((component) => [component, ...allComponents(component)]);
}

export function isData(value: unknown): value is Data {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof JsonText);
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function valueAt(data: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (value, name) =>
      typeof value === 'object' && value !== null && Object.hasOwn(value, name)
        ? Reflect.get(value, name)
        : undefined,
    data,
  );
}

/** A copy with another value at the path. A key may lead into a list, as `lines.0.text` does. */
export function withValueAt(data: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;
  const inner = withValueAt(valueAt(data, [name]), rest, value);
  const isIndex = /^\d+$/.test(name) && !isData(data);
  return isIndex
    ? Object.assign([...listOf(data)], { [name]: inner })
    : { ...(isData(data) && data), [name]: inner };
}
