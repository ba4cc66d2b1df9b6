/// <reference lib="dom" />
// An operator migrates more instances than the audit log loads, takes a changed condition, and finds the change again.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  MonitorBrowser,
  NARROW,
  skipUndo,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { drawProcess } from '@grevy/test-support/untidy-data/draw.mjs';

const WAIT = { timeout: 25_000 };
const INSTANCES = 106;

const release = (condition: string) =>
  drawProcess({
    id: 'release',
    name: 'Release',
    nodes: [
      { type: 'startEvent', id: 'start', name: 'Start', at: [0, 0] },
      {
        type: 'intermediateCatchEvent',
        id: 'approved',
        name: 'Approved',
        at: [1, 0],
        body: `<bpmn:conditionalEventDefinition><bpmn:condition xsi:type="bpmn:tFormalExpression">${condition}</bpmn:condition></bpmn:conditionalEventDefinition>`,
      },
    ],
    flows: [['start', 'approved']],
  });

let server: RunningServer;
let browser: MonitorBrowser;

const post = async (path: string, body: object) => (await send(server, 'POST', path, { body })).body;
const totalOf = async (state: string) =>
  (await post('/process-instances/search', { filter: { state } })).page.totalItems;

async function expectUsable(page: Page): Promise<void> {
  expect(await seriousFindings(page)).toEqual([]);
  await page.setViewportSize(NARROW);
  await expect.poll(() => widerThanScreen(page), WAIT).toEqual([]);
  await page.setViewportSize(WIDE);
}

