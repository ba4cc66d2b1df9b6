/** BATCH_OPERATION_CHUNK CREATE: a partition keeps its own items of a chunk, and passes the others on (ADR 124). */
import { keyToText, partitionOfKey } from '@grevy/protocol';
import type { CommandHandler } from '../handler.js';
import { operationFor, partitionCountOf, rejectInState, sendTo } from './coordination.js';

const VERB = 'add items to';

export const createChunk: CommandHandler<'BATCH_OPERATION_CHUNK'> = {
  process(processing, { value }) {
    const { batchOperationKey: key, chunkNumber, items } = value;
    const own = processing.environment.partitionId;
    const operation = operationFor(processing, key, VERB);
    if (operation === undefined) return;
    if (chunkNumber <= operation.lastChunkNumber) {
      processing.rejectAndRespond(
        'ALREADY_EXISTS',
        `Expected to add chunk ${chunkNumber} to the batch operation with key '${keyToText(key)}', but it has that already`,
      );
      return;
    }
    if (operation.state !== 'CREATED') {
      rejectInState(processing, operation, VERB);
      return;
    }
    const chunkOf = (partitionId: number) => ({
      ...value,
      items: items.filter(({ itemKey }) => partitionOfKey(itemKey) === partitionId),
    });
    processing.event('BATCH_OPERATION_CHUNK', 'CREATED', key, chunkOf(own));
    processing.respond('BATCH_OPERATION_CHUNK', 'CREATED', key, { ...value, items: [] });
    for (let partitionId = 1; partitionId <= partitionCountOf(processing, operation); partitionId += 1) {
      const chunk = chunkOf(partitionId);
      if (partitionId === own || chunk.items.length === 0) continue;
      sendTo(processing, partitionId, { valueType: 'BATCH_OPERATION_CHUNK', intent: 'CREATE', value: chunk });
    }
  },
};
