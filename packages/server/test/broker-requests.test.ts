// What a broker answers to the gateways and brokers of its cluster, and what the caller makes of a failure.
import { ClusterError } from '@grevy/cluster/errors';
import { FULL_ACCESS, makeKey } from '@grevy/protocol';
import { QueryError, ReadModelError, ReadModelUnavailableError } from '@grevy/read-model';
import { describe, expect, it, vi } from 'vitest';
import { UNSUPPORTED_REQUEST } from '../src/cluster/broker-request.js';
import { callBroker } from '../src/cluster/call-broker.js';
import { clusterReadModel } from '../src/cluster/cluster-read-model.js';
import { handleRequests } from '../src/cluster/handle-requests.js';

/** The index of a broker is its node ID. Each has a replica of partition 1, and the responses travel as JSON. */
function clusterOf(...brokers) {
  const listeners = [];
  for (const broker of brokers) handleRequests({ answer: (listener) => listeners.push(listener) }, broker);
  return {
    partitions: [{ partitionId: 1, nodeIds: [...brokers.keys()] }],
    ask: vi.fn(async (nodeId, request) => JSON.parse(JSON.stringify(await listeners[nodeId](request)))),
  };
}

const named =
  (name: string) =>
  (...given) => [name, ...given];
const GAP = { partitionId: 2 };
const BROKER = {
  readModel: {
    copies: { offer: (id) => (id === 1 ? { position: 9 } : undefined), piece: named('piece') },
    missingHistory: () => [GAP],
  },
  backups: () => ({ all: () => ['backup'], carryOut: named('backup step') }),
  managed: { operateAll: named('exporting') },
  connectors: { list: named('connectors') },
  refusedRecords: { carryOut: named('refused records') },
  scaling: { respond: named('scaling') },
  sessionSecret: () => 'secret',
  partitions: named('partitions'),
  report: named('report'),
};
const OFFER = { kind: 'read-model', partitionId: 1, isFromReplica: true };
const BACKUPS = { kind: 'backups', method: 'all' };

it.each([
  [OFFER, {}, [{ position: 9 }]],
  [{ ...OFFER, partitionId: 2 }, {}, []],
  [OFFER, { readModel: {} }, []],
  [OFFER, { readModel: undefined }, []],
  [{ kind: 'history', from: 5 }, {}, ['piece', { kind: 'history', from: 5 }]],
  [{ kind: 'missing-history', acceptsLoss: false }, {}, [GAP]],
  [{ kind: 'session-secret' }, {}, 'secret'],
  [{ kind: 'partitions' }, {}, ['partitions', false]],
  [{ kind: 'partitions', isFresh: true }, {}, ['partitions', true]],
  [{ kind: 'report' }, {}, ['report']],
  [{ kind: 'connector-reports' }, {}, ['connectors']],
  [BACKUPS, {}, { result: ['backup'] }],
  [BACKUPS, { isCopy: true }, { status: 400, message: expect.stringContaining('This is a restored copy') }],
  [{ kind: 'backup-step', step: 'hold', backupId: 7 }, {}, ['backup step', 'hold', 7]],
  [{ kind: 'exporting', operation: 'pause' }, {}, ['exporting', 'pause']],
  [{ kind: 'refused-records', step: 'list' }, {}, ['refused records', 'list']],
  [{ kind: 'scaling', request: 'status' }, {}, ['scaling', 'status']],
])('answers %j, given %j', async (request, changes, answer) => {
  expect(await callBroker(clusterOf({ ...BROKER, ...changes }), 0, request)).toEqual(answer);
});

const KEY = makeKey(1, 5);

it.each([
  [{ kind: 'release-copy' }, (act) => ({ releaseCopy: act }), []],
  [{ kind: 'connector-report', report: 'up' }, (put) => ({ connectors: { put } }), ['up']],
  [
    { kind: 'missing-history', acceptsLoss: true },
    (acceptLoss) => ({ readModel: { ...BROKER.readModel, acceptLoss } }),
    [[2]],
  ],
  [
    { kind: 'ban', processInstanceKey: KEY },
    (operate) => ({ managed: { partitions: [{ partitionId: 1, status: {}, operate }] } }),
    [{ kind: 'ban-instance', processInstanceKey: KEY }],
  ],
])('confirms a change only if it has succeeded (%#)', async (request, brokerWith, given) => {
  const act = vi.fn().mockRejectedValueOnce(new Error('has no space'));
  const cluster = clusterOf(brokerWith(act));
  await expect(callBroker(cluster, 0, request)).rejects.toThrow('Broker 0 has no space');
  await callBroker(cluster, 0, request);
  expect(act.mock.calls).toEqual([given, given]);
});