describe.skipIf(CHROMIUM === undefined)('an operator who migrates', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral'], { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3' });
    await deployed(server, release('=isAproved = true'));
    for (let count = 0; count < INSTANCES; count += 1)
      await post('/process-instances', { processDefinitionId: 'release', variables: { isApproved: true } });
    await deployed(server, release('=isApproved = true'));
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it('is told of a changed condition, and takes the new one', async () => {
    await expect.poll(() => totalOf('ACTIVE'), WAIT).toBe(INSTANCES);
    const page = await browser.open('/processes?process=release');
    await page.getByRole('button', { name: 'Migrate…' }).click();

    await page
      .getByText(`In ${INSTANCES} instances, 'approved' keeps the condition '=isAproved = true'`)
      .waitFor();
    await expectUsable(page);
    await page.getByLabel('Use the target’s definition').check();
    await page.getByRole('button', { name: `Migrate ${INSTANCES} instances` }).click();
    await skipUndo(page);

    await expect.poll(() => totalOf('COMPLETED'), WAIT).toBe(INSTANCES);
    expect(browser.takeProblems()).toEqual([]);
  });

  it('reads the true count in the audit log, and filters it', async () => {
    const page = await browser.open('/operations');
    const migrations = page.getByRole('cell', { name: `Migrate instance ${INSTANCES} times` });
    const deployments = page.getByRole('cell', { name: /^Deploy/ });
    const nothing = page.getByText('No entries match the filter.');
    await migrations.waitFor();
    await deployments.first().waitFor();
    await expectUsable(page);

    await page.getByRole('combobox', { name: 'Process', exact: true }).selectOption('Release');
    await deployments.first().waitFor({ state: 'detached' });
    await migrations.waitFor();

    await page.getByLabel('To', { exact: true }).fill('2020-01-01T12:00');
    await nothing.waitFor();
    await page.getByRole('button', { name: 'Clear' }).click();
    await migrations.waitFor();

    await page.getByLabel('User', { exact: true }).fill('nobody');
    await page.keyboard.press('Enter');
    await nothing.waitFor();
    expect(browser.takeProblems()).toEqual([]);
  });

  it('sees the token at a task that was added as text, and creates its job anew', async () => {
    const task = (type: string) => `<bpmn:serviceTask id="mail" name="Send the mail">
      <bpmn:extensionElements><zeebe:taskDefinition type="${type}"/></bpmn:extensionElements></bpmn:serviceTask>
      <bpmn:sequenceFlow id="to-mail" sourceRef="start" targetRef="mail"/>`;
    const second =
      '<bpmn:process id="second" isExecutable="true"><bpmn:startEvent id="other"/></bpmn:process>';
    const model = (type: string) =>
      release('=isApproved').replace('</bpmn:process>', `${task(type)}$&${second}`);
    expect(await (await deployed(server, model('emial'))).text()).toContain(
      "does not show 'mail', 'to-mail'",
    );
    await post('/process-instances', { processDefinitionId: 'release' });
    await deployed(server, model('email'));
    await expect.poll(() => totalOf('ACTIVE'), WAIT).toBe(1);

    const page = await browser.open('/processes?process=release');
    await page.locator('.djs-overlays[data-container-id=mail]').getByText('1').waitFor();
    await page.getByRole('button', { name: 'Migrate…' }).click();
    await page.getByText("In 1 instance, 'mail' keeps the job type 'emial'").waitFor();
    await page.getByLabel('Create the job anew').check();
    await page.getByRole('button', { name: 'Migrate 1 instance' }).click();
    await skipUndo(page);

    await expect
      .poll(async () => (await post('/jobs/search', { filter: { type: 'email' } })).items, WAIT)
      .toHaveLength(1);
    await (await browser.open('/processes?process=second')).locator('[data-element-id=other]').waitFor();
    expect(browser.takeProblems()).toEqual([]);
  });

  it('is told of a variable that the target writes in a passed step', async () => {
    const first = 'process bill\n start: startEvent\n pack: serviceTask type=pack\n f1: start -> pack';
    const second = `${first.replace('-> pack', '-> addTax')}
      addTax: scriptTask script="=net * 1.19" result=gross
      charge: serviceTask type=charge in.cents="=gross * 100"
      f2: addTax -> pack
      f3: pack -> charge`;
    await deployed(server, modelToXml(first));
    for (const variables of [{}, {}, { gross: 1 }])
      await post('/process-instances', { processDefinitionId: 'bill', variables });
    await deployed(server, modelToXml(second));

    const page = await browser.open('/processes?process=bill');
    await page.getByRole('button', { name: 'Migrate…' }).click();

    await page.getByText("In 2 instances, 'gross' is missing. The target reads it at 'charge'").waitFor();
    await expectUsable(page);
    expect(browser.takeProblems()).toEqual([]);
  });

  it('has to accept a join that would get no token', async () => {
    const branch = (id: string) =>
      `\n ${id}: serviceTask type=${id}\n to-${id}: start -> ${id}\n from-${id}: ${id} -> join`;
    const hiring = `process hiring\n start: startEvent\n join: parallelGateway${branch('laptop')}${branch('badge')}`;
    await deployed(server, modelToXml(hiring));
    const { processInstanceKey } = await post('/process-instances', { processDefinitionId: 'hiring' });
    await deployed(server, modelToXml(hiring + branch('parking')));
    await send(server, 'GET', '/grevy/running-versions?tenantId=<default>');
    const page = await browser.open('/processes?process=hiring');
    await page.getByRole('button', { name: 'Migrate…' }).click();

    const warning = page.getByRole('group', { name: 'Tokens that do not fit' });
    await warning.getByText("The join 'join' would wait for ever").waitFor();
    await warning.getByText(`grevy modify ${processInstanceKey} --activate parking`).waitFor();
    await expectUsable(page);
    await page.getByText('0 of 1 instance can be migrated.').waitFor();
    expect(await page.getByRole('button', { name: 'Migrate instances' }).isDisabled()).toBe(true);

    await warning.getByLabel('Migrate in spite of stuck-join:join:parking').check();
    await page.getByRole('button', { name: 'Migrate 1 instance' }).click();
    const versionOf = async () =>
      (await send(server, 'GET', `/process-instances/${processInstanceKey}`)).body.processDefinitionVersion;
    await expect.poll(versionOf, { timeout: 30_000 }).toBe(2);
    expect(browser.takeProblems()).toEqual([]);
  });
});
