/**
 * The requests to a cluster whose command is processed, but whose response comes from a later batch, such as a start that waits for
 * its result. A new leader goes on with these waits (ADR 120). A row ends with its wait, and a single server has none.
 */
import { type RequestTag, textOfTag } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

/** The stored form of an `AwaitedResult`, which has the request's tag in place of an ID that only one leader knows. */
export const awaitedRequest = object((field) => ({
  gatewayId: field.long(),
  number: field.long(),
  /** The key of the entity that the request waits for. */
  key: field.key(),
  valueType: field.identifier(),
  fetchVariables: field.identifiers(),
  /** The encoded response, if it is known already; otherwise empty. */
  response: field.bytes(),
}));
export type AwaitedRequest = Infer<typeof awaitedRequest>;

export class AwaitedRequests {
  readonly table: StringTable<AwaitedRequest>;

  constructor(tables: TableSet) {
    this.table = tables.stringTable('awaited-requests', entityCodec(awaitedRequest));
  }

  add(request: AwaitedRequest): void {
    this.table.put(textOfTag(request), request);
  }

  answered(tag: RequestTag): void {
    if (this.table.size > 0) this.table.delete(textOfTag(tag));
  }
}
