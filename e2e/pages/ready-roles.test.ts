// The people of the manual's example arrive at `/`, and do with their ready roles what the manual says.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  drawn,
  MonitorBrowser,
  NARROW,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { examplesOf } from '@grevy/test-support/repository/pages';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company, SIGN_IN_KIND, signInAs } from '@grevy/test-support/server/company';
import { startServer } from '@grevy/test-support/server/running-server';
import { button, expectUsable, heading, PIXEL } from './office.js';

const company = await Company.start();
const HAS_PASSWORDS = SIGN_IN_KIND === 'passwords';
const PASSWORD = 'change-me';
const INSTRUCTIONS = 'Compare the receipt with the claim.';
const modelOf = (
  id,
  name,
  group,
) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
  <process id="${id}" name="${name}" isExecutable="true">
    <startEvent id="start"><extensionElements><zeebe:formDefinition formId="receipt" /></extensionElements></startEvent>
    <sequenceFlow id="flow" sourceRef="start" targetRef="task" />
    <userTask id="task" name="Approve">
      <documentation>${INSTRUCTIONS}</documentation>
      <extensionElements><zeebe:userTask /><zeebe:assignmentDefinition candidateGroups="${group}" /></extensionElements>
    </userTask>
  </process>
</definitions>`;
const FORM = {
  id: 'receipt',
  type: 'default',
  components: [{ type: 'filepicker', key: 'receipt', label: 'Receipt' }],
};

describe.skipIf(CHROMIUM === undefined)('ready roles', () => {
  let directory;
  let server;
  let browser;

  const asAnn = async (path, body) =>
    (await send(server, 'POST', path, { headers: company.headersOf('ann', PASSWORD), body })).body;

  async function signIn(username, path = '/', locale = 'en-US', using = browser) {
    const page = await using.openAddress(path, WIDE, 'light', locale);
    onTestFinished(() => page.context().close());
    if (HAS_PASSWORDS) {
      await page.getByLabel(locale === 'de-DE' ? 'Benutzername' : 'Username').fill(username);
      await page.locator('[name=password]').fill(PASSWORD);
      await page.keyboard.press('Enter');
    } else await signInAs(page, username, PASSWORD);
    return page;
  }

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-ready-roles-'));
    const settings = examplesOf('docs/guides/users-and-groups.md').find(
      ({ name }) => name === 'identity.yaml',
    );
    const file = join(directory, settings.name);
    await writeFile(file, settings.text);
    server = await startServer(['--ephemeral', '--config', file], company.environment({}, file));
    await company.introduce(server);
    browser = await MonitorBrowser.start(server.restAddress, company.providerUrl);
    for (const [name, text] of [
      ['receipt.form', JSON.stringify(FORM)],
      ['discount.dmn', discountDecision('discount')],
      ['claim.bpmn', modelOf('expense-claim', 'Expense claim', 'managers')],
      ['salary.bpmn', modelOf('salary', 'Salary review', 'board')],
    ])
      await deployed(server, text, name, company.headersOf('ci', PASSWORD));
    await asAnn('/process-instances', { processDefinitionId: 'salary' });
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    await rm(directory, { recursive: true });
  });

  it('a requester starts with an upload, an operator sees only that process, and a clerk reads the instructions', async () => {
    const rita = await signIn('rita');
    await rita.getByRole('link', { name: 'Start', exact: true }).click();
    await rita.getByRole('link', { name: 'Expense claim' }).waitFor();
    expect(await rita.locator('body').innerText()).not.toContain('Salary');
    await rita.getByRole('link', { name: 'Expense claim' }).click();
    await rita
      .locator('input[type=file]')
      .setInputFiles({ name: 'receipt.png', mimeType: 'image/png', buffer: PIXEL });
    await button(rita, 'Start').click();
    const tasks = async () =>
      (await asAnn('/user-tasks/search', { filter: { candidateGroup: 'managers', state: 'CREATED' } })).items;
    await expect.poll(tasks, { timeout: 30_000 }).toHaveLength(1);
    const [{ userTaskKey, processInstanceKey }] = await tasks();

    const olga = await signIn('olga');
    await olga.getByRole('link', { name: 'Expense claim' }).first().waitFor();
    expect(new URL(olga.url()).pathname).toBe('/operate');
    expect(await olga.locator('body').innerText()).not.toContain('Salary');
    await olga.goto(`http://${server.restAddress}/operate/processes/${processInstanceKey}`);
    await drawn(olga);
    await olga.getByRole('button', { name: /^Signed in as/ }).click();
    await olga.getByRole('dialog').getByText("for the process 'expense-claim'").waitFor();
    expect(await seriousFindings(olga)).toEqual([]);
    await asAnn('/grevy/ready-roles', {
      role: 'operator',
      ownerType: 'USER',
      ownerId: 'olga',
      decisions: ['discount'],
    });
    await olga.goto(`http://${server.restAddress}/operate/decisions?name=discount`);
    await olga.getByText('"silver"').first().waitFor();

    await olga.getByRole('link', { name: 'Cluster', exact: true }).click();
    await heading(olga, 'Cluster');
    await olga.getByRole('link', { name: 'Tasks', exact: true }).click();
    await olga.getByRole('link', { name: 'Workload' }).click();
    await olga.getByText('Managers').first().waitFor();
    expect(await olga.locator('body').innerText()).not.toContain('board');

    const max = await signIn('max', `/tasklist/${userTaskKey}`);
    await max.getByText(INSTRUCTIONS).waitFor();
    await max
      .locator('.task-actions')
      .getByRole('button', { name: /^Hand over/ })
      .waitFor();
    await asAnn(`/user-tasks/${userTaskKey}/assignment`, { assignee: 'rita' });
    await olga.getByRole('row').getByText('Rita Souza').waitFor();
    await rita.goto(`http://${server.restAddress}/tasklist/${userTaskKey}`);
    await rita.getByText(INSTRUCTIONS).waitFor();
    await button(rita, 'Complete').click();
    await expect.poll(tasks, { timeout: 30_000 }).toEqual([]);

    // The audit log lists the role that Ann has granted.
    const ann = await signIn('ann', '/operate/operations');
    await ann.locator('.log .c-user').getByText('Ann Berg').first().waitFor();
  });

  it('a clerk decides on a phone, and the requester sees what they submitted and who has decided', async () => {
    const values = [
      { value: 'y', label: 'Yes' },
      { value: 'n', label: 'No' },
    ];
    const formOf = (id, ...components) => JSON.stringify({ id, type: 'default', components });
    const amount = {
      type: 'number',
      key: 'sum',
      label: 'Amount',
      decimalDigits: 2,
      appearance: { suffixAdorner: 'EUR' },
    };
    const files = {
      'trip.form': formOf(
        'trip',
        amount,
        { type: 'radio', key: 'trip.abroad', label: 'Abroad?', values },
        { type: 'filepicker', key: 'files', label: 'Receipts', multiple: true },
      ),
      'decide.form': formOf(
        'decide',
        { type: 'text', text: 'From **{{employee}}** ([profile](https://example.com/{{employee}}))' },
        {
          type: 'html',
          content: '<p>{{employee}}@example.com {{#loop [{employee: "row"}] }} {{employee}}{{/loop}}</p>',
        },
        { type: 'documentPreview', label: 'Receipts', dataSource: '=files' },
        { type: 'radio', key: 'approved', label: 'Approved?', values, validate: { required: true } },
        amount,
        { type: 'textfield', key: 'employee', label: 'Employee', readonly: true },
        { type: 'filepicker', key: 'files', label: 'Attached', multiple: true, readonly: true },
      ),
      'trip.bpmn': modelOf('trip', 'Trip', 'managers')
        .replace('"receipt"', '"trip"')
        .replace(
          '<zeebe:userTask />',
          '$&<zeebe:formDefinition formId="decide" /><zeebe:ioMapping><zeebe:input source="=started by()" target="employee" /></zeebe:ioMapping>',
        ),
    };
    for (const [name, text] of Object.entries(files))
      await deployed(server, text, name, company.headersOf('ci', PASSWORD));
    const name = 'Tom "T}}" <b>O’Neil';
    await company.addUser(server, company.headersOf('ann', PASSWORD), {
      username: 'tom',
      name,
      password: PASSWORD,
    });
    for (const [role, ownerId] of [
      ['requester', 'tom'],
      ['clerk', 'max'],
    ])
      await asAnn('/grevy/ready-roles', { role, ownerType: 'USER', ownerId, processes: ['trip'] });
    const tom = await signIn('tom', '/tasklist/start/trip');
    await tom.getByLabel('Amount').fill('128.5');
    await tom.getByLabel('Yes').check();
    await tom.locator('input[type=file]').setInputFiles([
      { name: 'hotel.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.4') },
      { name: 'taxi.png', mimeType: 'image/png', buffer: PIXEL },
    ]);
    await button(tom, 'Start').click();
    await tom.getByText('What you submitted').waitFor();

    const max = await signIn('max');
    await max.locator('[data-row]').click();
    await max.getByText(`From ${name} (profile)`).waitFor();
    expect(await max.getByRole('link', { name: 'profile' }).getAttribute('href')).toBe(
      'https://example.com/tom',
    );
    await max.getByText('tom@example.com row').waitFor();
    expect(await max.getByLabel('Employee').inputValue()).toBe(`${name} (tom)`);
    await max.getByLabel('Employee').click();
    expect(await max.getByRole('link', { name: 'hotel.pdf' }).count()).toBe(2);
    await expectUsable(max, 'decision');
    const hiddenPartOfDecision = async () => {
      const [field, body] = await Promise.all(
        ['.fjs-form-field-radio', '.page-body'].map((each) => max.locator(each).boundingBox()),
      );
      return Math.max(0, field.y + field.height - body.y - body.height, body.y - field.y);
    };
    expect(await hiddenPartOfDecision()).toBe(0);
    await max.setViewportSize({ ...NARROW, height: 640 });
    await button(max, 'Complete').click();
    await max.locator('.remark.problem').waitFor();
    await expect.poll(hiddenPartOfDecision).toBe(0);
    await button(max, 'Preview').last().click();
    await max.locator('.fjs-documentPreview-image[alt="taxi.png"]').waitFor();
    await max.getByLabel('Yes').check();
    await max.getByLabel('Amount').fill('100');
    await button(max, 'Complete').click();

    await tom.locator('.request-timeline').getByText('Completed by Max Keller').waitFor();
    expect(await tom.locator('.request-part .values').innerText()).toMatch(
      /^Amount\s128.50 EUR\sTrip\sAbroad\?\sYes\sReceipts\shotel.pdf/,
    );
    const download = tom.waitForEvent('download');
    await tom.getByRole('link', { name: 'hotel.pdf' }).click();
    expect((await download).suggestedFilename()).toBe('hotel.pdf');
    await expectUsable(tom, 'submitted');
  });

  it('opens no event stream before the sign-in', async () => {
    const page = await browser.openAddress('/tasklist');
    onTestFinished(() => page.context().close());
    const stream = page.waitForResponse('**/grevy/events');
    await page.reload();
    await signInAs(page, 'max', PASSWORD);
    expect((await stream).status()).toBe(200);
  });

  it.skipIf(!HAS_PASSWORDS || process.env['GREVY_RELEASE_TEST'] !== 'true')(
    'a request goes from its form to the monitor in Firefox, without an error',
    async () => {
      const firefox = await MonitorBrowser.startFirefox(server.restAddress);
      onTestFinished(() => firefox.close());
      const rita = await signIn('rita', '/tasklist/start/expense-claim', 'en-US', firefox);
      await rita
        .locator('input[type=file]')
        .setInputFiles({ name: 'taxi.png', mimeType: 'image/png', buffer: PIXEL });
      await button(rita, 'Start').click();
      const key = await rita.locator('.page .reference').textContent();

      const max = await signIn('max', '/', 'en-US', firefox);
      await max.locator('[data-row]').click();
      await max.getByRole('link', { name: 'taxi.png' }).waitFor();
      await button(max, 'Complete').click();
      await rita.getByRole('status').getByText('Completed').waitFor();

      const olga = await signIn('olga', `/operate/processes/${key}`, 'en-US', firefox);
      await drawn(olga);
      await olga.getByRole('link', { name: 'Tasks', exact: true }).click();
      await olga.getByRole('link', { name: 'Workload' }).waitFor();
      await olga.getByRole('button', { name: /^Signed in as/ }).click();
      await button(olga, 'Sign out').click();
      await heading(olga, 'Sign in');
      expect(firefox.takeProblems()).toEqual([]);
    },
  );

  it('a page that is denied links to the others', async () => {
    const page = await signIn('rita', '/operate');
    await page.getByText('You may not open the page “Monitor”.').waitFor();
    await button(page, 'Sign out').waitFor();
    expect(await page.getByRole('link').allTextContents()).toEqual(['Tasks']);
    expect(await seriousFindings(page)).toEqual([]);
    await (await signIn('ci')).getByText('You may not open any page yet.').waitFor();
  });

  it('an administrator grants a role for a known process, and revokes it', async () => {
    const page = await signIn('ann', '/admin/ready-roles');
    const [dialog, clerks] = [page.getByRole('dialog'), page.getByRole('region', { name: 'Clerk' })];
    await button(page, 'Grant the ready role clerk').click();
    await dialog.getByLabel('ID', { exact: true }).fill('managers');
    expect(await button(dialog, 'Grant').isDisabled()).toBe(true);
    await dialog.getByLabel('Salary review').check();
    expect(await seriousFindings(page)).toEqual([]);
    await button(dialog, 'Grant').click();
    await clerks
      .getByRole('row', { name: "group Managers The processes 'expense-claim', 'salary'" })
      .waitFor();

    await page.setViewportSize(NARROW);
    expect(await widerThanScreen(page)).toEqual([]);
    await button(page, "Revoke the ready role clerk from the group 'managers'").click();
    await dialog.getByLabel("The process 'expense-claim'").uncheck();
    await button(dialog, 'Revoke').click();
    await clerks.getByRole('row', { name: "group Managers The process 'expense-claim'" }).waitFor();
  });

  it('the admin page offers only what its user may do', async () => {
    for (const [resourceType, resourceId, permission] of [
      ['COMPONENT', 'admin', 'ACCESS'],
      ['GROUP', '*', 'READ'],
    ])
      await asAnn('/authorizations', {
        ownerType: 'USER',
        ownerId: 'payments',
        resourceType,
        resourceId,
        permissionTypes: [permission],
      });
    const page = await signIn('payments');
    await heading(page, 'Groups');
    expect(await page.getByRole('navigation').getByRole('link').allTextContents()).toEqual(['Groups']);
    expect(await button(page, 'New group…').getAttribute('title')).toContain('CREATE');
  });

  it.runIf(HAS_PASSWORDS)(
    'a person changes their password in German, and stays signed in only there',
    async () => {
      const elsewhere = await signIn('max');
      await button(elsewhere, 'Signed in as Max Keller').waitFor();
      const page = await signIn('max', '/tasklist', 'de-DE');
      await button(page, 'Angemeldet als Max Keller').click();
      await button(page, 'Passwort ändern…').click();
      await page.getByLabel('Bisheriges Passwort').fill('falsch');
      await page.getByLabel('Neues Passwort', { exact: true }).fill('streng geheim');
      await page.getByLabel('Neues Passwort wiederholen').fill('streng geheim');
      await page.keyboard.press('Enter');
      await page.getByRole('alert').getByText('Das bisherige Passwort ist falsch.').waitFor();
      expect(await seriousFindings(page)).toEqual([]);
      await page.getByLabel('Bisheriges Passwort').fill(PASSWORD);
      await page.keyboard.press('Enter');
      await page.getByText('Ihr Passwort wurde geändert.').waitFor();
      await heading(elsewhere, 'Sign in');
      await page.reload();
      await button(page, 'Angemeldet als Max Keller').waitFor();
    },
  );
});
