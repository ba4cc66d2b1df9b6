// What `/actuator/cluster` responds, and who may change the cluster through it (spec 35 §2).
import { refusal } from '@grevy/scaling';
import { expect, it } from 'vitest';
import { clusterChanges } from '../src/endpoints/cluster.js';

const CHANGES = [{ id: 1 }, { id: 2 }];
const SCALING = {
  status: async () => ({ version: 3 }),
  changes: async () => ({ changes: CHANGES }),
  change: async ({ brokers }, isDryRun) => ({ added: brokers.add, isDryRun }),
  cancel: async (cancelled) => ({ cancelled }),
};
const DOWN = { changes: async () => refusal('unavailable', 'No broker') };
const saying = (text: string) => ({ message: expect.stringContaining(text) });

async function call(line: string, { scaling = SCALING, enabled, isLocal = false }) {
  const [method, target] = line.split(' ');
  const { pathname, searchParams: query } = new URL(target, 'http://localhost');
  const endpoint = clusterChanges(
    () => scaling ?? undefined,
    (id) => id === enabled,
  );
  const { status, body } = await endpoint.answer({
    method,
    below: pathname.split('/').filter(Boolean),
    query,
    isLocal,
  });
  return [status, JSON.parse(body)];
}

it.each([
  ['GET /', {}, 200, { version: 3 }],
  ['GET /', { scaling: null }, 503, saying('has not started')],
  ['GET /changes', {}, 200, { changes: CHANGES }],
  ['GET /changes', { scaling: DOWN }, 503, { message: 'No broker' }],
  ['GET /changes/2', {}, 200, { id: 2 }],
  ['GET /changes/2', { scaling: DOWN }, 503, { message: 'No broker' }],
  ['GET /changes/3', {}, 404, saying('The change 3 is not known')],
  ['GET /changes/last', {}, 400, saying('a whole number')],
  ['GET /other', {}, 404, saying('There is no GET /actuator/cluster/other')],
  ['POST /brokers/3?dryRun', {}, 202, { added: [3], isDryRun: true }],
  ['POST /brokers/3', { enabled: 'cluster-changes' }, 202, { added: [3], isDryRun: false }],
  ['POST /brokers/3', { enabled: 'local-cluster-changes' }, 403, saying('CLUSTER_ENABLED=true')],
  ['DELETE /changes/2', { enabled: 'local-cluster-changes', isLocal: true }, 200, { cancelled: 2 }],
  ['DELETE /changes/2', { isLocal: true }, 403, saying('CLUSTER_ENABLED=true')],
])('%s with %j has the status %i', async (line, given, status, body) => {
  expect(await call(line, given)).toEqual([status, body]);
});
