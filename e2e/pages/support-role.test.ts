/// <reference lib="dom" />
// A person with the ready role `support` gets a page on which nothing can be faked, on a server where Play is off.
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  drawn,
  MonitorBrowser,
  NARROW,
  unfold,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company, ROOT_USER, signInAs } from '@grevy/test-support/server/company';
import { startServer } from '@grevy/test-support/server/running-server';
import { button } from './office.js';

const company = await Company.start();
const headers = company.headersOf('root', 'secret');
const CONNECTOR = 'io.camunda:http-json:1';
const MODEL = modelToXml(`process order
  start: startEvent
  pay: serviceTask type=${CONNECTOR}
  ship: serviceTask type=ship
  delivered: receiveTask message=delivered correlationKey="=customer"
  f1: start -> pay
  f2: start -> ship
  f3: start -> delivered`);
const LOCAL = { url: 'https://bank.example/pay', authentication: { type: 'noAuth' }, body: { total: 80 } };

describe.skipIf(CHROMIUM === undefined)('the ready role support', { timeout: 120_000 }, () => {
  let server, browser, key;

  async function call(method, path, body) {
    const reply = await send(server, method, path, { headers, body });
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  }

  async function signIn(username, path, viewport = WIDE): Promise<Page> {
    const page = await browser.open(path, viewport);
    onTestFinished(() => page.context().close());
    await signInAs(page, username, 'secret');
    await drawn(page);
    return page;
  }

  const buttonsIn = (page: Page, selector: string) =>
    page.locator(`${selector} button:visible`).allInnerTexts();

  beforeAll(async () => {
    server = await startServer(['--ephemeral'], company.environment(ROOT_USER));
    browser = await MonitorBrowser.start(server.restAddress, company.providerUrl);
    await deployed(server, MODEL, 'order.bpmn', headers);
    await company.addUser(server, headers, { username: 'sam', password: 'secret' });
    await call('POST', '/grevy/ready-roles', { role: 'support', ownerType: 'USER', ownerId: 'sam' });
    const variables = { customer: 'Jörg Müller', url: 'https://shop.example/orders/1' };
    key = (await call('POST', '/process-instances', { processDefinitionId: 'order', variables }))
      .processInstanceKey;
    const activation = { type: CONNECTOR, timeout: 60_000, maxJobsToActivate: 1 };
    const [{ jobKey, elementInstanceKey }] = (await call('POST', '/jobs/activation', activation)).jobs;
    await call('PUT', `/element-instances/${elementInstanceKey}/variables`, {
      variables: LOCAL,
      local: true,
    });
    const failure = { retries: 0, errorMessage: 'Unknown country', variables: { error: { code: '422' } } };
    await call('POST', `/jobs/${jobKey}/failure`, failure);
  }, 120_000);
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it.each([WIDE, NARROW])('is offered repairs and messages alone at $width pixels', async (viewport) => {
    const page = await signIn('sam', `/processes/${key}`, viewport);
    await button(page, 'Fix and retry…').waitFor();
    await unfold(page, 'Actions');
    await button(page, 'Develop').click();

    expect(await buttonsIn(page, '.title-bar .end')).toEqual(['Develop', 'Make a test…', 'Download model']);
    expect((await buttonsIn(page, '.wait .act')).sort()).toEqual(['Fix and retry…', 'Publish message…']);
    expect(await seriousFindings(page)).toEqual([]);
    expect(await widerThanScreen(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await button(page, 'Download model').waitFor({ state: 'hidden' });
    expect(page.url()).toContain(key);
  });

  it('reads the events before the variables on a phone, and unfolds the details of a connector', async () => {
    const page = await signIn('sam', `/processes/${key}`, NARROW);
    const topOf = async (selector) => (await page.locator(selector).boundingBox()).y;
    const names = () => page.locator('.var-name:visible').allInnerTexts();
    expect(await topOf('.history')).toBeLessThan(await topOf('.vars'));

    await expect.poll(names).toEqual(['customer', 'url', 'body']);
    await page.getByText('Connector details: authentication, error, url').click();
    expect((await names()).slice(3)).toEqual(['authentication', 'error', 'url']);
  });

  it('downloads the model as it was deployed, and can only retry the instances of a list', async () => {
    const page = await signIn('sam', '/processes?process=order');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      button(page, 'Download model').click(),
    ]);
    expect(download.suggestedFilename()).toBe('order-v1.bpmn');
    expect(await readFile(await download.path(), 'utf8')).toBe(MODEL);

    await page.getByRole('checkbox', { name: 'Select all' }).check();
    await button(page, 'Retry…').waitFor();
    expect(await buttonsIn(page, '.chosen')).toEqual(['Retry…']);
    expect(await buttonsIn(page, '.title-bar .end')).toEqual(['Download model']);
  });

  it('plays nothing even for an administrator, and prefills no start', async () => {
    const page = await signIn('root', `/processes/${key}?play=on`);
    await button(page, 'Complete job…').waitFor();
    await button(page, 'Develop').click();
    expect(await buttonsIn(page, '.menu')).toEqual(['Develop', 'Make a test…', 'Download model']);
    // The key `n` presses such a button.
    expect(await page.locator('[data-step]').count()).toBe(0);

    await page.getByRole('link', { name: 'order v1' }).click();
    await button(page, 'Start instance…').click();
    await page.getByRole('dialog').waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    const [request] = await Promise.all([
      page.waitForRequest(/\/v2\/process-instances$/),
      button(page.getByRole('dialog'), 'Start instance').click(),
    ]);
    expect(request.postDataJSON().variables).toEqual({});
  });

  it('retries the failed step', async () => {
    const page = await signIn('sam', `/processes/${key}?do=fix`);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /retry$/i })
      .click();
    await button(page, 'Fix and retry…').waitFor({ state: 'hidden' });
  });
});
