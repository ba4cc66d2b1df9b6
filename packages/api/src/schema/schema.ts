/**
 * The schemas of the REST API's values. A schema both parses a value in requests and describes it in the OpenAPI document.
 * Values are read from JSON text, because parsing to JavaScript numbers would lose digits of keys and variables.
 */
import type { JsonText } from '@grevy/protocol';
import { MAX_REQUEST_ITEMS, MAX_VALIDATION_ERRORS } from '../limits.js';

/**
 * The key under which a schema stores a maximum length that applies only to requests. It is a symbol, so that `JSON.stringify`
 * leaves it out of the OpenAPI document, where the limit would seem to apply to responses too.
 */
export const REQUEST_MAXIMUM = Symbol('request maximum');

/**
 * A JSON Schema in the dialect of OpenAPI 3.1. The type makes it a compile error to omit the maximum length of a string or a list
 * (ADR 273).
 */
export type Shape = { readonly [keyword: string]: unknown } & Readonly<
  | { type?: 'object' | 'integer' | 'number' | 'boolean' | 'null' }
  | { type: 'string'; maxLength: number }
  | { type: 'string'; enum: readonly string[] }
  | { type: 'string'; format: 'date-time' | 'binary' }
  | { type: 'array'; maxItems: number }
  | { type: 'string' | 'array'; [REQUEST_MAXIMUM]: number }
>;

/** The named JSON schemas by name, for `#/components/schemas` of the OpenAPI document. */
export type Components = Map<string, Shape>;

export interface Schema<T> {
  /** Returns the parsed value. If the value is invalid, it reports the error to `place` and returns undefined. */
  read(json: JsonText, place: Place): T | undefined;
  /** Returns the JSON Schema, and adds the named shapes that it uses to `components`. */
  shape(components: Components): Shape;
  /** The value of a property that is left out. Without such a value, the property is required. */
  readonly whenAbsent?: { readonly value: T };
  /** Whether an explicit null is read as a value. Otherwise null means the same as leaving the property out. */
  readonly readsNull?: boolean;
}

/** The type of the values that a schema reads. */
export type Read<S> = S extends Schema<infer T> ? T : never;

export type ValidationError =
  /** The value does not have the expected type. */
  | { readonly kind: 'unreadable'; readonly property: string }
  /** The value has the expected type, but is not allowed. */
  | { readonly kind: 'invalid'; readonly text: string };

export function validationErrorsText(validationErrors: readonly ValidationError[]): string {
  const details = validationErrors.map((validationError) =>
    validationError.kind === 'invalid'
      ? validationError.text
      : validationError.property === ''
        ? 'The request body cannot be parsed: expected a JSON object'
        : `Request property [${validationError.property}] cannot be parsed`,
  );
  return `${details.join('. ')}.`;
}

/** The location of a value within a request. It also collects the validation errors. */
export class Place {
  constructor(
    readonly path: string,
    readonly validationErrors: ValidationError[] = [],
    /** The paths of the properties that the operation accepts although its schema does not have them. */
    private readonly toleratedPaths: readonly string[] = [],
    /** Whether this place lies in a filter that selects the entities which the operation will change. */
    readonly selectsTargets = false,
    /** The number of list and map items that were read so far. One counter is shared by all parts of a request. */
    private readonly request = { itemCount: 0 },
  ) {}

  /** The total number of items in all lists and maps that were read from the request so far. */
  get itemCount(): number {
    return this.request.itemCount;
  }

  /** Counts the items of a list or a map. Returns false, and notes the error, if they are too many. */
  admitItems(count: number, maxCount: number, unit: 'items' | 'entries'): boolean {
    if (count > maxCount) {
      this.exceeds(count, maxCount, unit);
      return false;
    }
    if (this.itemCount > MAX_REQUEST_ITEMS) return false;
    this.request.itemCount += count;
    if (this.itemCount <= MAX_REQUEST_ITEMS) return true;
    this.invalid(`The lists of a request may have at most ${MAX_REQUEST_ITEMS} items together`);
    return false;
  }

  exceeds(count: number, maxCount: number, unit: string): undefined {
    this.invalid(`${this.path} has ${count} ${unit}, but at most ${maxCount} are allowed`);
  }

  /** Whether the request is rejected for so many reasons that further ones would only make the response large. */
  get hasEnoughErrors(): boolean {
    return this.validationErrors.length >= MAX_VALIDATION_ERRORS;
  }

  asTargetFilter(): Place {
    return new Place(this.path, this.validationErrors, this.toleratedPaths, true, this.request);
  }

  get isTolerated(): boolean {
    return this.toleratedPaths.includes(this.path);
  }

  property(name: string): Place {
    return this.#at(this.path === '' ? name : `${this.path}.${name}`);
  }

  item(index: number): Place {
    return this.#at(`${this.path}[${index}]`);
  }

  #at(path: string): Place {
    return new Place(path, this.validationErrors, this.toleratedPaths, this.selectsTargets, this.request);
  }

  unreadable(): undefined {
    this.validationErrors.push({ kind: 'unreadable', property: this.path });
  }

  invalid(text: string): undefined {
    this.validationErrors.push({ kind: 'invalid', text });
  }
}

export function optional<T>(schema: Schema<T>): Schema<T | undefined>;
export function optional<T>(schema: Schema<T>, value: T): Schema<T>;
export function optional<T>(schema: Schema<T>, value?: T): Schema<T | undefined> {
  return {
    read: (json, place) => schema.read(json, place),
    shape: (components) => {
      const shape = schema.shape(components);
      return value === undefined || typeof value === 'object'
        ? shape
        : { ...shape, default: formatDefault(value) };
    },
    whenAbsent: { value },
  };
}

function formatDefault(value: unknown): unknown {
  return typeof value === 'bigint' ? Number(value) : value;
}

/** Wraps the schema of a property that is always present, and is null when it has no value. */
export function nullable<T>(schema: Schema<T>): Schema<T | null> {
  return {
    read: (json, place) => (json === 'null' ? null : schema.read(json, place)),
    shape: (components) => ({ anyOf: [schema.shape(components), { type: 'null' }] }),
  };
}

/** Gives a schema the name under which it appears in the OpenAPI components. */
export function named<T>(name: string, schema: Schema<T>): Schema<T> {
  return {
    ...schema,
    read: (json, place) => schema.read(json, place),
    shape: (components) => {
      if (!components.has(name)) {
        // An empty shape is registered first, so that a shape can refer to itself.
        components.set(name, {});
        components.set(name, schema.shape(components));
      }
      return { $ref: `#/components/schemas/${name}` };
    },
  };
}
