// During an import, the monitor and the task list show the imported instances and say why nothing moves.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import { CHROMIUM, drawn, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { WAITING_ORDER, WAITING_PAYMENT } from '@grevy/test-support/models/waiting-orders';
import { applyState, exportState, importCall } from '@grevy/test-support/rest/import-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';

describe.skipIf(CHROMIUM === undefined)('a server that is on hold', () => {
  let server: RunningServer;
  let browser: MonitorBrowser;
  let orderKey: string;

  beforeAll(async () => {
    const source = await startEmbeddedApi({ partitionCount: 1, isReadable: false, isClockAdjustable: true });
    await send(source, 'PUT', '/clock', { body: { timestamp: Date.parse('2024-05-01T12:00:00Z') } });
    await deployed(source, WAITING_ORDER, 'order.bpmn');
    await deployed(source, WAITING_PAYMENT, 'payment.bpmn');
    const body = { processDefinitionId: 'order', variables: { id: 'a' } };
    orderKey = (await send(source, 'POST', '/process-instances', { body })).body.processInstanceKey;
    const state = await exportState(source);
    await source.stop();
    server = await startServer(['--ephemeral']);
    await applyState(server, state);
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it('adds no partitions', async () => {
    const body = JSON.stringify({ partitions: { count: 2 } });
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`http://${server.managementAddress}/actuator/cluster`, {
      method: 'PATCH',
      headers,
      body,
    });
    expect([response.status, await response.text()]).toEqual([
      409,
      expect.stringContaining('on hold for an import'),
    ]);
  });

  it('says so in the task list, which has the imported task', async () => {
    const page = await browser.openAddress('/tasklist/');
    await page.getByRole('textbox').first().fill('ada');
    await page.keyboard.press('Enter');
    await page.getByText('approve').first().waitFor();
    await page.getByText('Tasks cannot be changed while they are being moved').waitFor();
    expect(await seriousFindings(page)).toEqual([]);
  });

  it('says so in the monitor until the import is released', async () => {
    const page = await browser.open(`/processes/${orderKey}`);
    const banner = page.getByRole('status').filter({ hasText: 'The server is on hold for an import.' });
    await drawn(page);
    await page.getByText(/2024/).first().waitFor();
    await banner.getByRole('button', { name: 'Details' }).click();
    await page.getByRole('dialog').getByText('an administrator releases it').waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await importCall(server, 'release');
    await banner.waitFor({ state: 'detached' });
  });
});
