/// <reference lib="dom" />
// The task list in a browser: nothing that people enter is lost, and nothing that they did not touch is changed.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { startServer } from '@grevy/test-support/server/running-server';
import { CHROMIUM, drawn, expectMarkIsVisible, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { button, expectUsable, Office, PIXEL, view } from './office.js';

const MARKUP = '<b>2026</b> *fair* [x](https://a.example) <img src=x onerror=alert(1)>';
/** What the browser logs about rejected commands, a server that is down, and content of forms from other hosts. */
const EXPECTED = /status of (409|50[34])|net::ERR_|(intranet|pictures)\.example/;

/** The browser's requests to it are answered by the test. */
const FORM_ORIGIN = 'https://pictures.example';
const SETTINGS = {
  ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
  GREVY_MONITOR_PLAY: 'true',
  GREVY_REST_MASKEDVARIABLES: 'pin,card',
  GREVY_TASKLIST_FORMORIGINS: FORM_ORIGIN,
};
const GUARD =
  '<zeebe:taskListeners><zeebe:taskListener eventType="completing" type="guard" /></zeebe:taskListeners>';

let directory, server, browser, office, mara, ben, ines;

const text = (key, label) => ({ type: 'textfield', key, label });

describe.skipIf(CHROMIUM === undefined)('the task list', () => {
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-tasklist-'));
    server = await startServer(['--data', directory], SETTINGS);
    browser = await MonitorBrowser.start(server.restAddress);
    office = new Office(server, browser);
    await office.deployExpenseClaim();
    mara = await office.pageOf('mara');
    ben = await office.pageOf('ben', 'managers');
    ines = await office.pageOf('ines', 'accounting, audit');
  });
  afterEach(() => expect(browser.takeProblems().filter((problem) => !EXPECTED.test(problem))).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    await rm(directory, { recursive: true, force: true });
  });

  it('takes an expense claim from its start form to payment, as three people', async () => {
    await mara.getByRole('link', { name: 'Start', exact: true }).click();
    const loaded = () =>
      mara.evaluate(() =>
        performance
          .getEntriesByType('resource')
          .map(({ name }) => name)
          .join(),
      );
    await mara.getByRole('link', { name: 'Expense claim' }).waitFor();
    expect(await loaded()).not.toContain('/files/form');
    await mara.getByRole('link', { name: 'Expense claim' }).click();
    await mara.getByLabel('Your user name').fill('mara');
    await mara.getByLabel('Purpose').fill(MARKUP);
    await mara.getByLabel('What').fill('Hotel');
    await mara.getByLabel('Amount').fill('1200.5');
    await mara.getByText('Total: 1200.5 €').waitFor();
    await mara.reload();
    await mara.getByText('Your draft was restored.').waitFor();
    await button(mara, 'Start').click();
    await mara.getByText('Check the marked fields.').waitFor();
    await expectUsable(mara, 'start');
    await expectMarkIsVisible(mara, '.fjs-powered-by-link');
    // The first invalid field has the focus, which opens its list.
    await mara.getByText('Sales').click();
    await mara
      .locator('input[type=file]')
      .setInputFiles({ name: '<i>hotel.png', mimeType: 'image/png', buffer: PIXEL });
    await button(mara, 'Start').click();

    await mara.getByRole('article').getByText('Read the travel policy').waitFor();
    const [{ processInstanceKey: claim }] = (await office.post('/process-instances/search', {})).items;
    const { receipts } = await office.variables(claim);
    expect(JSON.parse(receipts)).toMatchObject([
      { metadata: { fileName: '<i>hotel.png', size: PIXEL.length } },
    ]);
    const bank = '{"holder":"Mara","iban":"DE02120300000000202051"}';
    await office.setVariables(
      claim,
      `{"bank":${bank},"ledgerEntry":9007199254740993123,"policyUrl":"https://intranet.example/"}`,
    );
    await mara.reload();
    await mara.getByText('Content from intranet.example is not shown').waitFor();
    await mara.getByLabel('I have read the policy').check();
    await button(mara, 'Complete').click();

    await view(ben, 'For my groups');
    await ben.getByRole('link', { name: `mara: ${MARKUP}` }).click();
    await ben.getByRole('heading', { level: 2, name: MARKUP, exact: true }).waitFor();
    expect(await ben.locator('.fjs-form-field-text :is(b, em, img)').count()).toBe(0);
    await ben.getByText('Compare each item with its receipt.').waitFor();
    await expectUsable(ben, 'approve');
    await expect.poll(() => ben.getByAltText('<i>hotel.png').evaluate((image) => image.naturalWidth)).toBe(1);
    await ben.getByLabel('Send back').check();
    await ben.getByLabel('Reason').pressSequentially('Which fair?');
    await ben.keyboard.press('Control+Enter');

    await mara.getByRole('link', { name: 'Correct the claim' }).click();
    await mara.getByText('Which fair?').waitFor();
    await mara.getByText('<i>hotel.png').waitFor();
    await mara.getByLabel('Your answer').fill('Hanover');
    await button(mara, 'Complete').click();

    await ben.locator('li:not(.gone)').getByRole('link', { name: 'Approve the claim' }).click();
    await ben.getByLabel('Approve', { exact: true }).check();
    await button(ben, 'Complete').click();
    await ben.getByText('Completed: Approve the claim').waitFor();

    await view(ines, 'For my groups');
    await ines.getByRole('link', { name: 'Check an item' }).click();
    await ines.getByText('Item: Hotel').waitFor();
    await ines.getByLabel('Passed').check();
    await button(ines, 'Complete').click();
    await ines.getByText('Completed: Check an item').waitFor();
    await view(ines, 'Later');
    await ines.getByRole('link', { name: /\bPay\b/ }).click();
    expect(await ines.getByLabel('Ledger entry').inputValue()).toBe('9007199254740993123');
    await ines.getByLabel('Send the advice to').fill('mara@example.com');
    await expectUsable(ines, 'pay');
    await button(ines, 'Complete').click();
    await ines.getByText('Completed: Pay').waitFor();
    await view(ines, 'For my groups');
    await ines.getByRole('link', { name: 'File the originals' }).click();
    await ines.getByRole('link', { name: 'https://archive.example/claims?by=mara' }).waitFor();
    await expectUsable(ines, 'no-form');
    await button(ines, 'Complete').click();

    await mara.getByRole('link', { name: 'Say how it was' }).click();
    await mara.getByLabel('How was it?').pressSequentially('Quick');
    await mara.keyboard.press('Enter');
    await expect.poll(async () => (await office.instance(claim)).state).toBe('COMPLETED');
    expect(await office.variables(claim)).toMatchObject({
      items: '[{"day":null,"what":"Hotel","amount":1200.5}]',
      receipts,
      decision: '"approve"',
      reason: '"Which fair?"',
      audits: '[{"passed":true,"checks":[],"accounts":[]}]',
      bank: bank.replace('}', ',"email":"mara@example.com"}'),
      ledgerEntry: '9007199254740993123',
      feedback: '"Quick"',
    });

    await view(ben, 'Completed');
    await expect.poll(() => ben.locator('[data-row]').count()).toBe(2);
    await ben.locator('[data-row]').last().click();
    expect(await ben.getByLabel('Send back').isChecked()).toBe(true);
    await ben.locator('summary', { hasText: 'Diagram' }).click();
    await drawn(ben);
    await expectMarkIsVisible(ben);
    await expectUsable(ben, 'done');
  });

  it('lets one of two people win a task, tells the other who, and keeps what both typed', async () => {
    await office.deployTask('race', { components: [text('answer', 'Answer')] });
    const key = await office.start('race', {});
    const people = { ben, ines };
    const held = [];
    for (const [name, page] of Object.entries(people)) {
      await office.openTask(page, key);
      await page.route('**/assignment', (route) => held.push(route), { times: 1 });
      await page.getByLabel('Answer').fill(`of ${name}`);
    }
    await expect.poll(() => held.length).toBe(2);
    await Promise.all(held.map((route) => route.continue()));
    await expect.poll(async () => (await office.task(key)).assignee).not.toBeNull();
    const { assignee } = await office.task(key);
    const loser = assignee === 'ben' ? 'ines' : 'ben';
    await people[loser].getByText(`${assignee} has this task. What you typed is still here.`).waitFor();
    expect(await button(people[loser], 'Complete').isDisabled()).toBe(true);
    await expectUsable(people[loser], 'taken');

    await office.post(`/process-instances/${key}/cancellation`, {});
    for (const [name, page] of Object.entries(people)) {
      await page.getByText('This task was canceled.').waitFor();
      expect(await page.getByLabel('Answer').inputValue()).toBe(`of ${name}`);
    }
  });

  it('shows the reason of a denial, and sends long numbers exactly and masks never', async () => {
    await office.deployTask('guarded', {
      components: [
        text('pin', 'PIN'),
        text('card.holder', 'Holder'),
        { type: 'number', key: 'entry', label: 'Entry' },
      ],
      extensions: GUARD,
    });
    const secrets = { pin: '4711-0815', card: { holder: 'Mara', number: '4111' } };
    const key = await office.start('guarded', { ...secrets, large: 'x'.repeat(1_000_000) });
    await office.openTask(mara, key);
    await mara.getByLabel('Entry').pressSequentially('9007199254740993124');
    expect(await mara.getByLabel('PIN').inputValue()).toBe('');
    expect(await mara.getByLabel('Holder').isDisabled()).toBe(true);
    const decide = async (result) => {
      const sent = mara.waitForRequest('**/completion');
      await button(mara, 'Complete').click();
      expect((await sent).postData()).toBe(
        '{"variables":{"entry":9007199254740993124},"expectedVariables":{"entry":""}}',
      );
      await button(mara, 'Being checked…').waitFor();
      const [{ jobKey }] = await office.activate('guard');
      await office.post(`/jobs/${jobKey}/completion`, { result: { type: 'userTask', ...result } });
    };
    await decide({ denied: true, deniedReason: 'The books are <closed>' });
    await mara.getByText('Not accepted: The books are <closed>').waitFor();
    await expectUsable(mara, 'denied');
    await decide({});
    await mara.getByText('Completed: guarded').waitFor();
  });

  it.each([
    {
      ...{ locale: 'en-US', complete: 'Complete', invalid: 'Check the marked fields.' },
      ...{ amount: '1,234.56', ambiguous: '1,234', date: '12/31/2026', noDate: '02/31/2026' },
    },
    {
      ...{ locale: 'de-DE', complete: 'Abschließen', invalid: 'Prüfen Sie die markierten Felder.' },
      ...{ amount: '1.234,56', ambiguous: '1.234', date: '31.12.2026', noDate: '31.02.2026' },
    },
  ])('submits what is typed or pasted in $locale as it is meant, or says why not', async (person) => {
    const number = (key, label, more = {}) => ({ type: 'number', key, label, ...more });
    const values = ['Berlin', 'Bonn'].map((city) => ({ label: city, value: city }));
    await office.deployTask('entries', {
      components: [
        number('amount', 'Amount', { decimalDigits: 2, appearance: { suffixAdorner: '€' } }),
        number('exact', 'Exact', { serializeToString: true }),
        number('a', 'Rate', { increment: '0.1' }),
        {
          ...{
            type: 'dynamiclist',
            path: 'rows',
            isRepeating: true,
            allowAddRemove: true,
            defaultRepetitions: 2,
          },
          components: [number('weight', 'Weight')],
        },
        { type: 'datetime', subtype: 'date', key: 'day', dateLabel: 'Day' },
        { type: 'datetime', subtype: 'time', key: 'at', timeLabel: 'At', timeInterval: 15, use24h: true },
        { type: 'datetime', subtype: 'datetime', key: 'kept', dateLabel: 'Kept', timeInterval: 15 },
        { ...text('code', 'Code'), validate: { maxLength: 3 } },
        { type: 'select', key: 'city', label: 'City', searchable: true, values },
        { type: 'select', key: 'site', label: 'Site', values },
        { type: 'taglist', key: 'stops', label: 'Stops', values },
        { type: 'expression', key: 'tenths', expression: '=floor((a + 0.7) * 10)', computeOn: 'change' },
        { type: 'expression', key: 'next', expression: '=id + 1', computeOn: 'change' },
        { type: 'text', text: 'Tenths: {{floor((a + 0.7) * 10)}}', conditional: { hide: '=a + 0.2 != 0.3' } },
      ],
    });
    const key = await office.start('entries', { kept: '2026-03-01T10:07:33Z' });
    await office.setVariables(key, '{"id":9007199254740993}');
    const page = await browser.openAddress(
      '/tasklist',
      { width: 1280, height: 1500 },
      'light',
      person.locale,
    );
    await page.context().grantPermissions(['clipboard-write']);
    await page.getByRole('textbox').first().fill('mara');
    await page.keyboard.press('Enter');
    await office.openTask(page, key);
    const field = (label) => page.locator('.form').getByLabel(label, { exact: true });
    const type = async (input, typed) => {
      await input.selectText();
      await input.pressSequentially(typed);
    };
    const paste = async (input, pasted) => {
      await page.evaluate((copied) => navigator.clipboard.writeText(copied), pasted);
      await input.selectText();
      await input.press('ControlOrMeta+V');
    };
    const marked = () => page.locator('.fjs-has-errors').count();

    await type(field('Amount'), '0.125');
    await paste(field('Exact'), '12\r\n345\r\n');
    await type(field('Weight').first(), 'ten');
    await type(field('Weight').last(), person.ambiguous);
    await type(field('Day'), person.noDate);
    await type(field('At'), '10:07');
    await paste(field('Code'), 'ABCD');
    await field('Site').pressSequentially('Bonn');
    await type(field('City'), 'Berln');
    await paste(field('Stops'), 'Bonn, Ulm');
    await page.keyboard.press('Tab');
    await button(page, person.complete).click();
    await page.getByText(person.invalid).waitFor();
    await expect.poll(marked).toBe(10);
    if (process.env['GREVY_SCREENSHOTS'])
      await page.screenshot({ path: `${process.env['GREVY_SCREENSHOTS']}/entries-${person.locale}.png` });

    // The entries are part of the draft, and move with their row.
    await page.reload();
    await page.locator('.fjs-repeat-row-remove').first().click();
    await expect.poll(() => field('Weight').count()).toBe(1);
    expect(await field('Weight').inputValue()).toBe(person.ambiguous);
    expect(await field('Day').inputValue()).toBe(person.noDate);

    await type(field('Amount'), person.amount);
    await paste(field('Exact'), '−1’234.12345678901234567890');
    await field('Rate').press('ArrowUp');
    await page.getByText('Tenths: 8').waitFor();
    await paste(field('Weight'), `${person.amount}\n`);
    // The browser's calendar is not a part of the page, so its choice is made at its input.
    await page.locator('.form-calendar button').first().click();
    await page
      .locator('.form-calendar input')
      .first()
      .evaluate((picker) => {
        picker.value = '2026-12-31';
        picker.dispatchEvent(new Event('input', { bubbles: true }));
      });
    await expect.poll(() => field('Day').inputValue()).toBe(person.date);
    await page.keyboard.press('Escape');
    await paste(field('Day'), person.date);
    await type(field('At'), '10.15');
    await type(field('Code'), 'ABC');
    await type(field('City'), 'berl');
    await page.locator('.fjs-dropdownlist-item', { hasText: 'Berlin' }).click();
    for (const left of [2, 1]) {
      await expect.poll(() => page.locator('.form-discard').count()).toBe(left);
      await page.locator('.form-discard').first().click();
    }
    await expect.poll(marked).toBe(0);
    const sent = page.waitForRequest('**/completion');
    await button(page, person.complete).click();
    const body = (await sent).postData();
    expect(body).toContain('"next":9007199254740994');
    expect(JSON.parse(body).variables).toEqual({
      ...{ amount: 1234.56, exact: '-1234.12345678901234567890', a: 0.1, rows: [{ weight: 1234.56 }] },
      ...{ day: '2026-12-31', at: '10:15', code: 'ABC', city: 'Berlin', site: null, stops: [] },
      ...{ kept: '2026-03-01T10:07:33Z', tenths: 8, next: expect.any(Number) },
    });
    await page.context().close();
  });

  it('does not take an incomplete due date for none', async () => {
    await office.deployTask('due', { extensions: '<zeebe:taskSchedule dueDate="2030-01-01T00:00:00Z" />' });
    await office.openTask(mara, await office.start('due', {}));
    await button(mara, 'Due date and priority').click();
    await mara.getByLabel('Due date', { exact: true }).press('Backspace');
    await button(mara, 'Save').click();
    await mara.getByText('The date or its time is incomplete').waitFor();
    await mara.keyboard.press('Escape');
  });

  it('hands over and snoozes job-based tasks with a note, by keyboard and in German', async () => {
    const name =
      'Rückfragen zur Grundstücksverkehrsgenehmigungszuständigkeitsübertragungsverordnung beantworten';
    await office.deployTask('many', {
      isNative: false,
      name,
      extensions: '<zeebe:taskSchedule dueDate="2020-01-01T00:00:00Z" />',
    });
    for (const number of [1, 2, 3])
      await office.start('many', { taskContextDisplayName: `Case ${number}: ${name}` });
    await ben.goto(`http://${server.restAddress}/tasklist?view=groups&q=rückfragen`);
    await expect.poll(() => ben.locator('[data-row]').count()).toBe(3);
    for (const key of 'jxjx') await ben.keyboard.press(key);
    await ben.getByText('2 selected').waitFor();
    await expectUsable(ben, 'selection');
    await button(ben, 'Hand over').click();
    // A server without a sign-in cannot know everybody, so it takes another name after an explicit choice.
    await ben.getByRole('combobox', { name: 'To', exact: true }).fill('inez');
    await ben.getByRole('option', { name: 'inez Use as an unknown username' }).click();
    await ben.getByText('The name “inez” is not known here.').waitFor();
    await ben.getByRole('combobox', { name: 'To', exact: true }).fill('ines');
    await ben.getByRole('option', { name: 'ines', exact: true }).click();
    await ben.getByLabel('Note (optional)').fill(MARKUP);
    await expectUsable(ben, 'reassign');
    await ben.keyboard.press('Control+Enter');
    await ben.getByText('2 tasks handed over to ines.').waitFor();

    await ines.goto(`http://${server.restAddress}/tasklist`);
    await button(ines, 'Signed in as ines').click();
    await ines.getByLabel('Language').selectOption('de');
    await ines.getByRole('link', { name: 'Meine 2' }).waitFor();
    await ines.keyboard.press('j');
    await ines.keyboard.press('Enter');
    await ines.getByText('Verlauf und Notizen').click();
    await ines.getByText(MARKUP).waitFor();
    await expectUsable(ines, 'german');
    await button(ines, 'Zurückstellen').click();
    await button(ines.getByRole('dialog'), 'Zurückstellen').click();
    await ines.getByRole('link', { name: 'Später 1' }).waitFor();
  });

  it('shares its forms with the monitor, where a process is started and played', async () => {
    const { restAddress } = server;
    await mara.goto(`http://${restAddress}/operate/processes?process=expense-claim`);
    await mara.getByRole('button', { name: 'Start instance…' }).click();
    await mara.getByRole('dialog').getByLabel('Purpose').waitFor();
    await expectUsable(mara, 'monitor-start');

    const key = await office.start('race', { answer: 'before' });
    await mara.goto(`http://${restAddress}/operate/processes/${key}?play=on`);
    await button(mara, 'Complete').click();
    await mara.getByLabel('Answer', { exact: true }).fill('after');
    await button(mara, 'Complete task').click();
    await expect.poll(() => office.variables(key)).toEqual({ answer: '"after"' });
  });

  it('calculates in decimal, has the functions of the engine, and shows allowed hosts only', async () => {
    await office.deployTask('computed', {
      components: [
        { type: 'expression', key: 'total', expression: '=sum(amounts)', computeOn: 'change' },
        { type: 'expression', key: 'who', expression: '=get or else(nick, trim(name))', computeOn: 'change' },
        { type: 'text', text: 'Sum {{sum(amounts)}} for{{#loop names}} [{{trim(this)}}]{{/loop}}' },
        { ...text('extra', 'Extra'), conditional: { hide: '=is blank(" ")' } },
        { type: 'image', source: `${FORM_ORIGIN}/logo.png`, alt: 'Logo' },
        { type: 'iframe', url: `${FORM_ORIGIN}/rules`, label: 'Rules', height: 100 },
        { type: 'image', source: 'https://intranet.example/logo.png', alt: 'Other' },
      ],
    });
    await mara.route(`${FORM_ORIGIN}/logo.png`, (route) => route.fulfill({ body: PIXEL }));
    await mara.route(`${FORM_ORIGIN}/rules`, (route) =>
      route.fulfill({ contentType: 'text/html', body: 'Be fair' }),
    );
    const variables = { amounts: [129.9, 912.2], name: ' Ann ', names: [' a '] };
    await office.openTask(mara, await office.start('computed', variables));
    await mara.getByText('Sum 1042.1 for [a]').waitFor();
    expect(await mara.getByLabel('Extra').count()).toBe(0);
    await mara.getByText('Content from intranet.example is not shown').waitFor();
    await mara.frameLocator('iframe').getByText('Be fair').waitFor();
    await expect.poll(() => mara.getByAltText('Logo').evaluate((image) => image.naturalWidth)).toBe(1);
    const sent = mara.waitForRequest('**/completion');
    await button(mara, 'Complete').click();
    expect((await sent).postDataJSON()).toEqual({
      variables: { total: 1042.1, who: 'Ann' },
      expectedVariables: { total: '', who: '' },
    });
    await mara.getByText('Completed: computed').waitFor();
  });

  it('offers the next task of the same person after a start and after a completion', async () => {
    const model = `process wizard
  start: startEvent
  prepare: serviceTask type=prepare-wizard
  first: userTask native=true assignee=wanda
  pause: intermediateCatchEvent timeDuration=PT0.5S
  second: userTask native=true assignee=wanda
  f1: start -> prepare
  f2: prepare -> first
  f3: first -> pause
  f4: pause -> second`;
    await office.deployText('wizard.bpmn', modelToXml(model));
    const wanda = await office.pageOf('wanda');
    await wanda.goto(`http://${server.restAddress}/tasklist/start/wizard`);
    await button(wanda, 'Start').click();
    const [{ jobKey }] = await office.activate('prepare-wizard');
    await wanda.waitForURL('**/requests/*');
    await office.post(`/jobs/${jobKey}/completion`, {});
    for (const name of ['first', 'second']) {
      await wanda.getByRole('link', { name: `Continue with: ${name}` }).click();
      await button(wanda, 'Complete').click();
    }
    await wanda.getByText('Completed: second').waitFor();
    await wanda.close();
  });

  it('names the files of a draft that have to be chosen again, and keeps attached ones until then', async () => {
    const picker = (key) => ({ type: 'filepicker', key, label: key });
    await office.deployTask('files', {
      components: [text('remark', 'Remark'), picker('old'), picker('fresh')],
    });
    const old = [{ 'camunda.document.type': 'camunda', documentId: 'd', metadata: { fileName: 'old.png' } }];
    const key = await office.start('files', { old });
    await office.openTask(mara, key);
    await mara.getByLabel('Remark').fill('See the files');
    for (const [index, name] of ['a.png', 'b.png'].entries()) {
      await mara
        .locator('input[type=file]')
        .nth(index)
        .setInputFiles({ name, mimeType: 'image/png', buffer: PIXEL });
      await mara.getByText(name).waitFor();
    }
    await mara.reload();
    await mara.getByText('Choose these files again: a.png, b.png.').waitFor();
    await mara.getByText('old.png').waitFor();
    await button(mara, 'Complete').click();
    await mara.getByText('Completed: files').waitFor();
    expect(await office.variables(key)).toEqual({
      old: JSON.stringify(old),
      remark: '"See the files"',
      fresh: 'null',
    });
  });

  it('loses nothing when the server is killed under an open form and a running listener', async () => {
    await office.deployTask('durable', { components: [text('answer', 'Answer')], extensions: GUARD });
    const [checked, typed] = [await office.start('durable', {}), await office.start('durable', {})];
    const decide = async (result = {}) => {
      const [{ jobKey }] = await office.activate('guard');
      await office.post(`/jobs/${jobKey}/completion`, { result: { type: 'userTask', ...result } });
    };
    await office.openTask(ben, typed);
    await ben.getByLabel('Answer').fill('Half');
    await expect.poll(async () => (await office.task(typed)).assignee).toBe('ben');
    await office.openTask(mara, checked);
    await mara.getByLabel('Answer', { exact: true }).fill('Sent');
    await button(mara, 'Complete').click();
    await expect.poll(async () => (await office.task(checked)).state).toBe('COMPLETING');

    await server.stop('SIGKILL');
    await mara.getByText('Your input is kept').waitFor();
    await ben.getByLabel('Answer').fill('Half and the rest');
    server = await startServer(['--data', directory, '--rest-port', server.restAddress.split(':')[1]], {
      ...SETTINGS,
      ZEEBE_BROKER_GATEWAY_CLUSTER_REQUESTTIMEOUT: '3s',
    });
    await mara.getByText('Your input is kept').waitFor({ state: 'detached' });
    await button(mara, 'Being checked…').waitFor();
    await decide();
    await mara.getByText('Completed: durable').waitFor();
    expect(await office.variables(checked)).toEqual({ answer: '"Sent"' });

    // The listener takes longer than the request may: the page watches the task, and does not send it again.
    const statuses = [];
    ben.on(
      'response',
      (response) => response.url().endsWith('/completion') && statuses.push(response.status()),
    );
    const completeSlowly = async (result) => {
      const timedOut = ben.waitForResponse('**/completion');
      await button(ben, 'Complete').click();
      await timedOut;
      expect(await button(ben, 'Being checked…').isDisabled()).toBe(true);
      await decide(result);
    };
    await completeSlowly({ denied: true });
    await ben.getByText('The task was not completed.').waitFor();
    await completeSlowly();
    await ben.getByText('Completed: durable').waitFor();
    expect(statuses).toEqual([504, 504]);
    expect(await office.variables(typed)).toEqual({ answer: '"Half and the rest"' });
  });
});
