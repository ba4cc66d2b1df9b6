/** Writes down all that users can see of a run, also of the other installations that its oracles start. */
import {
  decodeStoredRecords,
  isDocumentCreated,
  JsonDemand,
  LATEST_RECORD_FORMAT,
  recordToJsonIn,
  StoredRecords,
} from '@grevy/protocol';
import { vi } from 'vitest';
import type { CreateOracle } from '../../src/explorer/oracle.js';
import { searchesOracle } from '../../src/explorer/oracles/searches/searches-oracle.js';
import type { Product, Request } from '../../src/explorer/product.js';

export class Witness {
  readonly seen: string[] = [];
  /** The requests that the oracle of searches has sent in each inspection. */
  readonly inspections: (readonly [string, Request])[][] = [];
  documentCount = 0;
  #inspection: (readonly [string, Request])[] | undefined;

  constructor(private readonly createSearches = searchesOracle) {}

  readonly oracle: CreateOracle = (product) => {
    const noteRequest = (caller, request) => this.#inspection?.push([caller, request]);
    const see = (exchange) => this.see(exchange);
    const prototype: Product = Object.getPrototypeOf(product);
    const { call } = prototype;
    const spy = vi.spyOn(prototype, 'call').mockImplementation(async function (caller, request) {
      noteRequest(caller, request);
      const response = await call.call(this, caller, request);
      see({ request, response });
      return response;
    });
    return {
      close: async () => {
        spy.mockRestore();
        for (const id of product.partitionIds) this.#readLog(product, id);
      },
    };
  };

  /** Draws searches, and compares their results with the records. */
  readonly searches: CreateOracle = (product, random) => {
    const { afterCall, inspect } = this.createSearches(product, random);
    return {
      afterCall,
      inspect: async () => {
        this.inspections.push((this.#inspection = []));
        await inspect();
        this.#inspection = undefined;
      },
    };
  };

  /** Sends this witness's searches again. That suits a run with masks or retention, whose results differ from the records. */
  readonly repeatedSearches: CreateOracle = (product) => {
    const pending = this.inspections.toReversed();
    return {
      async inspect() {
        for (const [caller, request] of pending.pop() ?? []) await product.call(caller, request);
      },
    };
  };

  see(value: unknown): void {
    this.seen.push(JSON.stringify(value));
  }

  /** Exporters get a record either decoded, with the whole variables of its jobs, or as JSON that is copied from the log. */
  #readLog(product: Product, id: number): void {
    for (const record of product.records)
      if (record.partitionId === id) this.seen.push(recordToJsonIn(LATEST_RECORD_FORMAT, record));
    const demand = new JsonDemand(LATEST_RECORD_FORMAT);
    demand.add({ valueType: 'VARIABLE' });
    for (const { payload } of product.batchesOf(id)) {
      this.documentCount += decodeStoredRecords(payload).filter(isDocumentCreated).length;
      const stored = new StoredRecords(payload, demand);
      for (const [index, { valueType }] of stored.kinds.entries())
        if (valueType === 'VARIABLE') this.seen.push(Buffer.from(stored.json(index)).toString());
    }
  }
}
