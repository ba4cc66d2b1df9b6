/** Builds an object schema: the description of the fields, and the functions that are derived from it. */
import type { Describe, FieldMap, ObjectSchema } from './description.js';
import { describedFields } from './field.js';
import { objectChanger, objectCreator } from './object-creator.js';
import { objectToJson } from './object-json.js';
import { objectReader } from './object-reader.js';
import { estimatedSize, exactSize } from './object-size.js';
import { objectWriter } from './object-writer.js';
import { DEFAULT_RECORD_FORMAT, forEachFormat } from './since.js';
import { objectCopier, objectSkipper } from './stored-json.js';

/**
 * Defines the schema of an object. Fields may be appended later, but must never be removed, reordered or changed in kind or
 * default, because stored data must stay readable.
 * @param jsonConstants fields that exist only in JSON, because Zeebe shows them but never stores them
 */
export function object<F extends FieldMap>(
  describe: Describe<F>,
  jsonConstants: Readonly<Record<string, string>> = {},
): ObjectSchema<F> {
  const fields = describedFields(describe);
  const jsonWriters = forEachFormat((format) => objectToJson(fields, jsonConstants, format));
  // Most threads use few schemas, so each function is generated on its first call and then replaces its stub.
  const schema: { -readonly [Member in keyof ObjectSchema<F>]: ObjectSchema<F>[Member] } = {
    describe,
    fields,
    jsonConstants,
    create: (input) => (schema.create = objectCreator(fields) as ObjectSchema<F>['create'])(input),
    with: (original, changes) =>
      (schema.with = objectChanger(fields) as ObjectSchema<F>['with'])(original, changes),
    encode: (writer, value) => (schema.encode = objectWriter(fields))(writer, value),
    decode: (source) => (schema.decode = objectReader(fields) as ObjectSchema<F>['decode'])(source),
    toJson: (value, format = DEFAULT_RECORD_FORMAT) => jsonWriters[format](value),
    copyJson: forEachFormat((format) => objectCopier(fields, jsonConstants, format)),
    skip: objectSkipper(fields),
    estimateSize: (value) => (schema.estimateSize = estimatedSize(fields))(value),
    measureSize: (value) => (schema.measureSize = exactSize(fields))(value),
  };
  return schema;
}
