/** The inferred type of a value: a union of scalar types, an object and a list. */
import { DATA_FLOW_LIMITS } from '../limits.js';

/**
 * The scalar types of the analysis. A `temporal` value becomes a string when it is stored in a variable, and `unknown` stands for
 * any value. `unproven-null` means that null cannot be ruled out, as for a decision table without a catch-all rule. It appears in
 * generated types, but causes no warning.
 */
export type ScalarType = 'string' | 'number' | 'boolean' | 'temporal' | 'null' | 'unproven-null' | 'unknown';

/**
 * The textual forms in which FEEL or a form writes a time. A `zoned` time has a zone ID, and the times of forms have no seconds.
 */
export type TimeText = 'date' | 'zoned' | 'form date-time' | 'local form date-time' | 'form time';

export interface Shape {
  readonly scalars: ReadonlySet<ScalarType>;
  /** The string literals that the value can be. Unless `scalars` includes `string`, no other string is possible. */
  readonly strings: ReadonlySet<string>;
  /** All numbers and booleans that the value can be, if a contract lists them. */
  readonly constants?: ReadonlySet<number | boolean>;
  /** Whether a contract restricts the number to integers. */
  readonly isInteger?: boolean;
  readonly times?: readonly TimeText[] | undefined;
  /** The `format` of a string in a contract. */
  readonly format?: unknown;
  readonly object?: ObjectShape;
  readonly item?: Shape;
  /** Whether the list is the result of a FEEL filter, so that some of the possible types of its items may no longer occur. */
  readonly isFiltered?: boolean;
  /** The number of fields and strings at all levels. */
  readonly size: number;
  readonly depth: number;
}

export interface ObjectShape {
  readonly fields: Fields;
  /**
   * How complete `fields` is. With `partial`, the object has further fields. With `whole`, the list is complete unless a worker
   * adds fields. With `decision`, the object is a decision's result and the list is final.
   */
  readonly extent: 'partial' | 'whole' | 'decision';
  /** The shape of all other fields, if a contract allows them. */
  readonly others?: Shape | undefined;
  /** The alternatives of a union type in a contract. `fields` combines the fields of all alternatives. */
  readonly variants?: readonly ObjectShape[] | undefined;
}

export type Fields = ReadonlyMap<string, Field>;

export interface Field {
  readonly shape: Shape;
  readonly isOptional?: boolean;
  /**
   * Whether a contract declares the field as optional, so that it really can be missing. If the analysis has only inferred
   * `isOptional`, the field may in fact always be present when it is read.
   */
  readonly isDeclaredOptional?: boolean;
}

export function scalar(...types: readonly ScalarType[]): Shape {
  return { scalars: new Set(types), strings: new Set(), size: 1, depth: 0 };
}

export const NEVER = scalar();
export const UNKNOWN = scalar('unknown');
export const NULL = scalar('null');
export const STRING = scalar('string');
export const NUMBER = scalar('number');
export const BOOLEAN = scalar('boolean');
export const TEMPORAL = scalar('temporal');
export const NO_VARIABLES: ObjectShape = { fields: new Map(), extent: 'whole' };
export const ANY_VARIABLES: ObjectShape = { fields: new Map(), extent: 'partial', others: UNKNOWN };

export function stringLiteral(text: string): Shape {
  return { ...NEVER, strings: new Set([text]) };
}

export function listOf(item: Shape): Shape {
  return measured({ ...NEVER, item });
}

export function objectOf(fields: Fields, extent: ObjectShape['extent']): Shape {
  return measured({ ...NEVER, object: { fields, extent } });
}

export type PathEntry = readonly [path: readonly string[], field: Field];

/**
 * Builds nested object fields from values with paths. For example, `order.customer.name` gives a field `order` that contains an
 * object `customer`.
 */
