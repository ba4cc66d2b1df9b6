/** The binary form of state entities in checkpoints: the same codec that records have. */
import { BatchReader, BatchWriter } from '@grevy/protocol';
import type { FieldMap, ObjectSchema, ValueOfFields } from '@grevy/protocol/schema';
import type { TableCodec } from './table/table-codec.js';

/** All tables share this writer, because only one entity is encoded at a time. */
const writer = new BatchWriter();

export function entityCodec<F extends FieldMap>(
  schema: ObjectSchema<F>,
  documentBytes?: (value: ValueOfFields<F>) => number,
): TableCodec<ValueOfFields<F>> & { readonly schema: ObjectSchema<F> } {
  return {
    schema,
    encode(value) {
      writer.reset();
      schema.encode(writer, value);
      return writer.bytes().slice();
    },
    decode: (bytes) => schema.decode(new BatchReader(bytes)),
    documentBytes,
  };
}
