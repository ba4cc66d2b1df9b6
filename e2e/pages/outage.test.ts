/// <reference lib="dom" />
// An outage of a worker's target as an operator meets it, on three partitions: the home page, one alert, one click, the all-clear.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { CHROMIUM, MonitorBrowser, NARROW, WIDE, widerThanScreen } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { alertEnvironment } from '@grevy/test-support/server/alerted-processes';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { Approvals, EVENTUALLY } from '@grevy/test-support/server/notified-people';
import { startServer } from '@grevy/test-support/server/running-server';
import { MailServer } from '@grevy/test-support/servers/mail-server';

const ERROR = 'Request failed with status code 503';
const ORDERS = 90;
/** A folder for a screenshot of each step. */
const SCREENSHOTS = process.env['GREVY_SCREENSHOTS'];

test.skipIf(CHROMIUM === undefined)('an outage is named, and one click ends its backlog', async () => {
  const mailServer = await MailServer.start();
  onTestFinished(() => mailServer.stop());
  const server = await startServer(['--ephemeral'], {
    ...alertEnvironment(mailServer),
    GREVY_NOTIFICATIONS_ALERTS_CHECKINTERVAL: '1s',
    GREVY_NOTIFICATIONS_ALERTS_UNSERVEDAFTER: '3m',
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
  });
  onTestFinished(() => server.stop());
  const browser = await MonitorBrowser.start(server.restAddress);
  onTestFinished(() => browser.close());
  const api = new Approvals(() => server);
  const order = async (count: number) => {
    for (let left = count; left > 0; left--)
      await api.call('POST', '/process-instances', { processDefinitionId: 'order' });
  };
  const work = async (count: number, outcome: string, body = {}) => {
    for (let left = count; left > 0;) {
      const { jobs } = await api.call('POST', '/jobs/activation', {
        type: 'charge',
        timeout: 600_000,
        maxJobsToActivate: left,
      });
      await Promise.all(jobs.map(({ jobKey }) => api.call('POST', `/jobs/${jobKey}/${outcome}`, body)));
      left -= jobs.length;
    }
  };
  for (const name of ['Charge', 'Charge card']) {
    await api.deploy(
      modelToXml(
        `process order\n  start: startEvent\n  pay: serviceTask type=charge name="${name}"\n  f: start -> pay`,
      ),
    );
    await order(ORDERS / 2);
  }

  const pages = [await browser.open('', WIDE), await browser.open('', NARROW)];
  for (const page of pages) {
    await page.getByLabel('Username').fill('cleo');
    await page.getByLabel('Password').fill('cleo');
    await page.keyboard.press('Enter');
  }
  const expectHome = async (step: string, text: RegExp) => {
    for (const page of pages) {
      await expect
        .poll(() => page.locator('.needs').innerText(), { ...EVENTUALLY, interval: 500 })
        .toMatch(text);
      expect(await widerThanScreen(page)).toEqual([]);
      if (SCREENSHOTS)
        await page.screenshot({ path: join(SCREENSHOTS, `${step}-${page.viewportSize()?.width}.png`) });
    }
  };
  const metric = () =>
    new ManagementCalls(server.managementAddress).metric('grevy_problems', { kind: 'failing-jobs' });
  const mails = ['Alert', 'Cleared'].map(
    (state) => `ops@example.com ${state}: Failing jobs – order – charge`,
  );
  await expectHome('no-worker', /^90 jobs without a worker/);

  await work(ORDERS, 'failure', { retries: 2, retryBackOff: 3_600_000, errorMessage: ERROR });
  const outage = new RegExp(`^90 failing jobs.*Job type charge\\s+${ERROR}`, 's');
  await expectHome('outage', outage);
  await expect.poll(() => mailServer.about(''), EVENTUALLY).toEqual([mails[0]]);
  expect(mailServer.mails[0].body).toContain(`Error: ${ERROR}`);

  await order(9);
  await work(9, 'completion');
  await expectHome('recovered', outage);
  await expect.poll(metric, EVENTUALLY).toBe(1);

  await pages[1].getByRole('button', { name: 'Retry now' }).click();
  await pages[1].getByText('Ended the backoff of 90 jobs.').waitFor();
  await work(ORDERS, 'completion');
  await expectHome('drained', /^Nothing needs attention.* 0 instances are active/s);
  await expect.poll(() => mailServer.about(''), EVENTUALLY).toEqual(mails);
  await expect.poll(metric, EVENTUALLY).toBe(0);
});
