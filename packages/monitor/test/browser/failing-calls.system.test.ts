/// <reference lib="dom" />
// Failing outbound calls on the pages Connectors and Jobs. One job type has its incidents at several elements.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHROMIUM, MonitorBrowser, NARROW, widerThanScreen } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { until } from '@grevy/test-support/waiting/until';

const IBAN = 'XX02120300000000202051';

let server: RunningServer;
let browser: MonitorBrowser;
let bank: Awaited<ReturnType<typeof startTarget>>;

describe.skipIf(CHROMIUM === undefined)('failing calls', () => {
  beforeAll(async () => {
    bank = await startTarget(({ url }, response) => {
      response.statusCode = 400;
      return { message: url === '/payments' ? `Unknown country in ${IBAN}` : 'Unknown category' };
    });
    const flags = ['--ephemeral', '--connectors', '--allow', `127.0.0.1:${bank.port}`];
    server = await startServer(flags, {
      GREVY_REST_MASKEDVARIABLES: 'iban',
      // The policy lists a type that has no problem, and whose name sorts after those of the connectors.
      GREVY_JOBS_POLICIES_0_JOBTYPE: 'write-letter',
      GREVY_JOBS_POLICIES_0_MAXACTIVE: '7',
    });
    const call = (path: string) =>
      `serviceTask type=io.camunda:http-json:1 retries=1 in.url="${bank.url}/${path}"`;
    const models = `
process claim
  start: startEvent
  pay: ${call('payments')}
  f1: start -> pay
process item
  begin: startEvent
  price: ${call('prices')}
  f2: begin -> price`;
    await deployed(server, modelToXml(models));
    for (const processDefinitionId of ['claim', 'claim', 'claim', 'item', 'item'])
      await send(server, 'POST', '/process-instances', {
        body: { processDefinitionId, variables: { iban: IBAN } },
      });
    const incidents = async () => (await send(server, 'POST', '/incidents/search', { body: {} })).body.items;
    await until(async () => (await incidents()).length === 5);
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await Promise.all([server.stop(), bank.close()]);
  });

  it('are listed on the page Connectors with their reasons', async () => {
    const page = await browser.open('/connectors', NARROW);

    await page.getByRole('heading', { name: '5 outbound calls failing' }).waitFor();
    await page.getByText('400 Bad Request: {"message":"Unknown country in (hidden)"}').waitFor();
    await page.getByText('item › price · Show 2 jobs').waitFor();
    expect(await widerThanScreen(page)).toEqual([]);
    await page.getByRole('button', { name: 'Show 3 jobs' }).click();
    await expect.poll(() => page.getByRole('dialog').getByRole('link').count()).toBe(3);
  });

  it('all count on the page Jobs, where unused connectors come last', async () => {
    const page = await browser.open('/jobs', NARROW);

    await page.getByText('5 incidents').waitFor();
    await page.getByText('io.camunda:slack:1').waitFor();
    const types = await page.locator('.c-type > b').allTextContents();
    expect(types.slice(0, 2)).toEqual(['io.camunda:http-json:1', 'write-letter']);
    expect(await widerThanScreen(page)).toEqual([]);
  });
});
