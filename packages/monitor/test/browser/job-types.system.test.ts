/// <reference lib="dom" />
// The page of job types, for the operator of one process and for a reader.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHROMIUM, MonitorBrowser, NARROW, widerThanScreen } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const ROOT = { authorization: `Basic ${btoa('root:secret')}` };
const SETTINGS = {
  CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
  ...Object.fromEntries(
    ['root', 'olga', 'rita'].flatMap((name, index) => [
      [`${INITIAL}_USERS_${index}_USERNAME`, name],
      [`${INITIAL}_USERS_${index}_PASSWORD`, 'secret'],
    ]),
  ),
  [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'root',
  GREVY_SECURITY_READYROLES_0_ROLE: 'operator',
  GREVY_SECURITY_READYROLES_0_PROCESSES: 'order',
  GREVY_SECURITY_READYROLES_0_USERS: 'olga',
  [`${INITIAL}_DEFAULTROLES_READONLYADMIN_USERS_0`]: 'rita',
  GREVY_JOBS_POLICIES_0_JOBTYPE: 'charge',
  GREVY_JOBS_POLICIES_0_MAXACTIVE: '7',
};

let server: RunningServer;
let browser: MonitorBrowser;

async function openAs(username: string) {
  const page = await browser.open('/jobs', NARROW);
  await page.getByLabel('Username').fill(username);
  await page.getByLabel('Password').fill('secret');
  await page.keyboard.press('Enter');
  await page.getByText('at most 7 active').waitFor();
  return page;
}

describe.skipIf(CHROMIUM === undefined)('the page of job types', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral'], SETTINGS);
    const model = 'process order\n  start: startEvent\n  pay: serviceTask type=charge\n  f: start -> pay';
    await deployed(server, modelToXml(model), 'order.bpmn', ROOT);
    await send(server, 'POST', '/process-instances', {
      headers: ROOT,
      body: { processDefinitionId: 'order' },
    });
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it('lets an operator pause and limit the jobs of their process', async () => {
    const page = await openAs('olga');
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    await click('Pause…');
    await click('Pause jobs');
    await page.getByText('1 paused').waitFor();
    await click('Edit…');
    await page.getByLabel('Max. activations').fill('5');
    await page.getByText('A rate needs both').waitFor();
    await page.getByLabel('Per period').fill('0.5');
    await click('Save');
    await page.getByRole('table').getByText('order: paused, at most 5 per 500ms').waitFor();
    expect(await widerThanScreen(page)).toEqual([]);

    await page.getByRole('link', { name: '1', exact: true }).click();
    await page.getByText('Held by the job policy ‘charge in order’ (paused)').first().waitFor();
    await click('Menu');
    await page.getByRole('link', { name: 'Home', exact: true }).click();
    await page.getByText('Jobs of 1 type are paused').waitFor();
    await page.locator('.columns.quiet').waitFor();
  });

  it('tells the same operator on the command line to name their process', async () => {
    const env = {
      ZEEBE_REST_ADDRESS: `http://${server.restAddress}`,
      CAMUNDA_BASIC_AUTH_USERNAME: 'olga',
      CAMUNDA_BASIC_AUTH_PASSWORD: 'secret',
    };
    expect((await run('grevy', ['job-policy', 'pause', 'charge'], { env })).stderr).toContain('--process');
  });

  it('shows a reader no buttons', async () => {
    const body = {
      ownerType: 'USER',
      ownerId: 'rita',
      resourceType: 'COMPONENT',
      resourceId: 'operate',
      permissionTypes: ['ACCESS'],
    };
    await send(server, 'POST', '/authorizations', { headers: ROOT, body });
    const page = await openAs('rita');
    expect(await page.getByRole('main').getByRole('button').count()).toBe(0);
  });

  it('lets an operator find the jobs of an error, retry them, and release those of a worker', async () => {
    const post = async (path, body) => (await send(server, 'POST', path, { headers: ROOT, body })).body;
    const poll = { type: 'charge', worker: 'north', timeout: 600_000, maxJobsToActivate: 1 };
    await post('/grevy/job-policies/deletion', { jobType: 'charge', processDefinitionId: 'order' });
    const [{ jobKey, processInstanceKey }] = (await post('/jobs/activation', poll)).jobs;
    await post(`/jobs/${jobKey}/failure`, { retries: 2, retryBackOff: 600_000, errorMessage: '<b>Down</b>' });

    const page = await openAs('olga');
    const click = (name: string) => page.getByRole('button', { name, exact: true }).last().click();
    for (const text of [
      'Commonest error: <b>Down</b>',
      '1 backing off, next retry',
      '0 completed, 1 failed',
      'north idle',
    ])
      await page.getByText(text).waitFor();
    expect(await widerThanScreen(page)).toEqual([]);
    await click('Show 1 job');
    expect(await page.getByRole('dialog').getByRole('link').getAttribute('href')).toContain(
      processInstanceKey,
    );
    await click('Close');
    await click('Retry now');
    expect((await post('/jobs/activation', poll)).jobs).toMatchObject([{ jobKey }]);
    await click('Release…');
    await click('Release jobs');
    await page.getByText('Released 1 job.').waitFor();
  });
});
