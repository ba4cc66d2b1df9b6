/** The JSON schemas of requests, taken from the table of REST operations. */
import type { Components, Fields } from '@grevy/api';
import { OPERATIONS } from '@grevy/rest';

export interface JsonSchema {
  readonly $ref?: string;
  readonly type?: string;
  readonly format?: string;
  readonly pattern?: string;
  readonly maxLength?: number;
  readonly maxItems?: number;
  readonly enum?: readonly string[];
  readonly oneOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly required?: readonly string[];
}

const components: Components = new Map();

/** Returns the JSON schema of the request body of an operation, such as `POST /jobs/search`. */
export function bodySchemaOf(operation: string): JsonSchema {
  const found = OPERATIONS.find(({ method, path }) => `${method} ${path}` === operation);
  if (found === undefined) throw new Error(`There is no operation ${operation}.`);
  return resolved(found.body.shape(components));
}

/** Returns an object schema whose properties are the given path or query parameters. */
export function schemaOfParameters(parameters: Fields): JsonSchema {
  const entries = Object.entries(parameters);
  return {
    type: 'object',
    properties: Object.fromEntries(entries.map(([name, schema]) => [name, schema.shape(components)])),
    required: entries.filter(([, { whenAbsent }]) => whenAbsent === undefined).map(([name]) => name),
  };
}

export function resolved(schema: JsonSchema | undefined): JsonSchema {
  const name = schema?.$ref?.split('/').at(-1);
  return (name === undefined ? schema : components.get(name)) ?? {};
}

/** Returns the schema of a property, or an empty schema if there is no such property. */
export function propertyOf(schema: JsonSchema, name: string): JsonSchema {
  return resolved(schema.properties?.[name]);
}
