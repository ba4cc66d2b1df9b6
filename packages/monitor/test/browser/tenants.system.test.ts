// With multi-tenancy, the server rejects a deployment, a start, a message or a signal that names no tenant.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { dropFile } from '@grevy/test-support/browser/drop-file';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company, signInAs } from '@grevy/test-support/server/company';
import { startServer } from '@grevy/test-support/server/running-server';

const company = await Company.start();
const headers = company.headersOf('root', 'secret');
const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const STEPS = ['start', 'first', 'second', 'third', 'signal'];
const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
  <message id="m" name="paid"><extensionElements><zeebe:subscription correlationKey='="k"' /></extensionElements></message>
  <signal id="s" name="counted" />
  <process id="order" isExecutable="true">
    <startEvent id="start" />
    <receiveTask id="first" messageRef="m" /><receiveTask id="second" messageRef="m" /><receiveTask id="third" messageRef="m" />
    <intermediateCatchEvent id="signal"><signalEventDefinition signalRef="s" /></intermediateCatchEvent>
    ${STEPS.slice(1)
      .map((id, at) => `<sequenceFlow id="to-${id}" sourceRef="${STEPS[at]}" targetRef="${id}" />`)
      .join('')}
  </process></definitions>`;
const decisionOf = (
  name,
) => `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="d">
  <decision id="risk" name="${name}"><literalExpression><text>1</text></literalExpression></decision></definitions>`;

describe.skipIf(CHROMIUM === undefined)('the monitor with multi-tenancy', () => {
  let server, browser;

  beforeAll(async () => {
    server = await startServer(
      ['--ephemeral'],
      company.environment({
        GREVY_MONITOR_PLAY: 'true',
        ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
        CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
        [`${INITIAL}_USERS_0_USERNAME`]: 'root',
        [`${INITIAL}_USERS_0_PASSWORD`]: 'secret',
        [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'root',
      }),
    );
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
  });

  it.each([
    ['<default>', false],
    ['north', true],
  ])('deploys, starts and completes an instance in %s (one of several: %s)', async (tenantId, isChosen) => {
    if (isChosen) {
      await send(server, 'POST', '/tenants', { headers, body: { tenantId, name: tenantId } });
      await send(server, 'PUT', `/tenants/${tenantId}/users/root`, { headers });
    }
    const page = await browser.openAddress('/operate/messages');
    const dialog = page.getByRole('dialog');
    const open = async (path) => {
      await page.goto(`http://${server.restAddress}/operate/${path}`);
      await page.getByRole('banner').getByText('root').first().waitFor();
    };
    const click = (name, within = page) => within.getByRole('button', { name, exact: true }).click();
    const choose = async (verb) => {
      if (!isChosen) return;
      await dialog.getByRole('combobox').selectOption(tenantId);
      await click(verb, dialog);
    };
    const found = async (entity, filter) =>
      (
        await send(server, 'POST', `/${entity}/search`, {
          headers,
          body: { filter: { tenantId, ...filter } },
        })
      ).body.items;
    const awaitsMessageAt = (elementId) =>
      expect.poll(() => found('message-subscriptions', { elementId })).toHaveLength(1);
    await signInAs(page, 'root', 'secret');
    await page.getByRole('banner').getByText('root').first().waitFor();

    await dropFile(page, 'order.bpmn', MODEL);
    await choose('Deploy');
    await click('Start instance…');
    expect((await dialog.textContent()).includes('ZEEBE_DEFAULT_TENANT_ID=north')).toBe(isChosen);
    await click('Start instance', dialog);
    await awaitsMessageAt('first');
    const [{ processInstanceKey }] = await found('process-instances');

    await open('messages?name=paid&key=k');
    await click('Publish…');
    await choose('Continue');
    await click('Publish', dialog);
    await awaitsMessageAt('second');

    await open(`processes/${processInstanceKey}?play=on`);
    await click('Publish');
    await awaitsMessageAt('third');

    await open(`processes/${processInstanceKey}`);
    await click('Publish message…');
    await click('Publish', dialog);
    await click('Broadcast signal…');
    await click('Broadcast', dialog);

    await expect.poll(() => found('process-instances', { state: 'COMPLETED' })).toHaveLength(1);
  });

  describe('with the same IDs in two tenants', () => {
    let page;
    const open = (path) => page.goto(`http://${server.restAddress}/operate/${path}`);
    const click = (name) => page.getByRole('button', { name, exact: true }).click();
    const dialogText = () => page.getByRole('dialog').textContent();
    const post = (path, body) => send(server, 'POST', path, { headers, body });

    beforeAll(async () => {
      await post('/tenants', { tenantId: 'south', name: 'south' });
      await send(server, 'PUT', '/tenants/south/users/root', { headers });
      page = await browser.openAddress('/operate');
      await signInAs(page, 'root', 'secret');
      await page.getByRole('banner').getByText('root').first().waitFor();
      for (const [tenantId, name] of [
        ['<default>', 'Usual risk'],
        ['south', 'Southern risk'],
      ]) {
        await deployed(server, MODEL.replace('"order"', '"refund"'), 'refund.bpmn', headers, tenantId);
        await deployed(server, decisionOf(name), 'risk.dmn', headers, tenantId);
        await post('/process-instances', { processDefinitionId: 'refund', tenantId });
        await post('/process-instances', { processDefinitionId: 'refund', tenantId });
      }
    });

    it.each([
      ['Cancel…', 'cancel'],
      ['Retry…', 'resolve'],
    ])('names the tenant in the command of %s', async (button, verb) => {
      await open('processes?process=refund&tenant=south');
      await page.locator('tbody').getByRole('checkbox').first().check();
      await click('Select all 2');
      await click(button);
      expect(await dialogText()).toContain(`grevy ${verb} process:refund tenant:south`);
    });

    it('names the default tenant in commands too', async () => {
      await open('processes?process=refund');
      await click('Start instance…');
      expect(await dialogText()).toContain("ZEEBE_DEFAULT_TENANT_ID='<default>' grevy create");
    });

    it('names the tenant in the command of a migration', async () => {
      await deployed(
        server,
        MODEL.replace('"order"', '"refund" name="refund"'),
        'refund.bpmn',
        headers,
        'south',
      );
      await open('processes?process=refund&tenant=south');
      await click('Migrate…');
      await expect.poll(dialogText).toContain('grevy migrate process:refund version:1 tenant:south --to 2');
    });

    it('opens the process of the suggested tenant', async () => {
      await open('');
      await page.getByRole('banner').getByRole('combobox').fill('refund');
      const option = page.getByRole('option', { name: /refund · south/ });
      await expect.poll(() => option.count()).toBe(1);
      await option.click();
      await page.getByRole('heading', { name: 'refund · south' }).waitFor();
    });

    it('shows the rules of the chosen tenant', async () => {
      await open('decisions');
      for (const name of ['Southern risk', 'Usual risk']) {
        const label = await page.getByRole('option', { name }).textContent();
        await page.getByLabel('Decision', { exact: true }).selectOption({ label });
        await expect.poll(() => page.locator('.decision-logic h2').textContent()).toContain(name);
      }
    });

    it('proposes a job policy for a tenant that the user has', async () => {
      await post('/users', { username: 'sam', password: 'a long secret' });
      await send(server, 'PUT', '/tenants/south/users/sam', { headers });
      for (const [resourceType, ...permissionTypes] of [
        ['COMPONENT', 'ACCESS'],
        ['PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE', 'SUSPEND_PROCESS_INSTANCE'],
      ])
        await post('/authorizations', {
          ownerType: 'USER',
          ownerId: 'sam',
          resourceId: '*',
          resourceType,
          permissionTypes,
        });
      page = await browser.openAddress('/operate/jobs');
      await signInAs(page, 'sam', 'a long secret');
      await page.getByRole('banner').getByText('sam').first().waitFor();
      await click('New policy…');
      expect(await page.getByRole('dialog').getByLabel('Tenant').inputValue()).toBe('south');
    });
  });
});
