/** The schema of a form and its data, as form-js has them. */
import { fieldsOfForm, type FormField, hasRows, hasValue } from '@grevy/forms/fields';
import { JsonText } from '../server/json-text.js';

export interface Component {
  readonly type: string;
  /** Of a field: where its value is, with dots. */
  readonly key?: string;
  readonly components?: readonly Component[];
  readonly label?: string;
  readonly dateLabel?: string;
  readonly timeLabel?: string;
  readonly description?: string;
  readonly text?: string;
  readonly values?: readonly unknown[];
  readonly decimalDigits?: number;
  readonly appearance?: { readonly prefixAdorner?: string; readonly suffixAdorner?: string };
}

export type Data = Readonly<Record<string, unknown>>;

/** Some editors begin a file with a byte order mark, and forms that are written by hand may lack their type. */
export function schemaOf(json: string): Component {
  return { type: 'default', ...(JSON.parse(json.trimStart()) as Partial<Component>) };
}

/** A field with a value, or a list whose rows have fields of their own. */
export interface Binding {
  readonly component: Component;
  readonly path: readonly string[];
}

/** The fields and lists of a form, or of one row of a list, for labelling its variables. */
export function bindingsOf({ components }: Component): readonly Binding[] {
  const chainOf = (field: FormField | undefined): readonly FormField[] =>
    field === undefined ? [] : [...chainOf(field.parent), field];
  return [...fieldsOfForm({ components })]
    .filter((field) => hasValue(field) && !chainOf(field.parent).some(hasRows))
    .map((field) => ({
      component: { ...field.properties, type: field.type },
      path: chainOf(field).flatMap(({ binding }) => binding),
    }));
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

/** A copy with another value at the path. */
export function withValueAt(data: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;
  return { ...(isData(data) && data), [name]: withValueAt(valueAt(data, [name]), rest, value) };
}
