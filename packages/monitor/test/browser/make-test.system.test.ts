// An instance that ran on a server becomes a test that passes: a click, and the command that stands beside it.
import { execFile } from 'node:child_process';
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ENTRIES } from '@grevy/test-support/processes/run-program';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { Shop } from '@grevy/test-support/browser/shop';

const MODULES = fileURLToPath(new URL('../../../../node_modules', import.meta.url));

let server: RunningServer;
let shop: Shop;
let browser: MonitorBrowser;
let folder: string;

describe.skipIf(CHROMIUM === undefined)('an instance in the monitor', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    shop = new Shop(server);
    await shop.deploy('shipping.bpmn', 'order.bpmn');
    browser = await MonitorBrowser.start(server.restAddress);
    folder = await mkdtemp(join(tmpdir(), 'grevy-make-test-'));
    await symlink(MODULES, join(folder, 'node_modules'));
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
    await rm(folder, { recursive: true });
  });

  /** In the folder of somebody who writes tests. */
  async function run(...command: readonly string[]): Promise<string> {
    const kept = Object.entries(process.env).filter(([name]) => !/^(npm_|node_|vitest)/i.test(name));
    const env = { ...Object.fromEntries(kept), NO_COLOR: '1' };
    return (await promisify(execFile)(process.execPath, command, { cwd: folder, env })).stdout;
  }

  it('is downloaded, and replayed as a test that passes', async () => {
    // Given
    const key = await shop.start('order', { orderId: 'A-1', total: 129.9 });
    await shop.complete('check-stock', { isThere: true });
    await shop.fail('charge-card', 'Card service answered 503 Service Unavailable');
    const page = await browser.open(`/processes/${key}`);

    // When
    await page.getByRole('button', { name: 'Develop' }).click();
    await page.getByRole('button', { name: 'Make a test…' }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download' }).click(),
    ]);
    await download.saveAs(join(folder, download.suggestedFilename()));
    const shown = await page.getByText('grevy replay').first().innerText();
    const [program, ...words] = shown.split(' ');
    expect(program).toBe('grevy');
    await run(ENTRIES.grevy, ...words);

    // Then
    expect(await run('node_modules/vitest/vitest.mjs', 'run')).toContain('1 passed');
    expect(browser.takeProblems()).toEqual([]);
    await page.close();
  });

  it('says why it cannot become a test', async () => {
    const key = await shop.start('order', { orderId: 'A-2' });
    const active = { processInstanceKey: key, elementId: 'check-stock' };
    const { items } = await shop.post<{ items: readonly { elementInstanceKey: string }[] }>(
      '/element-instances/search',
      { filter: active },
    );
    await shop.post(`/process-instances/${key}/modification`, {
      activateInstructions: [{ elementId: 'reserve' }],
      terminateInstructions: [{ elementInstanceKey: items[0]?.elementInstanceKey }],
    });
    const page = await browser.open(`/processes/${key}`);
    await page.getByRole('button', { name: 'Develop' }).click();
    await page.getByRole('button', { name: 'Make a test…' }).click();
    await page.getByText('Somebody has moved its tokens or migrated it.').waitFor();
    expect(await page.getByRole('button', { name: 'Download' }).isDisabled()).toBe(true);
    browser.takeProblems();
    await page.close();
  });
});
