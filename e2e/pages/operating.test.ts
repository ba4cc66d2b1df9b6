/// <reference lib="dom" />
// An operator's jobs on untidy data: looking into elements, changing timers, migrating, batch operations, and the cluster.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { drawProcess } from '@grevy/test-support/untidy-data/draw.mjs';
import { fillWithUntidyData } from '@grevy/test-support/untidy-data/fill.mjs';
import { send } from '@grevy/test-support/rest/rest-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  MonitorBrowser,
  NARROW,
  skipUndo,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { Shop } from '@grevy/test-support/browser/shop';

const WAIT = { timeout: 25_000 };

const RELEASE = drawProcess({
  id: 'release',
  name: 'Release',
  nodes: [
    { type: 'startEvent', id: 'start', name: 'Start', at: [0, 0] },
    {
      type: 'intermediateCatchEvent',
      id: 'approved',
      name: 'Approved',
      at: [1, 0],
      body: `<bpmn:conditionalEventDefinition><bpmn:condition xsi:type="bpmn:tFormalExpression">=isApproved = true</bpmn:condition></bpmn:conditionalEventDefinition>`,
    },
  ],
  flows: [['start', 'approved']],
});

let directory: string;
let server: RunningServer;
let shop: Shop;
let browser: MonitorBrowser;
let data;
let page: Page;

const orderThat = (fate: string, version = 1): string =>
  data.orders.find((order) => order.fate === fate && order.version === version).key;
const button = (name: string) => page.getByRole('button', { name, exact: true });
const shape = (id: string, within = 'main') =>
  page.locator(`${within} .djs-shape[data-element-id=${id}] .djs-hit`);

async function totalOf(filter: object): Promise<number> {
  return (await shop.post('/process-instances/search', { filter })).page.totalItems;
}

/** Goes to an address of the monitor without loading the page again. */
async function visit(path: string): Promise<void> {
  await page.evaluate((address) => {
    history.pushState(null, '', address);
    dispatchEvent(new PopStateEvent('popstate'));
  }, `/operate${path}`);
}

async function confirm(action: string): Promise<void> {
  await button(action).click();
  await skipUndo(page);
}

async function selectAll(path: string, total: number): Promise<void> {
  await visit(path);
  await page.locator(`.instances table[aria-rowcount="${total + 1}"]`).waitFor();
  await page.getByRole('checkbox', { name: 'Select all' }).check();
}

async function expectUsable(): Promise<void> {
  expect(await seriousFindings(page)).toEqual([]);
  await page.setViewportSize(NARROW);
  await expect.poll(() => widerThanScreen(page), WAIT).toEqual([]);
  await page.setViewportSize(WIDE);
}

