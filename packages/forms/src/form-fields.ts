/** Reads the fields of a form, which is JSON in the schema of form-js. */

/** The raw properties of a form or field. They are user input, so any property may be missing or of any type. */
export type FormProperties = Readonly<Record<string, unknown>>;

export interface FormField {
  /** The field's type, or '' if it has no type. */
  readonly type: string;
  readonly id: string | undefined;
  readonly properties: FormProperties;
  /** The group or dynamic list that the field is in. */
  readonly parent: FormField | undefined;
  /** The segments of the field's `key` or, for a container, of its `path`. The list is empty if the field binds no variable. */
  readonly binding: readonly string[];
}

/**
 * The field types of form-js 2, the library with which the task list shows forms. Each type maps to the property that binds such
 * a field to a variable.
 */
export const FORM_FIELD_TYPES: ReadonlyMap<string, 'key' | 'path' | undefined> = new Map([
  ...typesWith('key', 'textfield textarea number datetime expression filepicker'),
  ...typesWith('key', 'checkbox checklist radio select taglist'),
  ...typesWith('path', 'group dynamiclist'),
  ...typesWith(undefined, 'text image table html documentPreview spacer separator iframe button default'),
]);

/** Parses a form. Returns undefined unless the text is a JSON object. */
export function parseForm(text: string): FormProperties | undefined {
  try {
    // Some editors begin a file with a byte order mark.
    return propertiesOf(JSON.parse(text.trimStart()));
  } catch {
    return undefined;
  }
}

/** Yields all fields of a form, including nested fields, in document order. */
export function* fieldsOfForm(form: FormProperties): Generator<FormField> {
  const waiting = childrenOf(form, undefined).reverse();
  for (let field = waiting.pop(); field !== undefined; field = waiting.pop()) {
    yield field;
    for (const child of childrenOf(field.properties, field).reverse()) waiting.push(child);
  }
}

/** Returns whether the field is a repeating dynamic list. A dynamic list that does not repeat counts as a group. */
export function hasRows({ type, binding, properties }: FormField): boolean {
  return type === 'dynamiclist' && binding.length > 0 && properties['isRepeating'] !== false;
}

/**
 * Returns whether the field is a list, or an input with a key. Other components have no value, even if an older editor has left a
 * key on them.
 */
export function hasValue(field: FormField): boolean {
  return hasRows(field) || (FORM_FIELD_TYPES.get(field.type) === 'key' && field.binding.length > 0);
}

/** Returns a property of the field. `name` may be a path, such as `validate.min`. */
export function propertyOf({ properties }: FormField, name: string): unknown {
  return name.split('.').reduce<unknown>((value, part) => propertiesOf(value)?.[part], properties);
}

export function propertiesOf(value: unknown): FormProperties | undefined {
  return isProperties(value) ? value : undefined;
}

function isProperties(value: unknown): value is FormProperties {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The scalar values among the static options of a field. */
export function optionsOf(field: FormField): readonly (string | number | boolean)[] {
  const options = propertyOf(field, 'values');
  return (Array.isArray(options) ? options : [])
    .map((option: unknown) => propertiesOf(option)?.['value'])
    .filter((value) => typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean');
}

function childrenOf({ components }: FormProperties, parent: FormField | undefined): FormField[] {
  if (!Array.isArray(components)) return [];
  return components.map((component: unknown) => {
    const properties = propertiesOf(component) ?? {};
    const type = stringOf(properties['type']) ?? '';
    const bindingProperty = FORM_FIELD_TYPES.get(type);
    const binding = bindingProperty && stringOf(properties[bindingProperty])?.split('.');
    return { type, id: stringOf(properties['id']), properties, parent, binding: binding ?? [] };
  });
}

function stringOf(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}

function typesWith<const Property>(
  property: Property,
  types: string,
): readonly (readonly [string, Property])[] {
  return types.split(' ').map((type) => [type, property]);
}
