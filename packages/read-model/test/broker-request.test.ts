// Brokers of different versions answer each other's queries during a rolling upgrade, and tenants stay apart.
import { type Access, FULL_ACCESS, listedTenants } from '@grevy/protocol';
import { expect, it } from 'vitest';
import type { ReadModel } from '../src/read-model.js';
import { resultOfBrokerResponse, toBrokerRequest } from '../src/requests/broker-request.js';
import { executeRequest } from '../src/requests/execute-request.js';

const QUERY = {
  filter: { kind: 'all', filters: [] },
  sort: [],
  page: { kind: 'offset', from: 0, limit: 1 },
} as const;

/** Each request, and the JSON that released brokers send and expect for it. */
const requests = (access: Access, tenants: object) =>
  [
    [
      { kind: 'search', entity: 'jobs', query: QUERY, access },
      { kind: 'search', entity: 'jobs', query: { ...QUERY, ...tenants } },
    ],
    [
      { kind: 'find', entity: 'jobs', key: '7', access },
      { kind: 'find', entity: 'jobs', key: '7', ...tenants },
    ],
    [
      { kind: 'ask', name: 'look-up', query: { key: '7' }, access },
      { kind: 'ask', name: 'look-up', question: { key: '7', ...tenants } },
    ],
  ] as const;

const returnAccess = (_subject: string, _query: unknown, access: Access) => Promise.resolve(access);
const readModel = { search: returnAccess, find: returnAccess, ask: returnAccess } as unknown as ReadModel;

it.each([
  ['all tenants', FULL_ACCESS.tenants, {}],
  ['two tenants', listedTenants(['a', 'b']), { tenantIds: ['a', 'b'] }],
  ['no tenant', listedTenants([]), { tenantIds: [] }],
])('a query with access to %s is sent and received in the released form', async (_, tenants, released) => {
  for (const [request, json] of requests({ ...FULL_ACCESS, tenants }, released)) {
    expect(JSON.parse(JSON.stringify(toBrokerRequest(request)))).toStrictEqual(json);
    expect(await executeRequest(readModel, json)).toMatchObject({ tenants });
  }
});

const NARROWED = {
  kind: 'narrowed',
  request: { kind: 'find', entity: 'jobs', key: '7', access: FULL_ACCESS },
} as const;

it('makes no row of one that a broker has not found', () => {
  expect(resultOfBrokerResponse(NARROWED.request, undefined)).toBeUndefined();
  expect(resultOfBrokerResponse(NARROWED, {})).toBeUndefined();
});

it('tells the broker whose turn a query takes', async () => {
  const sender = { kind: 'user', name: 'ada' } as const;
  for (const [request] of requests({ ...FULL_ACCESS, sender }, {}))
    expect(await executeRequest(readModel, toBrokerRequest(request))).toMatchObject({ sender });
});
