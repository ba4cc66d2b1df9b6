/// <reference lib="dom" />
// On untidy data, every number equals the total of the list behind it, an action touches as much as it says,
// and an operator finds instances, lost messages and the performance of a process.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { fillWithUntidyData, SMALL } from '@grevy/test-support/untidy-data/fill.mjs';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { send } from '@grevy/test-support/rest/rest-calls';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  drawn,
  MonitorBrowser,
  NARROW,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { Shop } from '@grevy/test-support/browser/shop';

const WAIT = { timeout: 25_000 };

let server: RunningServer;
let shop: Shop;
let browser: MonitorBrowser;
let orders;
let refunds;
let page: Page;

const orderThat = (fate: string): string => orders.find((order) => order.fate === fate).key;
const numberIn = (text: string) => Number(/\d[\d,]*/.exec(text)?.[0].replaceAll(',', ''));

async function totalOf(kind: string, filter: object): Promise<number> {
  return (await shop.post<{ page: { totalItems: number } }>(`/${kind}/search`, { filter })).page.totalItems;
}

/** Goes to an address of the monitor without loading the page again. */
async function visit(href: string): Promise<void> {
  await page.evaluate((address) => {
    history.pushState(null, '', address);
    dispatchEvent(new PopStateEvent('popstate'));
  }, href);
}

async function expectListOf(total: number, what: string): Promise<void> {
  const rowCount = () => page.locator('.instances table').getAttribute('aria-rowcount');
  await expect.poll(async () => Number(await rowCount()) - 1, { ...WAIT, message: what }).toBe(total);
}

async function expectLinkToListOf(total: number, href: string): Promise<void> {
  // The page of decisions is quick to draw, and has no list that could be taken for the next one.
  await visit('/operate/decisions');
  await page.locator('.instances').waitFor({ state: 'detached' });
  await visit(href);
  await expectListOf(total, href);
}

const section = (name: string) => page.getByRole('region', { name });
const figure = (name: string) => page.locator('.totals div', { hasText: name }).locator('dd').innerText();
const withFate = (...fates: string[]) => orders.filter(({ fate }) => fates.includes(fate));

async function exported(name: string): Promise<string[]> {
  const download = page.waitForEvent('download');
  await section(name).getByRole('button', { name: 'Export CSV' }).click();
  return readFileSync(await (await download).path(), 'utf8').split('\r\n');
}

const RATES = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="test">
  <process id="rates" isExecutable="true">
    <startEvent id="start" />
    <serviceTask id="fetch">
      <extensionElements><zeebe:taskDefinition type="io.camunda:http-json:1" /></extensionElements>
      <multiInstanceLoopCharacteristics>
        <extensionElements><zeebe:loopCharacteristics inputCollection="=[1, 2, 3]" /></extensionElements>
      </multiInstanceLoopCharacteristics>
    </serviceTask>
    <sequenceFlow id="f1" sourceRef="start" targetRef="fetch" />
  </process>
