/// <reference lib="dom" />
// A requester with few permissions follows a link to a start form, gets a reference, and follows the request to its outcome.
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { send } from '@grevy/test-support/rest/rest-calls';
import { Company, signInAs } from '@grevy/test-support/server/company';
import { startServer } from '@grevy/test-support/server/running-server';
import { button, expectUsable, heading, Office } from './office.js';

const company = await Company.start();
const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const headers = company.headersOf('root', 'secret');
const ID = 'hr.経費-заявка.v1';
const FORM_ADDRESS = `/tasklist/start/${encodeURIComponent(ID)}`;
const UNTIDY = '<b>東京</b> محمد Donaudampfschifffahrtsgesellschaftskapitänsreisekostenabrechnung 2026';

const model = (id: string, name: string, formId: string) =>
  `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
  <process id="${id}" name="${name}" isExecutable="true">
    <startEvent id="start"><extensionElements><zeebe:formDefinition formId="${formId}" /></extensionElements></startEvent>
    <sequenceFlow id="a" sourceRef="start" targetRef="check" />
    <userTask id="check" name="Check the claim"><extensionElements><zeebe:userTask />
      <zeebe:assignmentDefinition candidateGroups='=if team = null then ["managers"] else team' /></extensionElements></userTask>
    <sequenceFlow id="b" sourceRef="check" targetRef="sign" />
    <userTask id="sign" name="Confirm the amount"><extensionElements><zeebe:userTask />
      <zeebe:assignmentDefinition assignee="ana" /></extensionElements></userTask>
    <sequenceFlow id="c" sourceRef="sign" targetRef="paid" /><endEvent id="paid" name="Claim paid" />
  </process></definitions>`;