const failing = (error: Error) => ({ readModel: { ownReadModel: () => Promise.reject(error) } });
const QUERY = { kind: 'read-model', partitionId: 1 };

it.each([
  [QUERY, {}, ReadModelUnavailableError, 'Broker 0 keeps no read model (setting grevy.readModel.enabled)'],
  [{ kind: 'history' }, { readModel: {} }, ReadModelUnavailableError, 'Broker 0 keeps no history'],
  [{ kind: 'history' }, {}, ReadModelUnavailableError, 'Broker 0 keeps no history'],
  [{ kind: 'backup-step' }, { backups() {} }, ReadModelUnavailableError, 'Broker 0 has no backup store'],
  [{ kind: 'of a later release' }, {}, ReadModelError, `Broker 0 ${UNSUPPORTED_REQUEST}`],
  [
    { kind: 'documents', request: { folder: '..' } },
    {},
    ReadModelError,
    'Broker 0 was asked for an object that no document store has',
  ],
  [
    QUERY,
    failing(new ReadModelUnavailableError('It is being repaired.')),
    ReadModelUnavailableError,
    'Broker 0 cannot answer. It is being repaired.',
  ],
  [QUERY, failing(new QueryError('Unknown field')), QueryError, 'Unknown field'],
])('rejects %j by name (%#)', async (request, broker, kind, message) => {
  const error = await callBroker(clusterOf(broker), 0, request).catch((thrown) => thrown);
  expect([error.constructor, error.message]).toEqual([kind, message]);
});

it('sends nothing for a caller who has gone', async () => {
  const cluster = clusterOf(BROKER);
  await expect(callBroker(cluster, 0, { kind: 'report' }, AbortSignal.abort())).rejects.toMatchObject({
    status: 'CANCELLED',
  });
  expect(cluster.ask).not.toHaveBeenCalled();
});

describe('a query of a partition', () => {
  const FINDING = { readModel: { ownReadModel: async () => ({ find: async () => ({ type: 'pay' }) }) } };
  const OLDER = failing(new Error('knows no such query'));
  const BUSY = failing(new ReadModelUnavailableError('It is busy.'));
  const find = (cluster) => clusterReadModel(cluster).find('jobs', String(KEY), FULL_ACCESS);

  it('goes on to the next replica after one that is down, busy or older', async () => {
    const cluster = clusterOf(FINDING, BUSY, OLDER, FINDING, FINDING);
    cluster.ask.mockRejectedValueOnce(new ClusterError('UNAVAILABLE', 'No responders'));
    expect(await find(cluster)).toEqual({ type: 'pay' });
    expect(cluster.ask.mock.calls.map(([nodeId]) => nodeId)).toEqual([0, 1, 2, 3]);
  });

  it.each([
    [[BUSY, OLDER, OLDER], 'Broker 1 knows no such query'],
    [[BUSY, BUSY], 'The history of partition 1 cannot be read: Broker 1 cannot answer. It is busy.'],
    [[failing(new QueryError('Unknown field')), FINDING], 'Unknown field'],
  ])('fails with the most telling error (%#)', async (brokers, message) => {
    await expect(find(clusterOf(...brokers))).rejects.toMatchObject({ message });
  });

  it.each([true, false])('says whether the read model has reached a position: %s', async (isReached) => {
    const cluster = clusterOf({
      readModel: { ownReadModel: async () => ({ reached: async () => isReached }) },
    });
    expect(await clusterReadModel(cluster).reached(1, 9, 0)).toBe(isReached);
  });

  it('is unavailable until a broker is known', async () => {
    await expect(async () => find({})).rejects.toThrow('No broker of the cluster is reachable.');
  });

  it.each([
    [true, [1]],
    [false, [1, 2]],
  ])('with a single broker (%s) searches the read models of %j', async (isOneBroker, partitionIds) => {
    const ownReadModel = vi.fn(async () => ({ search: () => Promise.reject(new QueryError('Seen')) }));
    const partitions = [1, 2].map((partitionId) => ({ partitionId, nodeIds: [0] }));
    const cluster = { ...clusterOf({ readModel: { ownReadModel } }), partitions, isOneBroker };
    const query = {
      filter: { kind: 'all', filters: [] },
      sort: [],
      page: { kind: 'offset', from: 0, limit: 1 },
    };
    await expect(clusterReadModel(cluster).search('jobs', query, FULL_ACCESS)).rejects.toThrow('Seen');
    expect(ownReadModel.mock.calls.flat()).toEqual(partitionIds);
  });
});
