/// <reference lib="dom" />
// Problems without an incident, on three partitions: each is on the home page beside 100 causes of incidents, is one alert, and clears.
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CHROMIUM, MonitorBrowser, NARROW, WIDE, widerThanScreen } from '@grevy/test-support/browser/browser';
import { alertEnvironment, oneStepProcess, STEPS } from '@grevy/test-support/server/alerted-processes';
import { Approvals, EVENTUALLY } from '@grevy/test-support/server/notified-people';
import { MailServer } from '@grevy/test-support/servers/mail-server';
import { loadConfiguration } from '../../packages/server/src/configuration/load-configuration.js';
import { startServer } from '../../packages/server/src/start-server.js';

/** A folder for a screenshot of each step. */
const SCREENSHOTS = process.env['GREVY_SCREENSHOTS'];
const PATIENTLY = { ...EVENTUALLY, interval: 300 };
const REVIEW = `<userTask id="step" name="Review"><extensionElements><zeebe:userTask />
  <zeebe:assignmentDefinition candidateGroups="sale_s" /></extensionElements></userTask>`;
const host = '127.0.0.1';

describe.skipIf(CHROMIUM === undefined)('the home page and the alerts', () => {
  let [freeBytes, exportStatus, nowMs] = [1e12, 200, Date.now()];
  let mailServer: MailServer, browser: MonitorBrowser, dataDirectory: string, server, page;
  const target = createServer((request, response) =>
    request.resume().on('end', () => response.writeHead(exportStatus).end()),
  );
  const api = new Approvals(() => ({ restAddress: `${host}:${server.restAddress.port}` }));

  const start = (processDefinitionId: string, count: number, type = processDefinitionId) =>
    Promise.all(
      Array.from({ length: count }, () =>
        api.call('POST', '/process-instances', { processDefinitionId, variables: { type } }),
      ),
    );
  const take = async (type: string, maxJobsToActivate: number, timeout = 1e9) =>
    (await api.call('POST', '/jobs/activation', { type, worker: 'pod-7', timeout, maxJobsToActivate })).jobs;
  const complete = (jobs) =>
    Promise.all(jobs.map(({ jobKey }) => api.call('POST', `/jobs/${jobKey}/completion`, {})));
  const advance = (ms: number) => api.pinClock((nowMs += ms));
  const reportConnector = (problem: string) => {
    const listener = {
      type: 'kafka',
      tenantId: '<default>',
      processDefinitionId: 'ship',
      events: [],
      problem,
    };
    const listeners = [{ ...listener, elements: [{ elementId: 'start', version: 1 }] }];
    return api.call('POST', '/grevy/connectors/reports', { runtimeId: 'a', host, listeners });
  };
  const home = () => expect.poll(() => page.locator('.needs').innerText(), PATIENTLY);
  const mails = (state: string) =>
    expect.poll(
      () =>
        mailServer
          .about('')
          .flatMap((line) => line.split(`${state}: `).slice(1))
          .sort(),
      PATIENTLY,
    );
  const screenshot = async (name: string) =>
    SCREENSHOTS && page.screenshot({ path: join(SCREENSHOTS, `${name}.png`) });

  beforeAll(async () => {
    mailServer = await MailServer.start();
    dataDirectory = await mkdtemp(join(tmpdir(), 'grevy-problems-'));
    await once(target.listen(0, host), 'listening');
    const environment = {
      ...alertEnvironment(mailServer),
      GREVY_NOTIFICATIONS_EMAIL_ALERTS:
        'failing-jobs,growing-backlogs,unreachable-tasks,inbound-connectors,server',
      GREVY_NOTIFICATIONS_ALERTS_CHECKINTERVAL: '1s',
      GREVY_NOTIFICATIONS_ALERTS_UNSERVEDAFTER: '3m',
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      ZEEBE_BROKER_DATA_DIRECTORY: dataDirectory,
      ZEEBE_BROKER_EXPORTERS_AUDIT_CLASSNAME: 'io.grevy.exporter.WebhookExporter',
      ZEEBE_BROKER_EXPORTERS_AUDIT_ARGS_URL: `http://${host}:${target.address().port}`,
      ZEEBE_CLOCK_CONTROLLED: 'true',
    };
    const options = loadConfiguration({ environment }).server;
    const pagesDirectory = join(import.meta.dirname, '../../packages/grevy/dist/monitor');
    server = await startServer({
      ...options,
      host,
      port: 0,
      managementHost: host,
      managementPort: 0,
      rest: { ...options.rest, host, port: 0, pagesDirectory },
      broker: { ...options.broker, freeBytes: async () => freeBytes },
      logger: pino({ level: 'silent' }),
    });
    for (const id of ['account', 'ship', 'print', 'charge']) await api.deploy(oneStepProcess(id, STEPS.job));
    await api.deploy(oneStepProcess('review', REVIEW));
    browser = await MonitorBrowser.start(`${host}:${server.restAddress.port}`);
    page = await browser.open('');
    await page.getByLabel('Username').fill('cleo');
    await page.getByLabel('Password').fill('cleo');
    await page.keyboard.press('Enter');
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    await mailServer.stop();
    target.close();
    await rm(dataDirectory, { recursive: true });
  });

  test('name a full disk, also on an unused server', async () => {
    freeBytes = 0;
    await home().toMatch(/^1 server problem.*The disk of broker 0 is full/s);
    await mails('Alert').toEqual(['Server – Disk full']);
    await screenshot('disk');
    freeBytes = 1e12;
    await mails('Cleared').toEqual(['Server – Disk full']);
  });

  test('name workers, people, connectors and exporters', async () => {
    // The webhook posts only new incidents, so its target has to be down before the first of them.
    exportStatus = 503;
    await advance(0);
    await start('account', 100);
    for (const [index, { jobKey }] of (await take('account', 100)).entries()) {
      const name = String(index).replaceAll(/\d/g, (digit) => 'klmnoprstu'[digit]);
      await api.call('POST', `/jobs/${jobKey}/failure`, {
        retries: 0,
        errorMessage: `No account for ${name}`,
      });
    }
    await Promise.all([start('ship', 150), start('print', 30), start('review', 3)]);
    await take('ship', 2);
    await take('print', 1);
    for (let round = 0; round < 4; round++) {
      await Promise.all([start('print', 6), start('charge', 6), take('print', 1).then(complete)]);
      await take('charge', 6, 60_000);
      await advance(100_000);
      for (let left = 6; left > 0;) left -= (await complete(await take('charge', 6, 60_000))).length;
    }
    await advance(1);
    await start('review', 3);
    await reportConnector('SASL authentication failed.');
    const alerts = [
      'Connector misses events – ship – start',
      'Failing jobs – charge – charge',
      'Growing backlog – print – print',
      'Growing backlog – ship – ship',
      'Server – Disk full',
      'Server – Exporter stuck',
      'Tasks that nobody sees – review – Review',
    ];
    await mails('Alert').toEqual(alerts);
    await reportConnector('SASL authentication failed.');
    await home().toMatch(
      /‘audit’ is blocked.*SASL.*timing out.*‘pod-7’ holds jobs.*too few jobs.*Did you mean ‘sales’/s,
    );
    expect(await page.getByText('No account for').count()).toBeLessThan(5);
    for (const viewport of [NARROW, WIDE]) {
      await page.setViewportSize(viewport);
      expect(await widerThanScreen(page)).toEqual([]);
      await screenshot(`all-${viewport.width}`);
    }

    await page.getByRole('link', { name: 'Reassign…' }).click();
    await expect.poll(() => page.getByRole('link', { name: 'Review' }).count(), PATIENTLY).toBe(6);
    await screenshot('reassign');
    await page.goBack();
    for (const { userTaskKey } of (await api.call('POST', '/user-tasks/search', {})).items)
      await api.call('POST', `/grevy/user-tasks/${userTaskKey}/group-assignment`, { groupId: 'sales' });
    exportStatus = 200;
    await start('charge', 6);
    for (const type of ['ship', 'print', 'charge']) await complete(await take(type, 200));
    await api.call('POST', '/grevy/connectors/reports', { runtimeId: 'a', host, listeners: [] });
    await mails('Cleared').toEqual(alerts);
    await mails('Alert').toEqual(alerts);
    await home().toMatch(/^100 incidents\n/);
  });

  test('search no more instances for more problems', async () => {
    for (let index = 0; index < 30; index++) await start('ship', 2, `type-${index}`);
    await home().toContain('60 jobs without a worker');
    const searchedTypes = new Set();
    await page.reload();
    page.on('request', (request) => {
      for (const [type] of request.postData()?.matchAll(/type-\d+/g) ?? []) searchedTypes.add(type);
    });
    await page.locator('#unserved-jobs + ul + p').getByText('Show more').click();
    await expect.poll(() => page.getByText('No worker has polled yet').count(), PATIENTLY).toBe(30);
    await start('ship', 1, 'last');
    await home().toContain('61 jobs without a worker');
    expect(searchedTypes.size).toBeLessThanOrEqual(3);
  });
});
