// An export from one server and its import into another: what searches show, what the hold rejects, and who may do it (spec 37 §4).
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WAITING_ORDER, WAITING_PAYMENT } from '@grevy/test-support/models/waiting-orders';
import {
  applyState,
  exportState,
  importCall,
  type ExportedState,
} from '@grevy/test-support/rest/import-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { signedIn, startSecuredApi } from './access/secured-api.js';

const WAIT = { timeout: 20_000 };
const START = '2024-05-01T12:00:00.000Z';

let source: EmbeddedApi;
let target: EmbeddedApi;
let state: ExportedState;
let orderKey: string;

const post = (server, path: string, body: object = {}) => send(server, 'POST', path, { body });
const search = async (server, resource: string, filter = {}) =>
  (await post(server, `/${resource}/search`, { filter })).body.items;

/** Everything that searches say about running instances, in an order that does not depend on the server. */
async function shownBy(server) {
  const open = { 'element-instances': { state: 'ACTIVE' } };
  const resources = [
    'process-definitions',
    'process-instances',
    'element-instances',
    'variables',
    'jobs',
    'user-tasks',
    'incidents',
    'message-subscriptions',
  ];
  const lists = await Promise.all(resources.map((resource) => search(server, resource, open[resource])));
  const reasons = await send(server, 'GET', `/grevy/process-instances/${orderKey}/waiting-reasons`);
  return { lists, reasons: reasons.body.items };
}

beforeAll(async () => {
  [source, target] = await Promise.all([startEmbeddedApi({ isClockAdjustable: true }), startEmbeddedApi()]);
  await send(source, 'PUT', '/clock', { body: { timestamp: Date.parse(START) } });
  await deployed(source, WAITING_ORDER, 'order.bpmn');
  await deployed(source, WAITING_PAYMENT, 'payment.bpmn');
  for (const id of ['a', 'b'])
    ({ processInstanceKey: orderKey } = (
      await post(source, '/process-instances', { processDefinitionId: 'order', variables: { id } })
    ).body);
  await post(source, '/messages/publication', { name: 'paid', correlationKey: 'later', timeToLive: 1e12 });
  state = await exportState(source);
});
afterAll(() => Promise.all([source.stop(), target.stop()]));