</definitions>`;

// The tests share one server. Those that change its data come last.
describe.skipIf(CHROMIUM === undefined)('the monitor on untidy data', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral'], { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3' });
    shop = new Shop(server);
    ({ orders, refunds } = await fillWithUntidyData(`http://${server.restAddress}`, { orders: 2 * SMALL }));
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterEach(async () => {
    await page.close();
    expect(browser.takeProblems()).toEqual([]);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  describe('the performance of a process', () => {
    it('counts waiting instances in the heat map, for any period', async () => {
      page = await browser.open('/processes?process=order&view=heat');
      await drawn(page);
      const waiting = page.locator('[data-container-id=approve] .b-active');
      await expect.poll(() => waiting.innerText(), WAIT).toBe(String(withFate('waitsForApproval').length));
      expect(await page.locator('[data-container-id=approve] .b-plain').innerText()).not.toBe('0 ms');
      await page.locator('.diagram .heat-5').first().waitFor({ state: 'attached' });
      const asked = page.waitForResponse(/heat-map\?.*from=/);
      await page.getByLabel('Started').selectOption('in the last 24 hours');
      await asked;
      await expect.poll(() => waiting.innerText(), WAIT).toBe(String(withFate('waitsForApproval').length));
    });

    it('leads from every number to a list of that length, and loads the charts only when it is opened', async () => {
      page = await browser.open('/processes?process=order');
      const chartFiles = () =>
        page.evaluate(
          () =>
            performance.getEntriesByType('resource').filter(({ name }) => name.includes('files/performance-'))
              .length,
        );
      await drawn(page);
      expect(await chartFiles()).toBe(0);
      await page.getByRole('link', { name: 'Performance' }).click();
      await page.locator('.chart canvas').nth(2).waitFor();
      expect(await chartFiles()).toBe(1);
      const failed = withFate('javaTrace', 'childFails', 'nodeTrace', 'uncaughtError', 'declined');
      await expect
        .poll(() => figure('Incident rate'), WAIT)
        .toBe(`${Number(((100 * failed.length) / orders.length).toFixed(1))}%`);
      expect(await figure('Started')).toBe(String(orders.length));
      await expect.poll(() => figure('Completed'), WAIT).toBe(String(withFate('completed').length / 2));
      expect(await seriousFindings(page)).toEqual([]);

      const links = await page
        .locator('.totals a, .wide-table a')
        .evaluateAll((all) => all.map((link) => [link.getAttribute('href'), Number(link.textContent)]));
      expect(links.length).toBeGreaterThan(10);
      for (const [href, count] of links) await expectLinkToListOf(count, href);
    });

    it('shows paths and slow instances on a phone, and exports them', async () => {
      page = await browser.open('/performance?process=order&version=1', NARROW, 'dark');
      const completed = withFate('completed').filter(({ version }) => version === 1);
      await section('Most common paths')
        .getByText(`Based on ${completed.length} completed instances`)
        .waitFor();
      await page.locator('.diagram .m-done').first().waitFor({ state: 'attached' });
      expect((await widerThanScreen(page)).filter((part) => part === 'the page')).toEqual([]);

      const [, ...slowest] = await exported('Slowest instances');
      expect(slowest.flatMap((line) => /^"'(\d+)"/.exec(line)?.[1] ?? []).sort()).toEqual(
        completed.map(({ key }) => key).sort(),
      );
      const [, ...intervals] = await exported('Over time');
      const started = intervals.reduce((sum, line) => sum + Number(line.split(',')[2] ?? 0), 0);
      expect(started).toBe(orders.length / 2);

      await section('Oldest active instances').locator('ul a').first().click();
      await page.locator('.instance .diagram .is-selected').waitFor({ state: 'attached' });
    });
  });

  it('leads from every number of the home page to a list of that length', async () => {
    page = await browser.open('');
    await page.locator('.procs a.day').first().waitFor();
    await page.locator('#incidents + ul + p').getByText('Show more').click();
    const incidents = await totalOf('incidents', { state: 'ACTIVE' });
    expect(numberIn(await page.locator('h1').innerText())).toBe(incidents);
    const links = await page.evaluate(() => [
      ...[...document.querySelectorAll<HTMLElement>('.need')].map((row) => ({
        href: row.querySelector('a')?.href ?? '',
        text:
          / in (\d+) instance/.exec(row.innerText)?.[1] ??
          row.querySelector('.need-count')?.textContent ??
          '',
      })),
      ...[...document.querySelectorAll<HTMLAnchorElement>('.procs td.num a')].map(({ href, text }) => ({
        href,
        text,
      })),
    ]);
    expect(links.length).toBeGreaterThan(20);
    for (const { href, text } of links) await expectLinkToListOf(numberIn(text), href);
  });

  it('has one row with one line for each cause, across versions', async () => {
    page = await browser.open('', NARROW, 'dark');
    await page.locator('#incidents + ul + p').getByText('Show more').click();
    const titles = await page.locator('.n-incident .title').allTextContents();
    const rowsOf = (start: string) => titles.filter((title) => title.startsWith(start)).length;
    const starts = [
      'java.lang.IllegalStateException',
      'Error: connect',
      'Card of',
      'KeyError',
      'Überweisung',
    ];
    expect(starts.map(rowsOf)).toEqual([1, 1, 1, 1, 1]);
    expect(titles.filter((title) => title.includes('\n'))).toEqual([]);
    expect(await widerThanScreen(page)).toEqual([]);
  });

  it('shows all versions of a process, and as many instances at an element as its badges say', async () => {
    page = await browser.open('/processes?process=order');
    const running = await totalOf('process-instances', { processDefinitionId: 'order', state: 'ACTIVE' });
    await page.getByText(`${running} active`).waitFor();
    await expectListOf(running, 'running');
    await page.getByText('Diagram of version 2 with the tokens of all versions.').waitFor();
    for (const id of ['check-stock', 'approve', 'charge', 'payment', 'notify']) {
      const badges = page.locator(`.djs-overlays[data-container-id=${id}] .badge`);
      await badges.first().waitFor();
      const tokens = (await badges.allTextContents()).reduce((sum, text) => sum + numberIn(text), 0);
      await page.locator(`.djs-shape[data-element-id=${id}] .djs-hit`).click();
      await expectListOf(tokens, id);
    }
    await page.locator('.djs-shape[data-element-id=ship] .djs-hit').click();
    await page.getByText('4 instances with 8 tokens at this element').waitFor();
    await visit('/operate/processes?process=order&version=3');
    await page.getByText('There are no active instances.').waitFor();
    await visit('/operate/processes?process=order&version=9');
    await page.getByText('There is no version 9').waitFor();
  });

  it('shows a stack trace on request, and links to the instances with the same cause', async () => {
    page = await browser.open(`/processes/${orderThat('javaTrace')}`);
    const frame = page.getByText('CardClient.java:88');
    await page.getByText('Stack trace').waitFor();
    expect(await frame.isVisible()).toBe(false);
    await page.getByText('Stack trace').click();
    await frame.waitFor();
    expect(await widerThanScreen(page)).toEqual([]);
    await page.getByRole('link', { name: 'Show all 4 with this cause' }).click();
    await expectListOf(4, 'same cause');
  });

  it('says what is so about boundary timers, called instances and multi-instance elements', async () => {
    page = await browser.open(`/processes/${orderThat('waitsForPayment')}`);
    await page.getByText('The timer fires only if Await payment has not ended by then.').waitFor();
    expect(await page.locator('.wait .title').first().innerText()).toContain('payment-received');
    await visit(`/operate/processes/${orderThat('childFails')}`);
    await page
      .locator('.wait .message')
      .getByText(/^KeyError: 'parcel-/)
      .first()
      .waitFor();
    await visit(`/operate/processes/${orderThat('completed')}?element=ship`);
    await page.getByText('Executed 2 times.').waitFor();
  });

  it('opens an uncaught error at the task that threw it', async () => {
    page = await browser.open('');
    const row = page.locator('.need', { hasText: 'Expected to throw' }).first();
    await row.getByText('Charge card').waitFor();
    await row.getByRole('link', { name: 'Fix and retry…' }).click();
    await page.getByRole('dialog', { name: 'Fix and retry Charge card' }).waitFor();
  });

  it('draws a model with ids outside ASCII, and repairs it with a new variable', async () => {
    const { key } = refunds.find(({ fate }) => fate === 'missingVariable');
    page = await browser.open(`/processes/${key}`);
    await drawn(page);
    await page.locator('.djs-shape.m-incident[data-element-id="счёт-известен"]').waitFor();
    const lines = await page.locator('.djs-label tspan').allTextContents();
    expect(lines.map((line) => line.trim())).toEqual(
      expect.arrayContaining(['Rückerstattung', 'Ολοκληρώθηκε']),
    );
    await page.getByRole('button', { name: 'Fix and retry…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Add variable' }).click();
    await dialog.getByLabel('Name').fill('理由');
    await dialog.getByText('A variable with this name already exists.').waitFor();
    await dialog.getByLabel('Name').first().fill('iban');
    await dialog.getByLabel('Value').fill('"DE02"');
    await dialog.getByText('Adds iban, then retries once.').waitFor();
    await dialog.getByRole('button', { name: 'Retry', exact: true }).click();
    await page.locator('.djs-shape.m-done[data-element-id="счёт-известен"]').waitFor();
  });

  it('finds instances by business values, sorts them and saves the view', async () => {
    page = await browser.open('');
    const shownKeys = () =>
      expect.poll(
        () =>
          page
            .locator('.instances [data-row] .c-key .key')
            .evaluateAll((keys) => keys.map((key) => key.title)),
        { timeout: 20_000 },
      );
    const line = page.getByRole('textbox', { name: 'Filter instances' });
    const filter = async (text: string) => {
      await line.fill(text);
      await line.press('Enter');
    };

    await page.locator('#search').fill('A-10008');
    await page.getByRole('option', { name: 'Instances matching A-10008' }).click();
    await shownKeys().toEqual([orders[8].key]);

    await filter('var.total=1..9');
    await page.getByRole('alert').getByText('Ranges are not supported').waitFor();

    await filter('大阪');
    await shownKeys().toContain(orders[1].key);

    await filter('');
    await page.getByRole('button', { name: 'Add filter…' }).click();
    await page.getByLabel('Name, such as').fill('total');
    await page.getByLabel('Comparison').selectOption('is greater than');
    await page.getByLabel('Value', { exact: true }).fill('5000');
    await page.getByRole('button', { name: 'Add', exact: true }).click();
    const large = orders.filter(({ fate }) => fate === 'waitsForApproval').map(({ key }) => key);
    await page.getByRole('button', { name: /^Case/ }).click();
    await shownKeys().toEqual(large);
    await page.getByRole('button', { name: /^Case/ }).click();
    await shownKeys().toEqual(large.toReversed());

    await page.getByRole('button', { name: 'Views…' }).click();
    await page.getByLabel('Save the current view as').fill('Large orders');
    await page.getByRole('button', { name: 'Save' }).click();
    expect(await seriousFindings(page)).toEqual([]);
    await page.goto(`http://${server.restAddress}/operate`);
    await page.locator('#search').click();
    await page.getByRole('option', { name: 'Large orders' }).click();
    await shownKeys().toEqual(large.toReversed());
  });

  it('learns on a phone why messages have not arrived, and sends the right one', async () => {
    const { key, orderId } = orders.find(({ fate }) => fate === 'wrongCorrelationKey');
    page = await browser.open(`/processes/${key}`, NARROW, 'dark');
    await page
      .getByText(`waits for the key '${orderId}', but the message has '${orderId.toLowerCase()}'`)
      .waitFor();

    await page.getByRole('link', { name: 'Published messages' }).click();
    const sent = page.getByRole('region', { name: 'Published' });
    await page.getByLabel('State').selectOption('Expired');
    await sent.getByText('before the instance began to wait').first().waitFor();
    expect(await widerThanScreen(page)).toEqual([]);
    expect(await seriousFindings(page)).toEqual([]);

    await page.getByLabel('Correlation key').fill(orderId);
    await page.getByLabel('State').selectOption('All states');
    await page.getByRole('button', { name: 'Publish…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Publish', exact: true }).click();
    await sent.getByText('Correlated').waitFor();
    await page.getByText('No instances are waiting for a matching message.').waitFor();
  });

  it('lists a deployment once in the audit log, though every partition gets it', async () => {
    page = await browser.open('/operations');
    await page
      .getByRole('cell', { name: /^Deploy/ })
      .first()
      .waitFor();
    const { items } = (await send(server, 'GET', '/grevy/commands')).body;
    const deployments = items.filter(({ valueType }) => valueType === 'DEPLOYMENT');
    expect(new Set(deployments.map(({ partitionId }) => partitionId))).toEqual(new Set([1]));
  });

  it('says how to start a connector, and in how many instances its jobs wait', async () => {
    await shop.deployText('rates.bpmn', RATES);
    const key = await shop.start('rates', {});
    page = await browser.open('');
    const row = page.locator('.n-idle', { hasText: 'io.camunda:http-json:1' });
    await row.getByText('in 1 instance').waitFor();
    await row.getByText('It needs the REST connector. Run "grevy connectors"').waitFor();
    expect(numberIn(await row.locator('.need-count').innerText())).toBe(3);
    await visit(`/operate/processes/${key}`);
    await page.getByText('Wait states (3)').waitFor();
    await page.getByText('The REST connector is not running').first().waitFor();
  });

  it('retries the incidents of one cause and no others, though the page is left at once', async () => {
    const before = await totalOf('incidents', { state: 'ACTIVE' });
    const count = await totalOf('incidents', { state: 'ACTIVE', errorMessage: { $like: 'java.lang*' } });
    page = await browser.open('');
    await page
      .locator('.need', { hasText: 'java.lang' })
      .first()
      .getByRole('button', { name: `Retry ${count}…` })
      .click();
    await page.getByRole('button', { name: `Retry ${count} incidents` }).click();
    await page.getByRole('button', { name: 'Undo' }).waitFor();
    await page.goto('about:blank');
    await expect.poll(() => totalOf('incidents', { state: 'ACTIVE' }), WAIT).toBe(before - count);
  });

  it('cancels an instance though the tab is closed at once', async () => {
    const key = orderThat('waitsForApproval');
    // Closing the first page would end its whole browser context, without the events of a tab that closes.
    page = await browser.open('/decisions');
    const [tab] = await Promise.all([
      page.waitForEvent('popup'),
      // Without `noopener`, Chromium can report "callback is no longer runnable" as an error of the first page.
      page.evaluate((address) => void open(address, '_blank', 'noopener'), `/operate/processes/${key}`),
    ]);
    await tab.getByRole('button', { name: 'Cancel…' }).click();
    await tab.getByRole('button', { name: 'Cancel instance' }).click();
    await tab.getByRole('button', { name: 'Undo' }).waitFor();
    await tab.close({ runBeforeUnload: true });
    await expect.poll(async () => (await shop.instance(key)).state, WAIT).toBe('TERMINATED');
  });

  it('offers to cancel only the selected instances that can be cancelled', async () => {
    const roots = await totalOf('process-instances', {
      state: 'ACTIVE',
      parentProcessInstanceKey: { $exists: false },
    });
    page = await browser.open('/processes?q=state:any');
    await expectListOf(await totalOf('process-instances', {}), 'all');
    await page.getByRole('checkbox', { name: 'Select all' }).check();
    await page.getByRole('button', { name: 'Cancel…' }).click();
    await page.getByRole('button', { name: `Cancel ${roots} instances` }).waitFor();
    await page.getByText(/^Skips \d+ of the \d+ selected/).waitFor();
  });
});
