// A wait for the next step depends only on the leader of its own partition.
import { FULL_ACCESS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { gatewayOptionsOf } from '../src/assembly/api-options.js';
import { restServerState } from '../src/rest-server-state.js';

it('responds while the leader of another partition is frozen', async () => {
  const cluster = {
    partitions: [1, 2].map((partitionId) => ({ partitionId, nodeIds: [partitionId] })),
    ask: async (nodeId) =>
      nodeId === 1 ? { kind: 'answer', answer: [{ partitionId: 1, position: 7 }] } : new Promise(() => {}),
  };
  const { awaitStep } = gatewayOptionsOf({
    bus: { topology: () => ({ partitionsCount: 2 }) },
    state: restServerState({}, cluster),
    readModel: {
      onChange: () => () => {},
      reached: async () => true,
      ask: async (_name, { minPosition }) => ({ kind: 'step', minPosition }),
    },
  });
  const request = { processInstanceKey: '2251799813685249', requestTimeout: 0 };

  expect(await awaitStep(request, FULL_ACCESS, new AbortController().signal)).toMatchObject({
    minPosition: 7,
  });
});
