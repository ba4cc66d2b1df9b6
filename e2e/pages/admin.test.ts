// An administrator sets people up on the admin page, and they use the task list and the monitor with what they were given.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startServer } from '@grevy/test-support/server/running-server';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company, SIGN_IN_KIND, signInAs } from '@grevy/test-support/server/company';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  drawn,
  MonitorBrowser,
  NARROW,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { button, heading } from './office.js';

const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const company = await Company.start();
const HAS_PASSWORDS = SIGN_IN_KIND === 'passwords';
const NAME =
  '<img src=x onerror=alert(1)> 山田太郎 محمد Wolfeschlegelsteinhausenbergerdorffvoralternwarengewissenhaft';
const NO_DIAGRAM = 'you lack the permission READ_PROCESS_DEFINITION';

describe.skipIf(CHROMIUM === undefined)('with authorizations', () => {
  let server;
  let browser;
  let headers;
  const instanceKeys = {};

  async function manage(method, path, body?) {
    const reply = await send(server, method, path, { headers, body });
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  }
  const grant = (ownerId, resourceType, resourceId, ...permissionTypes) =>
    manage('POST', '/authorizations', {
      ownerType: 'USER',
      ownerId,
      resourceType,
      resourceId,
      permissionTypes,
    });

  async function signIn(username, path) {
    const page = await browser.openAddress(path);
    await signInAs(page, username, 'a secret');
    return page;
  }

  beforeAll(async () => {
    server = await startServer(
      ['--ephemeral'],
      company.environment({
        [`${INITIAL}_USERS_0_USERNAME`]: 'root',
        [`${INITIAL}_USERS_0_PASSWORD`]: 'a secret',
        [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'root',
      }),
    );
    headers = company.headersOf('root', 'a secret');
    browser = await MonitorBrowser.start(server.restAddress, company.providerUrl);
    const components = [{ type: 'textfield', key: 'remark', label: 'Remark' }];
    await deployed(
      server,
      JSON.stringify({ id: 'review', type: 'default', components }),
      'review.form',
      headers,
    );
    for (const id of ['leave', 'salary']) {
      const model = `process ${id}
        start: startEvent
        ${id}-review: userTask native=true formId=review candidateGroups=${id}-team
        f1: start -> ${id}-review`;
      await deployed(server, modelToXml(model), `${id}.bpmn`, headers);
      instanceKeys[id] = (
        await manage('POST', '/process-instances', { processDefinitionId: id, variables: { days: 3 } })
      ).processInstanceKey;
    }
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
  });

  it('a reader of one process sees only that one, and is told why there is no diagram', async () => {
    await company.addUser(server, headers, { username: 'rita', password: 'a secret' });
    await grant('rita', 'COMPONENT', 'operate', 'ACCESS');
    await grant('rita', 'PROCESS_DEFINITION', 'leave', 'READ_PROCESS_INSTANCE');
    const page = await signIn('rita', '/admin');
    await page.getByText('It needs the permission ACCESS on the component admin.').waitFor();
    const open = (path) => page.goto(`http://${server.restAddress}/operate${path}`);

    await open('');
    await page.locator('.process-name').waitFor();
    expect(await page.locator('main').innerText()).not.toContain('salary');
    await page.locator('.process-name').click();
    await page.getByText(NO_DIAGRAM).waitFor();
    await page.locator('.instances [data-row]').waitFor();
    await open(`/processes/${instanceKeys.leave}`);
    await page.getByText(NO_DIAGRAM).waitFor();
    await page.getByText('days').first().waitFor();
    await open(`/processes/${instanceKeys.salary}`);
    await page.getByText('READ_PROCESS_INSTANCE').waitFor();
    await open('/processes?process=salary');
    await page.getByText('READ_PROCESS_INSTANCE on PROCESS_DEFINITION salary').waitFor();

    await grant('rita', 'PROCESS_DEFINITION', '*', 'READ_PROCESS_DEFINITION');
    await open('/processes?process=leave');
    await drawn(page);
    await page.context().close();
  });

  it('an administrator sets up a task worker, who then does a task', async () => {
    const page = await signIn('root', '/identity');
    const dialog = page.getByRole('dialog');
    const submit = async (name) => {
      await button(dialog, name).click();
      await dialog.waitFor({ state: 'detached' });
    };
    await page.getByRole('heading', { level: 1, name: 'Ready roles' }).waitFor();
    expect(new URL(page.url()).pathname).toBe('/admin');
    await page.getByRole('link', { name: 'Users', exact: true }).click();
    if (HAS_PASSWORDS) {
      await button(page, 'New user…').click();
      await dialog.getByLabel('Username').fill('ann');
      await dialog.getByLabel('Name', { exact: true }).fill(NAME);
      await dialog.getByLabel('Password', { exact: true }).fill('1');
      await dialog.getByLabel('Repeat the password').fill('1');
      await dialog.getByText('Use at least 8 characters.').waitFor();
      expect(await button(dialog, 'Create').isDisabled()).toBe(true);
      await dialog.getByLabel(/^Password/).fill('a secret');
      await dialog.getByLabel('Repeat the password').fill('a secret');
      await submit('Create');
    } else {
      await company.addUser(server, headers, { username: 'ann', password: 'a secret', name: NAME });
      await page.getByLabel('Name or username').fill('ann');
      await page.getByRole('link', { name: NAME }).click();
    }
    await heading(page, NAME);

    await page.getByRole('link', { name: 'Groups' }).click();
    await button(page, 'New group…').click();
    await dialog.getByLabel('ID').fill('leave-team');
    await submit('Create');
    await button(page, 'Add member…').click();
    await dialog.getByLabel('Username').fill('anna');
    await button(dialog, 'Add').click();
    await dialog
      .getByText(HAS_PASSWORDS ? "the user 'anna' does not exist" : "with the username 'anna'")
      .waitFor();
    browser.takeProblems();
    await dialog.getByLabel(/^Username/).fill('ann');
    await submit('Add');
    await button(page, 'Add to…').click();
    await dialog.getByLabel('ID').fill('task-worker');
    await submit('Add');
    await button(page, 'Grant…').click();
    expect(await seriousFindings(page)).toEqual([]);
    await dialog.getByLabel('Kind of resource').selectOption('Web pages');
    await dialog.getByLabel('Which').selectOption('The task list');
    await submit('Grant');

    await page.getByRole('link', { name: /^user .* \(ann\)$/ }).click();
    const may = page.getByRole('region', { name: 'What this user may do' });
    await may.getByRole('row', { name: 'The task list open group leave-team' }).waitFor();
    await page.setViewportSize(NARROW);
    await button(page, 'Switch theme').click();
    // The colours of buttons fade into the other theme.
    await page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
    expect([await seriousFindings(page), await widerThanScreen(page)]).toEqual([[], []]);
    await page.setViewportSize(WIDE);
    expect(browser.takeProblems()).toEqual([]);

    const ann = await signIn('ann', '/tasklist?view=all');
    await ann.getByRole('link', { name: /leave-review/ }).click();
    expect(await ann.locator('body').innerText()).not.toContain('salary');
    await ann.locator('summary', { hasText: 'Diagram' }).click();
    await ann.getByText(NO_DIAGRAM).waitFor();
    await button(ann, 'Take').click();
    await button(ann, 'Give back').waitFor();
    const offered = () => ann.locator('.task-actions button').allTextContents();
    expect(await offered()).toEqual(['Give back']);
    expect(await ann.locator('.new-note').count()).toBe(0);
    await manage('POST', '/authorizations', {
      ownerType: 'USER',
      ownerId: 'ann',
      resourceType: 'USER_TASK',
      resourcePropertyName: 'assignee',
      permissionTypes: ['UPDATE'],
    });
    await ann.reload();
    await button(ann, 'Hand over').waitFor();
    await ann.getByLabel('Remark').fill('Enjoy');
    await button(ann, 'Complete').click();
    await expect
      .poll(async () => (await manage('GET', `/process-instances/${instanceKeys.leave}`)).state, {
        timeout: 25_000,
      })
      .toBe('COMPLETED');
    await ann.context().close();

    await page.getByRole('link', { name: 'Roles', exact: true }).click();
    await page.getByRole('main').getByRole('link', { name: 'admin', exact: true }).click();
    await heading(page, 'Admin');
    await page.getByText('This role cannot be changed or deleted.').waitFor();
    await button(page, "Remove the user 'root' from the role 'admin'").click();
    await dialog.getByRole('alert').getByText('This ends your own role admin.').waitFor();
    expect(await button(dialog, 'Remove').isDisabled()).toBe(true);
    await dialog.getByLabel('I want to give up the role').check();
    await submit('Remove');
    await page.getByText('You may not open any page yet.').waitFor();
  });
});