export function fieldsOf(entries: readonly PathEntry[], extent: 'whole' | 'partial'): Fields {
  const fields = new Map<string, Field>();
  const objects = new Map<string, PathEntry[]>();
  for (const [[name = '', ...rest], field] of entries) {
    if (rest.length === 0) fields.set(name, field);
    else if (objects.has(name)) objects.get(name)?.push([rest, field]);
    else objects.set(name, [[rest, field]]);
  }
  for (const [name, inner] of objects) {
    // The key of a form field may lead into a list, as `lines.0.text` does.
    const isIndexed = inner.some(([[first = '']]) => /^\d+$/.test(first));
    const shape = isIndexed ? UNKNOWN : objectOf(fieldsOf(inner, extent), extent);
    fields.set(name, { shape, isOptional: inner.every(([, { isOptional }]) => isOptional) });
  }
  return fields;
}

export function union(alternatives: readonly Shape[]): Shape {
  const shapes = [...new Set(alternatives)];
  if (shapes.length <= 1) return shapes[0] ?? NEVER;
  const objects = shapes.flatMap(({ object }) => object ?? []);
  const items = shapes.flatMap(({ item }) => item ?? []);
  const counted = shapes.filter(({ scalars }) => scalars.has('number') || scalars.has('boolean'));
  const isListed = counted.length > 0 && counted.every(({ constants }) => constants);
  const isInteger = counted.length > 0 && counted.every((shape) => shape.isInteger);
  const times = [...new Set(shapes.flatMap((shape) => shape.times ?? []))];
  const formats = new Set(shapes.filter(({ scalars }) => scalars.has('string')).map(({ format }) => format));
  return measured({
    ...(times.length > 0 && { times }),
    ...(formats.size === 1 && { format: [...formats][0] }),
    scalars: new Set(shapes.flatMap(({ scalars }) => [...scalars])),
    strings: new Set(shapes.flatMap(({ strings }) => [...strings])),
    ...(isListed && { constants: new Set(counted.flatMap(({ constants = [] }) => [...constants])) }),
    ...(isInteger && { isInteger }),
    ...(objects.length > 0 && { object: unionOfObjects(objects) }),
    ...(items.length > 0 && { item: union(items), isFiltered: shapes.some(({ isFiltered }) => isFiltered) }),
  });
}

/**
 * Returns the union of object types. A field becomes optional if one of the types lacks it. `partial` types are an exception,
 * because they list only the fields that are written into an existing value.
 */
export function unionOfObjects(objects: readonly ObjectShape[]): ObjectShape {
  if (objects.length === 1 && objects[0] !== undefined) return objects[0];
  const wholeCount = objects.filter(({ extent }) => extent !== 'partial').length;
  const byName = new Map<
    string,
    { readonly shapes: Shape[]; required: number; isDeclaredOptional: boolean }
  >();
  for (const { fields, extent } of objects) {
    for (const [name, { shape, isOptional, isDeclaredOptional }] of fields) {
      const entry = byName.get(name) ?? { shapes: [], required: 0, isDeclaredOptional: false };
      byName.set(name, entry);
      entry.shapes.push(shape);
      entry.isDeclaredOptional ||= isDeclaredOptional === true;
      if (isOptional !== true && (wholeCount === 0 || extent !== 'partial')) entry.required++;
    }
  }
  const fields = new Map<string, Field>();
  for (const [name, { shapes, required, isDeclaredOptional }] of byName)
    fields.set(name, {
      shape: union(shapes),
      isOptional: required < (wholeCount || objects.length),
      isDeclaredOptional,
    });
  if (objects.every(({ extent }) => extent === 'decision')) return { fields, extent: 'decision' };
  const others = objects.flatMap((object) => object.others ?? []);
  if (others.length > 0) return { fields, extent: 'partial', others: union(others) };
  return { fields, extent: wholeCount === 0 ? 'partial' : 'whole' };
}

/**
 * Returns the type of a variable after a mapping or a form has written `patch` to it. If the patch sets only some fields of an
 * object, they are merged into the old type. Any other patch replaces the old type.
 */
export function patched(patch: Shape, old: () => Shape): Shape {
  if (patch.object?.extent !== 'partial' || patch.object.others !== undefined) return patch;
  const { scalars, object = NO_VARIABLES } = old();
  const fields = new Map(object.fields);
  for (const [name, field] of patch.object.fields)
    fields.set(name, {
      ...field,
      shape: patched(field.shape, () => object.fields.get(name)?.shape ?? NEVER),
    });
  const others = scalars.has('unknown') ? UNKNOWN : object.others;
  return measured({ ...patch, object: { fields, extent: others ? 'partial' : 'whole', others } });
}

