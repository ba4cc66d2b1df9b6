// A healthy week on the controlled clock lists no problem and raises no alert, on a server with three partitions.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualRuntime } from '@grevy/runtime';
import { pino } from 'pino';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { alertEnvironment } from '@grevy/test-support/server/alerted-processes';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { approvalProcess, Approvals, EVENTUALLY } from '@grevy/test-support/server/notified-people';
import { MailServer } from '@grevy/test-support/servers/mail-server';
import { loadConfiguration } from '../src/configuration/load-configuration.js';
import { BrokerProblems } from '../src/problems/broker-problems.js';
import { startServer } from '../src/start-server.js';

const MINUTE_MS = 60_000;
const host = '127.0.0.1';
const directory = mkdtempSync(join(tmpdir(), 'grevy-week-'));
const api = new Approvals(() => ({ restAddress: `${host}:${server.restAddress.port}` }));
/** A broker watches its exporters by the machine's time, which passes here only during the nights. */
const machine = new VirtualRuntime({ startMs: Date.now() });
let nowMs = Date.UTC(2200, 0, 6);
let mailServer: MailServer;
let server;

const order = (day: number) =>
  modelToXml(`process order versionTag=day${day}
    start: startEvent
    fork: parallelGateway
    pay: serviceTask type=pay
    declined: boundaryEvent attachedTo=pay error=declined
    ship: serviceTask type=ship
    lost: boundaryEvent attachedTo=ship error=lost
    join: parallelGateway
    f1: start -> fork
    f2: fork -> pay
    f3: fork -> join
    f4: pay -> ship
    f5: declined -> ship
    f6: ship -> join`);

beforeAll(async () => {
  const { list } = BrokerProblems.prototype;
  let onMachine;
  vi.spyOn(BrokerProblems.prototype, 'list').mockImplementation(function () {
    return list.call((onMachine ??= new BrokerProblems({ ...this.options, runtime: machine })));
  });
  mailServer = await MailServer.start();
  const { GREVY_NOTIFICATIONS_EVENTS: _none, ...withNotifications } = alertEnvironment(mailServer);
  const environment = {
    ...withNotifications,
    ZEEBE_BROKER_DATA_DIRECTORY: join(directory, 'data'),
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    ZEEBE_CLOCK_CONTROLLED: 'true',
  };
  const options = loadConfiguration({ environment }).server;
  server = await startServer({
    ...options,
    ...{ host, port: 0, managementHost: host, managementPort: 0, rest: { ...options.rest, host, port: 0 } },
    recordsFile: join(directory, 'records.jsonl'),
    logger: pino({ level: 'silent' }),
  });
});
afterAll(async () => {
  await server?.stop();
  await mailServer.stop();
  rmSync(directory, { recursive: true });
});

async function pass(minutes: number): Promise<void> {
  await api.pinClock((nowMs += minutes * MINUTE_MS));
  expect(await api.call('GET', '/grevy/problems')).toMatchObject({ items: [], unchecked: [] });
}

async function take(type: string, maxJobsToActivate: number) {
  const poll = { type, maxJobsToActivate, timeout: MINUTE_MS, requestTimeout: -1 };
  return (await api.call('POST', '/jobs/activation', poll)).jobs;
}

async function work(type: string, count: number, errorCode?: string): Promise<number> {
  const jobs = await take(type, count);
  const [action, body] = errorCode === undefined ? ['completion', {}] : ['error', { errorCode }];
  await Promise.all(jobs.map(({ jobKey }) => api.call('POST', `/jobs/${jobKey}/${action}`, body)));
  return jobs.length;
}

async function startOrders(count: number) {
  await Promise.all([take('pay', 1), take('ship', 1)]);
  const creation = { processDefinitionId: 'order' };
  return Promise.all(Array.from({ length: count }, () => api.call('POST', '/process-instances', creation)));
}

/** The last event of the day is a new user task. */
async function quietNight(day: number): Promise<void> {
  const { userTaskKey } = await api.start('expenses', `Trip ${day}`, { assignee: 'ana' });
  await expect.poll(() => mailServer.about(`Trip ${day}`), EVENTUALLY).toHaveLength(1);
  const exportersBehind = async () =>
    (await api.call('GET', '/grevy/cluster')).partitions.flatMap(({ exporters }) =>
      exporters.filter(({ lag }) => lag > 0),
    );
  await expect.poll(exportersBehind, EVENTUALLY).toEqual([]);
  machine.advance(600 * MINUTE_MS);
  await pass(23 * 60);
  await api.as('ana').call('POST', `/user-tasks/${userTaskKey}/completion`, {});
}

test('a healthy week raises no alert, and a deadlock after it raises one', { timeout: 300_000 }, async () => {
  const management = new ManagementCalls(`${host}:${server.managementAddress.port}`);
  await pass(0);
  await api.deploy(approvalProcess('expenses'));
  for (let day = 1; day <= 7; day++) {
    await api.deploy(order(day));
    // The bulk takes 40 minutes. All its payments are declined, and its second task is slower than the first.
    const isBulk = day === 3;
    let open = (await startOrders(isBulk ? 60 : 3)).length;
    // A worker is restarted with these jobs in its hands.
    const held = day % 3 === 1 ? await take('pay', 3) : [];
    await pass(2);
    for (const { jobKey } of held)
      await expect
        .poll(() => api.call('POST', '/jobs/search', { filter: { jobKey } }), EVENTUALLY)
        .toMatchObject({ items: [{ state: 'TIMED_OUT' }] });
    while (open > 0) {
      await work('pay', 6, isBulk ? 'declined' : undefined);
      open -= await work('ship', 3);
      await pass(2);
    }
    expect(await management.post('/actuator/backups', { backupId: day })).toMatchObject({ status: 202 });
    await expect
      .poll(() => management.get(`/actuator/backups/${day}`), EVENTUALLY)
      .toMatchObject({ body: { state: 'COMPLETED' } });
    await quietNight(day);
  }

  const [{ processInstanceKey }] = await startOrders(1);
  await expect.poll(() => work('pay', 1), EVENTUALLY).toBe(1);
  await expect.poll(() => work('ship', 1, 'lost'), EVENTUALLY).toBe(1);
  await expect.poll(() => mailServer.about('Deadlock'), EVENTUALLY).toHaveLength(1);
  expect(mailServer.about('Alert')).toEqual(['ops@example.com Alert: Deadlock – order – join']);
  expect((await api.call('GET', '/grevy/problems')).items).toMatchObject([
    { kind: 'deadlocks', count: 1, search: expect.stringContaining(processInstanceKey) },
  ]);
  await api.call('POST', `/process-instances/${processInstanceKey}/modification`, {
    activateInstructions: [{ elementId: 'ship' }],
  });
  await expect.poll(() => mailServer.about('Cleared: Deadlock'), EVENTUALLY).toHaveLength(1);
});
