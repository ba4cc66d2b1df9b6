/// <reference lib="dom" />
// A person whose start loses its response tries again, and gets one instance.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { startServer } from '@grevy/test-support/server/running-server';
import { button, expectUsable, Office, PIXEL } from './office.js';

const FORM = {
  id: 'claim',
  type: 'default',
  components: [
    { type: 'textfield', key: 'purpose', label: 'Purpose' },
    { type: 'filepicker', key: 'receipt', label: 'Receipt' },
  ],
};
const modelOf = (id) =>
  `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
  <process id="${id}" isExecutable="true">
    <startEvent id="start"><extensionElements><zeebe:formDefinition formId="claim" /></extensionElements></startEvent>
  </process></definitions>`;

describe.skipIf(CHROMIUM === undefined)('a start whose response is lost', () => {
  let server, browser, office;

  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    browser = await MonitorBrowser.start(server.restAddress);
    office = new Office(server, browser);
    await office.deployText('claim.form', JSON.stringify(FORM));
    for (const id of ['retried', 'reloaded', 'operated']) await office.deployText(`${id}.bpmn`, modelOf(id));
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  const instancesOf = async (processDefinitionId) =>
    (await office.post('/process-instances/search', { filter: { processDefinitionId } })).items;

  /** Fills in the form, and lets the server execute its start. */
  async function loseResponse(page, start) {
    await page.getByLabel('Purpose').fill('Hotel');
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: PIXEL });
    await page.route('**/v2/process-instances', (route) => route.fetch().then(() => route.abort()), {
      times: 1,
    });
    await start.click();
    await page.getByText('the process will not start twice').waitFor();
  }

  async function startFormOf(id) {
    const page = await office.pageOf('ana');
    await page.goto(`http://${server.restAddress}/tasklist/start/${id}`);
    await loseResponse(page, button(page, 'Start'));
    return page;
  }

  it('is repeated by the task list, with its document', async () => {
    const page = await startFormOf('retried');
    await button(page, 'Start').click();
    await page.getByText('Started: retried').waitFor();
    expect(await instancesOf('retried')).toHaveLength(1);
  });

  it('is recognized after a reload, which has changed the input', async () => {
    const page = await startFormOf('reloaded');
    await page.reload();
    await page.getByText('Your last attempt was not confirmed').waitFor();
    await page.getByLabel('Purpose').waitFor();
    await expectUsable(page, 'unconfirmed-start');
    await button(page, 'Start').click();
    await page.getByText('Your earlier attempt has started the process').waitFor();
    expect(await instancesOf('reloaded')).toHaveLength(1);
  });

  it('is repeated by the monitor', async () => {
    const page = await browser.open('/processes?process=operated');
    await page.getByRole('button', { name: 'Start instance…' }).click();
    const start = button(page.getByRole('dialog'), 'Start instance');
    await loseResponse(page, start);
    await start.click();
    await page.getByText('Instance started.').waitFor();
    expect(await instancesOf('operated')).toHaveLength(1);
  });
});
