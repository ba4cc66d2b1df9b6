/** The type of a response, as it follows from its schema. */
import type { JsonDocument, JsonText } from '@grevy/protocol';
import type { Json } from './query.js';
import type { Read, Schema } from './schema.js';

/** The type that `JSON.parse` returns for a response with this schema. */
export type Result<S> = Parsed<Read<S>>;

type Parsed<T> = unknown extends T
  ? unknown
  : T extends bigint
    ? number
    : T extends JsonDocument
      ? { readonly [name: string]: Json }
      : T extends JsonText
        ? Json
        : T extends ReadonlyMap<string, infer Value>
          ? { readonly [name: string]: Parsed<Value> }
          : T extends object
            ? { readonly [Name in keyof T]: Parsed<T[Name]> }
            : T;

/** Gives a part of a response a more exact type than the OpenAPI description has. Requests are not checked against this type. */
export function typedAs<T>(schema: Schema<unknown>): Schema<T> {
  return schema as Schema<T>;
}
