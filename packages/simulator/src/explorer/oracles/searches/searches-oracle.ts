/** Checks that every search, filter, count and statistic equals a naive evaluation over the records and the engine's state. */
import type { CreateOracle } from '../../oracle.js';
import { checkSelection } from './batch-selection.js';
import { CHECKS } from './checks.js';
import { checkEngineState } from './engine-state.js';
import { checkErasure, uploadsOf } from './erasure.js';
import { History } from './history.js';
import { type Item, textIn } from './item.js';

export const searchesOracle: CreateOracle = (product, random) => {
  const uploads = new Map<string, Item>();
  return {
    afterCall(exchange) {
      for (const upload of uploadsOf(exchange)) uploads.set(textIn(upload['documentId']), upload);
      checkSelection(exchange, product);
      checkErasure(exchange, product);
    },
    async inspect() {
      const inspection = { product, history: new History(product.records), uploads, random };
      checkEngineState(inspection);
      for (const [operation, check] of Object.entries(CHECKS)) await check(operation, inspection);
    },
  };
};
