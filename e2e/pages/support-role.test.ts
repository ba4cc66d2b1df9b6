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
const WAIT = { timeout: 30_000 };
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

describe.skipIf(CHROMIUM === undefined)('the ready role support', () => {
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
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it.each([WIDE, NARROW])('is offered repairs and messages alone at $width pixels', async (viewport) => {
    const page = await signIn('sam', `/processes/${key}`, viewport);
    await button(page, 'Fix and retry…').waitFor();

    expect(await buttonsIn(page, '.title-bar .end')).toEqual([]);
    expect(await button(page, 'Actions').isVisible()).toBe(false);
    expect((await buttonsIn(page, '.wait .act')).sort()).toEqual(['Fix and retry…', 'Publish message…']);
    expect(await seriousFindings(page)).toEqual([]);
    expect(await widerThanScreen(page)).toEqual([]);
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
    await page.keyboard.press('Escape');
    await button(page, 'Download model').waitFor({ state: 'hidden' });
    expect(page.url()).toContain(key);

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

  it('is told to ask an operator for a modification, which an administrator is advised to make', async () => {
    const deadlocked = modelToXml(`process stuck
      start: startEvent
      choose: exclusiveGateway default=f3
      join: parallelGateway
      f1: start -> choose
      f2: choose -> join if "=false"
      f3: choose -> join`);
    await deployed(server, deadlocked, 'stuck.bpmn', headers);
    const { processInstanceKey } = await call('POST', '/process-instances', { processDefinitionId: 'stuck' });
    for (const [username, advice] of [
      ['sam', /Ask an operator to modify the instance/],
      ['root', /\. Modify the instance|^Modify the instance/m],
    ] as const) {
      const page = await signIn(username, `/processes/${processInstanceKey}`);
      await expect.poll(() => page.locator('.wait').innerText(), WAIT).toMatch(advice);
      await page.getByRole('link', { name: 'Grevy' }).first().click();
      await expect.poll(() => page.locator('.needs').innerText(), WAIT).toMatch(advice);
    }
  });

  it('is told of a missing permission only if a blocked call is one that it may not read', async () => {
    const calling = (id: string) => `process ${id}
      start-${id}: startEvent
      call-${id}: callActivity calls="=callee"
      f-${id}: start-${id} -> call-${id}`;
    const broken = (id: string) => `process ${id}
      start-${id}: startEvent
      task-${id}: serviceTask type="=missing"
      f-${id}: start-${id} -> task-${id}`;
    await deployed(
      server,
      modelToXml([calling('claim'), broken('open'), broken('secret')].join('\n')),
      'claim.bpmn',
      headers,
    );
    await company.addUser(server, headers, { username: 'sue', password: 'secret' });
    const role = { role: 'support', ownerType: 'USER', ownerId: 'sue', processes: ['claim', 'open'] };
    await call('POST', '/grevy/ready-roles', role);
    const start = (callee: string) =>
      call('POST', '/process-instances', { processDefinitionId: 'claim', variables: { callee } });
    await Promise.all([start('open'), start('unknown')]);

    const page = await browser.open('/', WIDE);
    onTestFinished(() => page.context().close());
    const text = () => page.locator('.needs').innerText();
    const callsWereChecked = page.waitForResponse(
      (response) => response.request().postData()?.includes('parentElementInstanceKey') === true,
    );
    await signInAs(page, 'sue', 'secret');
    await expect.poll(text, WAIT).toMatch(/^2 incidents/);
    await callsWereChecked;
    await page.locator('.procs .red').first().waitFor();
    expect(await text()).not.toContain('READ_PROCESS_INSTANCE');

    await start('secret');
    await expect.poll(text, WAIT).toContain('you need the permission READ_PROCESS_INSTANCE');
  });

  it.each([WIDE, NARROW])(
    'sees a heat map whose badges do not overlap at $width pixels',
    async (viewport) => {
      const id = `dense${viewport.width}`;
      const steps = Array.from({ length: 12 }, (_, at) => [
        `t${at}: ${at % 4 === 0 ? 'task' : 'intermediateThrowEvent'}`,
        `w${at}: ${at % 2 === 0 ? 'userTask' : 'intermediateCatchEvent signal=never'}`,
        `f${at}: ${at === 0 ? 'start' : `t${at - 1}`} -> t${at}`,
        `g${at}: t${at} -> w${at}`,
      ]);
      await deployed(
        server,
        modelToXml([`process ${id}`, 'start: startEvent', ...steps.flat()].join('\n')),
        `${id}.bpmn`,
        headers,
      );
      await call('POST', '/process-instances', { processDefinitionId: id });
      const page = await signIn('sam', `/processes?process=${id}&view=heat`, viewport);
      await page.locator('.b-plain:visible').first().waitFor();
      const overlaps = () =>
        page.locator('.badge:visible').evaluateAll((badges) => {
          const boxes = badges.map((badge) => badge.getBoundingClientRect());
          const covers = (a, b) =>
            a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
          return boxes.filter((box, at) => boxes.slice(0, at).some((other) => covers(box, other))).length;
        });

      await expect.poll(overlaps, WAIT).toBe(0);
      const count = await page.locator('.badge').count();
      for (let step = 0; step < 10; step++) await button(page, 'Zoom in').click();
      await expect.poll(() => page.locator('.badge:visible').count(), WAIT).toBe(count);
      expect(await overlaps()).toBe(0);
    },
  );

  it('retries the failed step', async () => {
    const page = await signIn('sam', `/processes/${key}?do=fix`);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /retry$/i })
      .click();
    await button(page, 'Fix and retry…').waitFor({ state: 'hidden' });
  });
});