describe.skipIf(CHROMIUM === undefined)('an operator of the monitor', () => {
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-operating-'));
    server = await startServer(['--data', join(directory, 'data')], {
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
      ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
      ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
    });
    shop = new Shop(server);
    data = await fillWithUntidyData(`http://${server.restAddress}`, { miwg: false });
    browser = await MonitorBrowser.start(server.restAddress);
    page = await browser.open('/decisions');
  });
  afterEach(() => expect(browser.takeProblems()).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    await rm(directory, { recursive: true, force: true });
  });

  it('looks into the elements of an instance that has ended', async () => {
    await visit(`/processes/${orderThat('completed')}?element=charge`);
    const details = page.getByRole('region', { name: 'Element details' });
    for (const text of ['charge-card, completed', 'charge-card-worker', 'amount ← =total * (1 - discount)'])
      await details.getByText(text).waitFor();
    await expectUsable();
    await shape('is-large').click();
    await details.getByText('=total < 5000 taken').waitFor();
    await details.getByText('=total >= 5000', { exact: true }).waitFor();
    await shape('ship').click();
    await details.locator('.run', { hasText: 'Execution 2 of 2' }).getByRole('link').click();
    await page.getByText('called by Order').waitFor();
  });

  it('sees the rules of a decision that was never evaluated', async () => {
    await visit('/decisions');
    await page.getByRole('combobox', { name: 'Decision' }).selectOption('customs');
    await page.getByRole('region', { name: 'Rules' }).getByText('"DE","GR"').waitFor();
    await page.getByText('No evaluations found.').waitFor();
    await expectUsable();
  });

  it('sees the next runs of a start timer, pauses and resumes it, and fires it', async () => {
    await visit('/processes?process=yearly-report&q=element:write-report');
    await page.locator('.settings').getByText('Job type').waitFor();
    const due = await page.locator('.start-timer time').nth(2).getAttribute('datetime');
    expect(Date.parse(due)).toBeGreaterThan(Date.now());
    await expectUsable();
    await button('Pause schedule…').click();
    await button('Pause').click();
    await page.getByText('is paused, and starts no instances').waitFor();
    await button('Resume schedule…').click();
    await button('Resume').click();
    await button('Fire now…').click();
    await button('Fire').click();
    await page.getByText('1 active').waitFor();
  });

  it('reschedules a boundary timer, and then fires it', async () => {
    const key = orderThat('waitsForPayment', 2);
    await visit(`/processes/${key}?element=overdue`);
    await page.locator('.settings').getByText('P14D').waitFor();
    await button('Reschedule…').click();
    await page.getByLabel('Due date').fill('2099-03-04T05:06');
    await button('Reschedule').click();
    await page.locator('.why').getByText('4 Mar 2099 05:06').first().waitFor();
    await button('Fire now…').click();
    await button('Fire').click();
    await page.locator('.djs-shape.m-done[data-element-id=unpaid]').waitFor();
  });

  it('meets the condition that an instance waits for', async () => {
    await shop.deployText('release.bpmn', RELEASE);
    const key = await shop.start('release', { isApproved: false });
    await expect.poll(() => totalOf({ processInstanceKey: key }), WAIT).toBe(1);
    await visit(`/processes/${key}`);
    await button('Set variables…').click();
    await page.getByRole('dialog').getByRole('textbox').fill('{"isApproved": true}');
    await button('Set variables').click();
    await page.getByText('This instance has completed.').waitFor();
  });

  it('migrates a version, and reads why some instances stayed', async () => {
    await visit('/processes?process=order');
    await button('Migrate…').click();
    const charge = page.getByRole('combobox', { name: 'Target of Charge card' });
    await page.getByText('10 of 10 instances can be migrated.').waitFor();
    expect(await charge.inputValue()).toBe('collect');
    await page.locator('.side-by-side [data-container-id=collect] .badge', { hasText: '4' }).waitFor();
    await charge.selectOption('');
    await page.getByText('6 of 10 instances can be migrated.').waitFor();
    await expectUsable();
    await confirm('Migrate 6 of 10 instances');
    await page.getByRole('link', { name: 'View operation' }).click();
    await page
      .locator('.figures dd')
      .getByText(/completed/i)
      .waitFor();

    await visit('/operations');
    await page.getByRole('link', { name: 'Migrate 10 instances' }).click();
    await page.locator('.failures tbody tr', { hasText: /^4.*'charge'/ }).waitFor();
    await page.getByRole('region', { name: 'Items' }).getByText('Completed').first().waitFor();
    await expectUsable();
    await page.getByLabel('Failed only').check();
    await expect.poll(() => page.locator('.items tbody tr').count(), WAIT).toBe(4);
    expect(await totalOf({ processDefinitionId: 'order', processDefinitionVersion: 3 })).toBe(6);
  });

  it('migrates one instance with a mapping that is clicked together', async () => {
    const key = orderThat('declined');
    await visit(`/processes/${key}`);
    await button('Migrate…').click();
    await page.getByRole('combobox', { name: 'Target of Charge card' }).selectOption('');
    await page.getByText('0 of 1 instance can be migrated.').waitFor();
    await shape('charge', '.sheet').click();
    await shape('collect', '.sheet').click();
    await confirm('Migrate 1 instance');
    await page.getByText('v3 · 3.0').waitFor();
  });

  it('moves the tokens of those selected instances that are at an element', async () => {
    const running = { processDefinitionId: 'order', processDefinitionVersion: 2, state: 'ACTIVE' };
    const at = (elementId: string) => totalOf({ ...running, elementId, elementInstanceState: 'ACTIVE' });
    await selectAll('/processes?process=order&version=2', await totalOf(running));
    await button('Move…').click();
    await page.getByRole('combobox', { name: 'From' }).selectOption('charge');
    await page.getByRole('combobox', { name: 'To', exact: true }).selectOption('approve');
    await expectUsable();
    await confirm('Move tokens in 4 instances');
    await expect.poll(() => at('approve'), WAIT).toBe(5);
    expect(await at('charge')).toBe(0);

    await selectAll('/processes?process=order&version=2&q=at:approve', 5);
    await button('Move…').click();
    await page.getByRole('combobox', { name: 'From' }).selectOption('approve');
    await button('Move tokens in 5 instances').waitFor();
    await page.keyboard.press('Escape');
  });

  it('erases a finished case after a preview', async () => {
    const post = async (path, body = {}) => (await send(server, 'POST', path, { body })).body;
    const { processInstanceKey } = await post('/process-instances', { processDefinitionId: 'order' });
    await post(`/process-instances/${processInstanceKey}/cancellation`);
    await selectAll(`/processes?q=key:${processInstanceKey} state:any`, 1);
    await button('Erase…').click();
    await page.getByText('Permanently erases 1 case with 0 called instances').waitFor();
    await button('Erase 1 case').click();
    await expect.poll(() => totalOf({ processInstanceKey }), WAIT).toBe(0);
  });

  it('deletes those selected instances that have ended', async () => {
    const all = await totalOf({ processDefinitionId: 'order' });
    const running = await totalOf({ processDefinitionId: 'order', state: 'ACTIVE' });
    await selectAll('/processes?q=process:order state:any', all);
    await button('Delete…').click();
    await page.getByText(`Skips ${running} of the ${all} selected.`).waitFor();
    await confirm(`Delete ${all - running} instances`);
    await page.getByRole('link', { name: 'View operation' }).click();
    await page
      .locator('.figures dd')
      .getByText(/completed/i)
      .waitFor();
    await expect.poll(() => totalOf({ processDefinitionId: 'order' }), WAIT).toBe(running);
  });

  it('sees the time zone, the broker, its partitions, a paused exporter and a backup', async () => {
    const management = new ManagementCalls(server.managementAddress);
    await management.post('/actuator/backups', { backupId: 7 });
    const backupState = async () => (await management.get('/actuator/backups/7')).body.state;
    await expect.poll(backupState, WAIT).toBe('COMPLETED');
    await page.getByRole('button', { name: /^Server: / }).click();
    await page.getByText(/^Shown in .*UTC/).waitFor();
    await page.getByRole('link', { name: 'Brokers, replicas, exporters and backups' }).click();
    await page.getByText('1 of 1 broker, 3 partitions').waitFor();
    await page.getByRole('row', { name: /^0 Up .* 1, 2, 3/ }).waitFor();
    await page.getByRole('row', { name: /^7 Completed/ }).waitFor();
    await management.post('/actuator/exporting/pause');
    await page.getByText('Exporting is paused').waitFor();
    await page.getByRole('region', { name: 'Exporters' }).getByText('Paused').first().waitFor();
    await expectUsable();
  });

  it('reads which history is missing, what to do about it, and which backup lacks it', async () => {
    const missingHistory = [{ partitionId: 2, from: null, until: '2026-03-01T12:00:00.000Z' }];
    const change = (path: string, changed: (body) => object) =>
      page.route(`**/v2/grevy/${path}`, async (route) => {
        await route.fulfill({ json: changed(await (await route.fetch()).json()) });
      });
    await new ManagementCalls(server.managementAddress).post('/actuator/exporting/resume');
    await change('health', (health) => ({ ...health, missingHistory }));
    await change('backups', () => ({
      hasStore: true,
      items: [{ backupId: 8, state: 'COMPLETED', startDate: null, failureReason: null, missingHistory }],
    }));
    await visit('/cluster');
    await page.reload();

    await page.getByText(/^History is incomplete: partition 2 before .*2026/).waitFor();
    await page
      .getByRole('row', { name: /^8 Completed, with incomplete history: partition 2 before/ })
      .waitFor();
    await expectUsable();
    await button('Details').click();
    await page.getByRole('dialog').getByText('grevy history restore').waitFor();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });
});