describe('an import', WAIT, () => {
  it('is not taken by a server that is in use, and the state is not read without a hold', async () => {
    expect(
      await post(source, '/grevy/import/begin', { bundleId: 'b', highestKeys: state.highestKeys }),
    ).toMatchObject({ status: 409 });
    expect(await post(target, '/grevy/import/state', { section: 'INSTANCES' })).toMatchObject({
      status: 409,
    });
    const ofThree = await post(target, '/grevy/import/begin', {
      bundleId: 'b',
      highestKeys: ['6755399441055745'],
    });
    expect(ofThree).toMatchObject({ status: 409, body: { detail: expect.stringContaining('3 partitions') } });
  });

  it('names the field of a damaged entry', async () => {
    const hierarchies = [
      { rootKey: orderKey, entries: [{ type: 'JOB', key: orderKey, value: { retries: 'many' } }] },
    ];
    expect(
      (await post(target, '/grevy/import/instances', { bundleId: 'bundle', hierarchies })).body.detail,
    ).toBe('Expected value.retries to be an integer of 32 bits at [hierarchies[0].entries[0]].');
  });

  it('leaves nothing in the searches when it is aborted', async () => {
    await applyState(target, state, 'first attempt');
    await expect.poll(async () => (await search(target, 'process-instances')).length, WAIT).toBe(4);
    await importCall(target, 'abort');
    await expect.poll(async () => (await shownBy(target)).lists.flat(), WAIT).toEqual([]);
  });

  it('shows the instances as the source does, also if they come in parts, and counts none as new', async () => {
    const hierarchies = state.hierarchies.flatMap((each) =>
      [each.entries.slice(7), each.entries.slice(0, 7)].map((entries) => ({ ...each, entries })),
    );
    expect(await applyState(target, { ...state, hierarchies })).toEqual([
      'IMPORTED',
      'IMPORTED',
      'STORED',
      'IMPORTED',
      'STORED',
      'IMPORTED',
      'IMPORTED',
    ]);
    expect(new Set(await applyState(target, { ...state, hierarchies }))).toEqual(new Set(['UNCHANGED']));

    await expect.poll(async () => (await search(source, 'message-subscriptions')).length, WAIT).toBe(2);
    const expected = await shownBy(source);
    expect(expected.lists.map(({ length }) => length)).toEqual([2, 4, 10, 4, 2, 2, 2, 2]);
    expect(expected.lists[1][0].startDate).toBe(START);
    await expect.poll(() => shownBy(target), WAIT).toEqual(expected);
    const usage = await send(
      target,
      'GET',
      '/system/usage-metrics?startTime=2000-01-01T00:00:00Z&endTime=2100-01-01T00:00:00Z',
    );
    expect(usage.body.processInstances).toBe(0);
  });

  it('tells of the hold, and lets clients retry', async () => {
    for (const [path, body] of [
      ['/process-instances', { processDefinitionId: 'order' }],
      ['/jobs/activation', { type: 'pack', timeout: 1_000, maxJobsToActivate: 1 }],
    ] as const)
      expect(await post(target, path, body)).toMatchObject({
        status: 503,
        body: { detail: expect.stringContaining('on hold for an import') },
      });
    expect(await post(target, '/cluster-variables/global', { name: 'region', value: 'eu' })).toMatchObject({
      status: 200,
    });
    expect((await send(target, 'GET', '/grevy/import/hold')).body.hold).toBe('IMPORT');
    await expect
      .poll(
        async () =>
          (await send(target, 'GET', `/grevy/process-instances/${orderKey}/waiting-reasons`)).body.hold,
        WAIT,
      )
      .toBe('IMPORT');
    await expect
      .poll(async () => (await send(source, 'GET', '/grevy/health')).body.partitions, WAIT)
      .toMatchObject([{ hold: 'EXPORT' }, { hold: 'EXPORT' }]);
  });

  it('goes on under the old keys after the release', async () => {
    const { partitions } = await importCall(target, 'release', { bundleId: 'bundle' });
    expect(partitions).toMatchObject(Array(2).fill({ hold: 'NONE', bundleId: 'bundle', hierarchies: 1 }));
    const ofOrder = { processInstanceKey: orderKey };
    const [[job], [task], [incident]] = await Promise.all(
      ['jobs', 'user-tasks', 'incidents'].map((resource) => search(source, resource, ofOrder)),
    );
    // The timers are overdue.
    await expect.poll(async () => (await search(target, 'jobs', { type: 'remind' })).length, WAIT).toBe(2);

    await post(target, `/jobs/${job.jobKey}/completion`, { variables: { carrier: 'remind' } });
    await post(target, `/user-tasks/${task.userTaskKey}/completion`);
    await post(target, `/incidents/${incident.incidentKey}/resolution`);
    await post(target, '/messages/publication', { name: 'paid', correlationKey: 'b' });
    const { jobs } = (
      await post(target, '/jobs/activation', { type: 'remind', timeout: 60_000, maxJobsToActivate: 9 })
    ).body;
    for (const { jobKey } of jobs) await post(target, `/jobs/${jobKey}/completion`);
    await expect
      .poll(() => search(target, 'process-instances', ofOrder), WAIT)
      .toMatchObject([{ state: 'COMPLETED', startDate: START }]);
  });

  it('is in the audit logs of both servers', async () => {
    const entriesOf = async (server, kind: string) =>
      (await search(server, 'audit-logs', { result: 'SUCCESS' })).flatMap(
        ({ entityDescription, operationType }) =>
          entityDescription?.startsWith(kind) ? [operationType] : [],
      );
    await importCall(source, 'hold/lift');
    await expect
      .poll(async () => new Set(await entriesOf(source, 'Export')), WAIT)
      .toEqual(new Set(['SUSPEND', 'EVALUATE', 'RESUME']));
    expect(new Set(await entriesOf(target, 'Import'))).toEqual(new Set(['CREATE', 'CANCEL', 'COMPLETE']));
    expect(await post(source, '/process-instances', { processDefinitionId: 'order' })).toMatchObject({
      status: 200,
    });
  });
});

it('needs an administrator of every tenant', WAIT, async ({ onTestFinished }) => {
  const secured = await startSecuredApi();
  onTestFinished(secured.stop);
  const as = (role: string, ...tenants: string[]) => signedIn({ sub: 'somebody', role, tenants });
  const statusOf = async (step: string, headers, body?: object) =>
    (await send(secured.plain, 'POST', `/grevy/import/${step}`, { headers, body })).status;
  const ADMIN = as('admin', '<default>', 'blue');
  const OTHERS = [as('operator', '<default>', 'blue'), as('admin', 'blue'), as('admin', '<default>')];

  await importCall(secured.plain, 'begin', { bundleId: 'b', highestKeys: state.highestKeys }, ADMIN);
  const entries = state.resources.map((entry) => ({ ...entry, value: { ...entry.value, tenantId: 'blue' } }));
  for (const headers of OTHERS)
    expect(await statusOf('resources', headers, { bundleId: 'b', entries })).toBe(403);
  expect(await statusOf('resources', ADMIN, { bundleId: 'b', entries })).toBe(200);
  for (const headers of OTHERS) {
    const statuses = [
      await statusOf('state', headers, { section: 'RESOURCES' }),
      await statusOf('abort', headers),
      await statusOf('release', headers),
    ];
    expect(statuses).toEqual([403, 403, 403]);
  }
  expect([
    await statusOf('state', ADMIN, { section: 'RESOURCES' }),
    await statusOf('release', ADMIN),
  ]).toEqual([200, 200]);
  for (const headers of OTHERS) expect(await statusOf('hold', headers)).toBe(403);

  const history = { entries: [{ type: 'PROCESS', value: entries[0].value }] };
  for (const headers of OTHERS) expect(await statusOf('history', headers, history)).toBe(403);
  expect(await statusOf('history', ADMIN, history)).toBe(204);
});