/**
 * Merges several independent sets of variable types into one. A variable that is missing from any set becomes optional. A
 * variable whose type is unknown in any set gets the unknown type.
 */
export function mergeFields(lists: readonly Fields[]): Fields {
  const merged = new Map<string, Field>();
  for (const [name, entries] of Map.groupBy(
    lists.flatMap((fields) => [...fields]),
    ([key]) => key,
  )) {
    merged.set(name, {
      shape: union(entries.map(([, { shape }]) => (isUnknown(shape) ? UNKNOWN : shape))),
      isOptional: entries.length < lists.length || entries.some(([, { isOptional }]) => isOptional),
    });
  }
  return merged;
}

export type Kind = Exclude<ScalarType, 'null' | 'unproven-null'> | 'object' | 'list';

/** The kind of all values of a shape other than null; `unknown` if they are of several kinds. */
export function kindOf(shape: Shape): Kind {
  const [kind = 'unknown', other] = kindsOf(shape);
  return other === undefined ? kind : 'unknown';
}

/**
 * Whether the type of a value is unknown. That includes a value that the models only set to null, which is a placeholder for a
 * value from elsewhere.
 */
export function isUnknown(shape: Shape): boolean {
  return shape.scalars.has('unknown') || kindsOf(shape).size === 0;
}

export function kindsOf({ scalars, strings, object, item }: Shape): ReadonlySet<Kind> {
  const kinds = new Set<Kind>([...scalars].filter((type) => type !== 'null' && type !== 'unproven-null'));
  if (strings.size > 0) kinds.add('string');
  if (object !== undefined) kinds.add('object');
  if (item !== undefined) kinds.add('list');
  return kinds;
}

export function allows({ scalars, strings, constants }: Shape, option: unknown): boolean {
  if (typeof option === 'string')
    return scalars.has('string') || scalars.has('temporal') || strings.has(option);
  return (typeof option !== 'number' && typeof option !== 'boolean') || constants?.has(option) !== false;
}

export function optionsOf({ strings, constants }: Shape): readonly (string | number | boolean)[] {
  return [...strings, ...(constants ?? [])];
}

/** Returns the type of the items of a value that is used as a list. It includes `unknown` if the value may not be a list. */
export function itemOf(shape: Shape): Shape {
  const { item = UNKNOWN } = shape;
  return kindOf(shape) === 'list' && !isUnknown(item) ? item : orElse(item, 'unknown');
}

/** Returns the shape that a value has once it is stored in a variable, where dates and durations become strings. */
export function asStored(shape: Shape): Shape {
  if (!shape.scalars.has('temporal')) return shape;
  return {
    ...shape,
    scalars: new Set([...shape.scalars].map((type) => (type === 'temporal' ? 'string' : type))),
  };
}

export function orElse(shape: Shape, type: ScalarType): Shape {
  return shape.scalars.has(type) ? shape : { ...shape, scalars: new Set([...shape.scalars, type]) };
}

/**
 * Computes a shape's size and depth, and returns an unknown shape if they exceed the limits. Limits are needed because a chain of
 * mappings such as `{a: x, b: x}` doubles a shape at each step.
 */
export function measured(shape: Omit<Shape, 'size' | 'depth'>): Shape {
  const objects = shape.object?.variants ?? (shape.object ? [shape.object] : []);
  const parts = objects.flatMap(({ fields, others }) =>
    [...fields.values()].map((field) => field.shape).concat(others ?? []),
  );
  if (shape.item !== undefined) parts.push(shape.item);
  const size = parts.reduce((sum, part) => sum + part.size, 1 + shape.strings.size);
  const depth = parts.reduce((deepest, part) => Math.max(deepest, part.depth + 1), 0);
  return size > DATA_FLOW_LIMITS.maxShapeSize || depth > DATA_FLOW_LIMITS.maxShapeDepth
    ? UNKNOWN
    : { ...shape, size, depth };
}