describe.skipIf(CHROMIUM === undefined)('a requester', () => {
  let server, browser, ana, firstVersionKey;

  async function call(path, body?, method = 'POST', caller = headers) {
    const reply = await send(server, method, path, { headers: caller, body });
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  }
  async function deploy(files, api = server, tenantId = '<default>') {
    const body = new FormData();
    body.append('tenantId', tenantId);
    for (const [name, text] of Object.entries(files)) body.append('resources', new File([text], name));
    const options = { method: 'POST', headers: api === server ? headers : {}, body };
    return (await (await fetch(`http://${api.restAddress}/v2/deployments`, options)).json()).deployments;
  }
  const filesOf = (name: string) => ({
    'claim.bpmn': model(ID, name, 'claim'),
    'claim.form': JSON.stringify({
      id: 'claim',
      type: 'default',
      components: [{ type: 'textfield', key: 'taskContextDisplayName', label: 'Purpose' }],
    }),
  });
  const open = (path) => ana.goto(`http://${server.restAddress}${path}`);
  const link = (name, page = ana) =>
    page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name });

  beforeAll(async () => {
    server = await startServer(
      ['--ephemeral'],
      company.environment({
        CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
        [`${INITIAL}_USERS_0_USERNAME`]: 'root',
        [`${INITIAL}_USERS_0_PASSWORD`]: 'secret',
        [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'root',
      }),
    );
    browser = await MonitorBrowser.start(server.restAddress, company.providerUrl);
    const deployments = await deploy(filesOf('Expense claim'));
    firstVersionKey = deployments.find((each) => each.processDefinition).processDefinition
      .processDefinitionKey;
    await deploy({
      'a.bpmn': model('payroll', 'Payroll', 'claim'),
      'b.bpmn': model('leave', 'Leave', 'missing'),
    });
    await company.addUser(server, headers, { username: 'ana', name: 'Ana Souza', password: 'secret' });
    await company.addUser(server, headers, { username: 'ben', name: 'Ben Okafor', password: 'secret' });
    await call('/groups', { groupId: 'managers', name: 'Team managers' });
    for (const member of ['users/ana', 'users/ben', 'groups/managers'])
      await call(`/tenants/<default>/${member}`, undefined, 'PUT');
    const grant = (resourceType, resource, ...permissionTypes) =>
      call('/authorizations', {
        ownerType: 'USER',
        ownerId: 'ana',
        resourceType,
        ...resource,
        permissionTypes,
      });
    await grant('COMPONENT', { resourceId: 'tasklist' }, 'ACCESS');
    await grant('USER_TASK', { resourcePropertyName: 'assignee' }, 'READ', 'COMPLETE');
    await grant('PROCESS_DEFINITION', { resourceId: '*' }, 'READ_PROCESS_DEFINITION');
    for (const resourceId of [ID, 'leave', 'regional'])
      await grant('PROCESS_DEFINITION', { resourceId }, 'CREATE_PROCESS_INSTANCE');
    ana = await browser.openAddress(FORM_ADDRESS);
    await signInAs(ana, 'ana', 'secret');
  });
  afterEach(() =>
    expect(browser.takeProblems().filter((each) => !/status of 40[14]/.test(each))).toEqual([]),
  );
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
  });

  it('signs in at a start form, which keeps its version, and follows the request live', async () => {
    await ana.getByLabel('Purpose').fill('Trip to Lisbon');
    await button(ana, 'Signed in as Ana Souza').waitFor();
    expect(await ana.locator('.top a:not(.brand)').allTextContents()).toEqual([
      'Tasks',
      'Start',
      'My requests',
    ]);
    await deploy(filesOf('Travel expenses'));
    await expect
      .poll(() => ana.locator('[data-row]').allTextContents())
      .toEqual(['Leave', 'Travel expenses']);
    await expectUsable(ana, 'start-form');
    await button(ana, 'Start').click();

    await heading(ana, 'Trip to Lisbon');
    const [{ processInstanceKey, processDefinitionKey }] = (await call('/process-instances/search')).items;
    expect(processDefinitionKey).toBe(firstVersionKey);
    const page = ana.locator('.page');
    expect(await page.locator('.reference').textContent()).toBe(processInstanceKey);
    expect(await link('My requests').getAttribute('aria-current')).toBe('page');
    await page.getByText('Waiting for Team managers').waitFor();
    await expectUsable(ana, 'request');

    const [{ userTaskKey }] = (await call('/user-tasks/search')).items;
    await call(`/user-tasks/${userTaskKey}/assignment`, { assignee: 'ben' });
    await page.getByText('With Ben Okafor').waitFor();
    await call(`/user-tasks/${userTaskKey}/completion`);
    await page.getByText('Your turn').waitFor();
    await expectUsable(ana, 'own-task');
    await page.getByRole('link', { name: 'Open the task' }).click();
    await heading(ana, /Confirm the amount|Trip to Lisbon/);
    await ana.locator('[data-submit]').click();
    await ana.locator('.invitation').waitFor();
    await expectUsable(ana, 'empty-inbox');
    await ana.locator('.invitation').getByRole('link', { name: 'My requests' }).click();
    await ana.locator('[data-row]').getByText('Claim paid').waitFor();
  });

  it('is named in the monitor, whose search finds the reference as it is read out', async () => {
    const [{ processInstanceKey }] = (await call('/process-instances/search')).items;
    const page = await browser.open('');
    await signInAs(page, 'root', 'secret');
    await page.locator('.search input').fill(processInstanceKey.replace(/\d{4}(?=\d)/g, '$& '));
    await page.getByRole('option', { name: 'process instance' }).click();
    await page.getByText('Requested by Ana Souza').waitFor();
    await expectUsable(page, 'monitor');
    await page.close();
  });

  it('pages and searches through their own requests only', async () => {
    const start = (variables, caller = company.headersOf('ana', 'secret')) =>
      call(
        '/process-instances',
        { processDefinitionId: ID, tenantId: '<default>', variables },
        'POST',
        caller,
      );
    for (let count = 0; count < 50; count++) await start(count % 5 === 4 ? {} : { claimId: `C-${count}` });
    await call(`/process-instances/${(await start({ claimId: 'C-50' })).processInstanceKey}/cancellation`);
    await start({ taskContextDisplayName: UNTIDY, team: 7 });
    const foreign = await start({ claimId: 'Of somebody else' }, headers);
    await open('/tasklist/requests');
    const rows = ana.locator('[data-row]');
    await rows.first().getByText(UNTIDY).waitFor();
    await expectUsable(ana, 'requests');
    await rows.first().click();
    await ana.getByText('A technical problem is holding up your request.').waitFor();
    await expectUsable(ana, 'delayed');
    await button(ana, 'Older requests').click();
    await expect.poll(() => rows.count()).toBe(3);
    await ana.getByRole('searchbox').fill('c-50');
    await expect.poll(() => rows.allTextContents()).toEqual([expect.stringMatching(/^C-50Canceled/)]);
    await open(`/tasklist/requests/${foreign.processInstanceKey}`);
    await heading(ana, 'This request does not exist, or it is not yours.');
  });

  it('is led from the address of an old version, and told what cannot be started', async () => {
    await open(`/tasklist/processes/${firstVersionKey}`);
    await heading(ana, 'Travel expenses');
    expect(new URL(ana.url()).pathname).toBe(FORM_ADDRESS);
    for (const path of ['start/payroll', 'start/unknown', 'start/leave?tenant=other', 'processes/1']) {
      await open(`/tasklist/${path}`);
      await heading(ana, 'You cannot start this process.');
    }
    await open('/tasklist/start/leave');
    await ana.getByText('This form cannot be shown').waitFor();
    expect(await button(ana, 'Start').isDisabled()).toBe(true);
  });

  it('chooses the tenant if the address names none, and the process is in several', async () => {
    for (const tenantId of ['north', 'south']) {
      await call('/tenants', { tenantId, name: tenantId });
      for (const name of ['root', 'ana']) await call(`/tenants/${tenantId}/users/${name}`, undefined, 'PUT');
      await deploy(
        { ...filesOf(''), 'claim.bpmn': model('regional', 'Regional claim', 'claim') },
        server,
        tenantId,
      );
    }
    await open('/tasklist/start/regional');
    await ana.getByRole('link', { name: 'Regional claim (south)' }).click();
    await ana.getByLabel('Purpose').fill('Ferry');
    expect(new URL(ana.url()).search).toBe('?tenant=south');
    await button(ana, 'Start').click();
    await heading(ana, 'Ferry');
    expect((await call('/process-instances/search', { filter: { tenantId: 'south' } })).items).toHaveLength(
      1,
    );
  });

  it('finds their requests again on a server without a sign-in', async () => {
    const other = await startServer(['--ephemeral']);
    onTestFinished(() => other.stop());
    const otherBrowser = await MonitorBrowser.start(other.restAddress);
    onTestFinished(() => otherBrowser.close());
    await deploy(filesOf('Expense claim'), other);
    await send(other, 'POST', '/process-instances', { body: { processDefinitionId: ID } });
    const mara = await new Office(other, otherBrowser).pageOf('mara');
    await link('Start', mara).click();
    await mara.getByRole('link', { name: 'Expense claim' }).click();
    await mara.getByLabel('Purpose').fill('Hotel');
    await button(mara, 'Start').click();
    await heading(mara, 'Hotel');
    await mara.evaluate(() => localStorage.setItem('grevy-language', 'de'));
    await mara.reload();
    await expect
      .poll(() => mara.locator('[data-row]').allTextContents())
      .toEqual([expect.stringMatching(/^HotelIn Bearbeitung/)]);
    await expectUsable(mara, 'open-server');
  });
});
