/** Types and helpers for a form's schema and data, in the representation of form-js. */
import { fieldsOfForm, type FormField, hasRows, hasValue } from '@grevy/forms/fields';
import { JsonText } from '../server/json-text.js';

export interface Component {
  readonly type: string;
  /** The dotted path of the variable that holds a field's value. */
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

/**
 * Parses a form's schema. It tolerates a byte order mark, which some editors write, and a missing `type`, which hand-written
 * forms may lack.
 */
export function schemaOf(json: string): Component {
  return { type: 'default', ...(JSON.parse(json.trimStart()) as Partial<Component>) };
}

/** A form component that is bound to a variable, with the variable's path. The component is a field or a dynamic list. */
export interface Binding {
  readonly component: Component;
  readonly path: readonly string[];
}

/**
 * Returns the fields and lists of a form, or of one row of a list, with their variable paths. Callers use them to label
 * variables.
 */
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

/** Returns a copy of the data in which the value at the path is replaced. */
export function withValueAt(data: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;
  return { ...(isData(data) && data), [name]: withValueAt(valueAt(data, [name]), rest, value) };
}
