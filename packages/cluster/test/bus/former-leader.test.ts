// What becomes of a request that a leader has not answered when a gateway hears of its successor.
import { DEFAULT_TENANT_ID, makeKey, VALUE_TYPES } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { clusteredGateway } from '../../src/clustered-gateway.js';
import { HEARTBEAT_MS, LAST_ANSWERS_MS, TRANSFER_ANSWERS_MS } from '../../src/limits.js';
import { encodeHeartbeat } from '../../src/roles/node-heartbeat.js';

/** @returns a function that lets time pass while broker 0 says `last`, and returns the outcomes of the request so far */
function requestBeforeNewLeader(last) {
  const listeners = new Map();
  const channel = {
    publish: () => undefined,
    subscribe: (subject, listener) => (listeners.set(subject, listener), () => undefined),
  };
  const runtime = new VirtualRuntime();
  const { bus } = clusteredGateway({ member: 'gateway', channel, runtime, logger: console });
  const hear = (nodeId, partition) => {
    const heartbeat = {
      ...{ nodeId, member: `broker${nodeId}`, version: '8.9.0', host: 'localhost', port: 1 },
      shape: { clusterSize: 2, partitionsCount: 1, replicationFactor: 2 },
      partitions: [{ partitionId: 1, entry: 7, ...partition }],
    };
    listeners.get('beat')({ bytes: encodeHeartbeat(heartbeat) });
  };
  hear(0, { role: 'leader', epoch: 1 });
  const outcomes = [];
  const value = VALUE_TYPES.JOB.value.create({});
  const request = { partitionId: 1, valueType: 'JOB', intent: 'COMPLETE', key: makeKey(1, 1), value };
  bus.submit({ ...request, authorizedTenants: [DEFAULT_TENANT_ID] }, ({ code }) => outcomes.push(code));
  return (durationMs) => {
    for (let passedMs = 0; passedMs < durationMs; passedMs += HEARTBEAT_MS) {
      hear(0, { epoch: 1, ...last });
      hear(1, { role: 'leader', epoch: 2 });
      runtime.advance(HEARTBEAT_MS);
    }
    return outcomes;
  };
}

test('its outcome is soon unknown if the leader was deposed', () => {
  const after = requestBeforeNewLeader({ role: 'leader' });

  expect(after(2 * LAST_ANSWERS_MS)).toEqual(['OUTCOME_UNKNOWN']);
});

test('it waits for a leader that has stepped down in good order, but not for ever', () => {
  const after = requestBeforeNewLeader({ role: 'resigned', finalEntry: 7 });

  expect(after(TRANSFER_ANSWERS_MS)).toEqual([]);
  expect(after(2 * LAST_ANSWERS_MS)).toEqual(['OUTCOME_UNKNOWN']);
});
