/**
 * The law of variable documents (ADR 380): nobody can tell that the variables of a start are stored together. Each scenario of the
 * explorer runs with and without documents, and all responses, jobs, searches, events and exported records must be the same.
 * `GREVY_FIRST_SEED=100 GREVY_RANDOM_RUNS=20` tries other scenarios.
 */
import {
  decodeStoredRecords,
  isDocumentCreated,
  JsonDemand,
  LATEST_RECORD_FORMAT,
  recordToJsonIn,
  StoredRecords,
} from '@grevy/protocol';
import { withoutDocuments } from '@grevy/test-support/engine/without-documents';
import { expect, onTestFinished, test, vi } from 'vitest';
import { explore, repeatScenario } from '../src/explorer/exploration.js';
import type { CreateOracle } from '../src/explorer/oracle.js';
import { errorsOracle } from '../src/explorer/oracles/errors.js';
import { replayOracle } from '../src/explorer/oracles/replay.js';
import { searchesOracle } from '../src/explorer/oracles/searches/searches-oracle.js';
import type { Product } from '../src/explorer/product.js';
import { ProductTime } from '../src/explorer/product/product-time.js';

const FIRST_SEED = Number(process.env.GREVY_FIRST_SEED ?? 1);
const SEEDS = Array.from(
  { length: Number(process.env.GREVY_RANDOM_RUNS ?? 3) },
  (_, index) => FIRST_SEED + index,
);

/** Writes down all that users can see of a run. */
class Witness {
  readonly seen: string[] = [];
  documentCount = 0;

  readonly oracles: readonly CreateOracle[] = [errorsOracle, replayOracle, this.#oracle.bind(this)];

  #oracle(product: Product, random: () => number): ReturnType<CreateOracle> {
    const call: Product['call'] = async (caller, request) => {
      const response = await product.call(caller, request);
      this.seen.push(JSON.stringify({ request, response }));
      return response;
    };
    const searched = new Proxy(product, {
      get: (_, name) => (name === 'call' ? call : (product[name]?.bind?.(product) ?? product[name])),
    });
    const searches = searchesOracle(searched, random);
    return {
      afterCall: (exchange) => {
        this.seen.push(JSON.stringify({ request: exchange.request, response: exchange.response }));
        return searches.afterCall(exchange);
      },
      inspect: () => searches.inspect(),
      conclude: () => product.partitionIds.forEach((id) => this.#readLog(product, id)),
    };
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

test.each(SEEDS)(
  'given seed %i, then nobody can tell whether variables are stored as documents',
  async (seed) => {
    // The two runs take other checkpoints, so a random sequence would give them other delays and lease tokens afterwards. The
    // lowest of these constants also selects a state that is mostly evicted.
    vi.spyOn(ProductTime.prototype, 'random').mockReturnValue([0.25, 0.5, 0.75][seed % 3]);
    // Uploads get their time from the real clock.
    vi.useFakeTimers({ toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    const [own, other] = [new Witness(), new Witness()];

    const { scenario, finding } = await explore(seed, own.oracles);
    const repeated = await withoutDocuments(() => repeatScenario(scenario, other.oracles));

    expect([finding?.message, repeated.finding?.message]).toEqual([undefined, undefined]);
    const index = own.seen.findIndex((each, at) => each !== other.seen[at]);
    expect(own.seen[index]).toBe(other.seen[index]);
    expect(own.seen.length).toBe(other.seen.length);
    expect([own.documentCount > 0, other.documentCount]).toEqual([true, 0]);
  },
);
