// What a gateway reports when no replica answers a query.
import { PermanentError } from '@grevy/gateway';
import { ReadModelUnavailableError } from '@grevy/read-model';
import { expect, test } from 'vitest';
import { clusterReadModel } from '../src/cluster/cluster-read-model.js';

/** The response of a broker without a read model. */
const NO_READ_MODEL = 'keeps no read model (setting grevy.readModel.enabled)';

test.each([
  [[NO_READ_MODEL, NO_READ_MODEL], PermanentError],
  [['is being repaired', NO_READ_MODEL], ReadModelUnavailableError],
  [[], ReadModelUnavailableError],
])('the error is permanent only if no replica keeps a read model: %j', async (messages, kind) => {
  const readModel = clusterReadModel({
    partitions: [{ partitionId: 1, nodeIds: [...messages.keys()] }],
    ask: async (nodeId: number) => ({ kind: 'unavailable', message: messages[nodeId] }),
  });

  await expect(readModel.reached(1, 1, 0)).rejects.toBeInstanceOf(kind);
});
