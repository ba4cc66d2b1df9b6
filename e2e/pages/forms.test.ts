/// <reference lib="dom" />
// Forms in a browser: those that cannot be shown, their language, and their styles.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startServer } from '@grevy/test-support/server/running-server';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { button, Office } from './office.js';

let directory, server, browser, office, page;

const NAME = { type: 'textfield', key: 'name', label: 'Name' };

/** Opens a new task with this form. */
async function openForm(id, task, variables = {}) {
  await office.deployTask(id, task);
  const key = await office.start(id, variables);
  await office.openTask(page, key);
  return key;
}

describe.skipIf(CHROMIUM === undefined)('forms', { timeout: 120_000 }, () => {
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-forms-'));
    server = await startServer(['--data', directory]);
    browser = await MonitorBrowser.start(server.restAddress);
    office = new Office(server, browser);
    page = await office.pageOf('mara');
  }, 120_000);
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    await rm(directory, { recursive: true, force: true });
  });

  describe('a form that cannot be shown', () => {
    it.each([
      ['unknown', { components: [{ type: 'signature', key: 'name' }] }],
      [
        'missing',
        { isNative: false, extensions: '<zeebe:formDefinition formKey="camunda-forms:bpmn:none" />' },
      ],
    ])('cannot be completed: %s', async (id, task) => {
      const key = await openForm(id, task);
      await page.getByText('This form cannot be shown').waitFor();
      expect(await button(page, 'Complete').isDisabled()).toBe(true);
      await page.keyboard.press('Control+Enter');

      const monitor = await browser.open(`/processes/${key}`);
      await button(monitor, 'Complete task…').click();
      await monitor.getByText('This form cannot be shown').waitFor();
      expect(await button(monitor, 'Complete task').isDisabled()).toBe(true);
      await button(monitor, 'Enter variables as JSON').click();
      expect(await button(monitor, 'Complete task').isEnabled()).toBe(true);
      await monitor.close();
      expect(await office.task(key)).toMatchObject({ state: 'CREATED', assignee: null });
    });

    it('cannot be completed while it loads, or if it fails to load', async () => {
      let fail;
      const requested = new Promise((resolve) => (fail = resolve));
      await page.route('**/form-viewer-*.js', fail);
      await openForm('slow', { components: [NAME] });
      const route = await requested;
      expect(await button(page, 'Complete').isDisabled()).toBe(true);
      await route.abort();
      await page.getByText('It could not be loaded').waitFor();
      expect(await button(page, 'Complete').isDisabled()).toBe(true);
      await page.unrouteAll();
      await page.reload();
      await page.getByLabel('Name').waitFor();
      await expect.poll(() => button(page, 'Complete').isEnabled()).toBe(true);
    });

    it('starts no process', async () => {
      await office.deployText(
        'formless.bpmn',
        `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
          <process id="formless" isExecutable="true"><startEvent id="start">
            <extensionElements><zeebe:formDefinition formId="none" /></extensionElements>
          </startEvent></process>
        </definitions>`,
      );
      await page.getByRole('link', { name: 'Start a process' }).click();
      await page.getByRole('link', { name: 'formless' }).click();
      await page.getByText('It is not deployed').waitFor();
      expect(await button(page, 'Start').isDisabled()).toBe(true);
    });
  });
});
