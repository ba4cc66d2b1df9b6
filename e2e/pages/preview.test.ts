/// <reference lib="dom" />
// `grevy preview` in a browser, while files are saved as editors save them.
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  drawn,
  MonitorBrowser,
  NARROW,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { modelFile } from '@grevy/test-support/browser/shop';
import { applicationIn } from '@grevy/test-support/install/application';
import { ENTRIES, run } from '@grevy/test-support/processes/run-program';
import { button, heading } from './office.js';

const FORM = 'Antrag für 休暇 #1.form';
const NAME = { type: 'textfield', id: 'f1', key: 'name', label: 'Name', validate: { required: true } };
const form = (...components) => JSON.stringify({ id: 'leave', type: 'default', components }, undefined, 2);
const leave = (assignee) =>
  `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
    <process id="leave" isExecutable="true">
      <extensionElements><zeebe:userTaskForm id="ask">${form({ ...NAME, label: 'Embedded' }).replaceAll('\n', '')}</zeebe:userTaskForm></extensionElements>
      <startEvent id="start" name="Asked"><extensionElements><zeebe:formDefinition formKey="camunda-forms:bpmn:ask" /></extensionElements></startEvent>
      <sequenceFlow id="flow" sourceRef="start" targetRef="approve" />
      <userTask id="approve" name="Approve"><extensionElements><zeebe:userTask /><zeebe:formDefinition formId="leave" /><zeebe:assignmentDefinition assignee="${assignee}" /></extensionElements></userTask>
    </process>
  </definitions>`;

let directory, preview, address, browser, page;

const save = (name, content) => writeFile(join(directory, 'models', name), content);
const shown = (name) => heading(page, join('models', name));
const submitted = () =>
  page.getByRole('region', { name: 'Would be submitted' }).locator('pre').innerText().then(JSON.parse);
const findings = () => page.getByRole('list', { name: 'Errors and warnings' }).first();

async function expectUsable() {
  for (const [viewport, colorScheme] of [
    [NARROW, 'dark'],
    [WIDE, 'light'],
  ]) {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
    await page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
    const outside = (await widerThanScreen(page)).filter(
      (part) => !/^<(a href="#|h2>(Processes|Forms|Decisions))/.test(part),
    );
    expect([...outside, ...(await seriousFindings(page))]).toEqual([]);
  }
}

function statusOf(path, headers = {}) {
  return new Promise((resolve) =>
    get(address + path, { headers }, (response) => resolve(response.resume().statusCode)),
  );
}

describe.skipIf(CHROMIUM === undefined)('grevy preview', () => {
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-preview-'));
    await mkdir(join(directory, 'models'));
    await writeFile(join(directory, 'outside.form'), form(NAME));
    preview = applicationIn(directory).start(undefined, 'node', ENTRIES.grevy, 'preview', '--port', '0');
    [address] = /http:\S+/.exec(String(await once(preview.stdout, 'data')));
    browser = await MonitorBrowser.start(new URL(address).host);
    page = await browser.openAddress('/');
  });
  afterEach(() => expect(browser.takeProblems().filter((text) => !text.includes('net::ERR_'))).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    preview?.kill();
    await rm(directory, { recursive: true, force: true });
  });

  it('shows a form when it is saved, and keeps what was typed', async () => {
    await heading(page, 'No forms, processes or decisions yet');
    await save(FORM, form({ type: 'text', text: 'For {{boss.name}}' }, NAME));
    await shown(FORM);
    await page.getByText('For Sample name').waitFor();
    await page.getByLabel('Name').fill('Ana');

    const replaced = form(NAME, {
      type: 'expression',
      key: 'upper',
      expression: '=upper case(name)',
      computeOn: 'change',
    });
    await save('.new', `\uFEFF${replaced.replaceAll('\n', '\r\n')}`);
    await rename(join(directory, 'models/.new'), join(directory, 'models', FORM));

    await expect.poll(submitted, { timeout: 30_000 }).toEqual({ name: 'Ana', upper: 'ANA' });
    expect(await page.getByLabel('Name').inputValue()).toBe('Ana');
  });

  it('takes the sample file, also in UTF-16, and lets it be edited in the page', async () => {
    await button(page, 'Reset entries').click();
    await save(FORM, form({ type: 'text', text: 'Number {{id}}' }, NAME));
    await save(
      FORM.replace('.form', '.sample.json'),
      Buffer.from('\uFEFF{"id": 9007199254740993}', 'utf16le'),
    );
    await page.getByText('Number 9007199254740993').waitFor();
    await page.getByRole('textbox', { name: 'Sample data' }).fill('{"id": 7}');
    await page.getByText('Number 7', { exact: true }).waitFor();

    await page.getByRole('radio', { name: 'Deutsch' }).click();
    await page.locator('.form-stage .primary').click();
    await page.getByText('Dieses Feld ist ein Pflichtfeld.').waitFor();
    await page.getByRole('radio', { name: 'English' }).click();
    await page.getByRole('radio', { name: 'Phone' }).click();
    expect((await page.locator('.form-stage').boundingBox()).width).toBe(390);
  });

  it('shows an error with its place, and keeps the last form that could be shown', async () => {
    await save(FORM, form(NAME).replace('"name",', '"name"'));
    await findings().getByText('Line 9, column 7').waitFor();
    await page.getByText('Below is the last version').waitFor();
    await page.getByLabel('Name').waitFor();
    await expectUsable();

    await save(FORM, form({ type: 'signature', id: 'f2' }));
    await findings().getByText("the unknown type 'signature'").waitFor();
    await page.getByLabel('Name').waitFor();

    await save(FORM, form({ ...NAME, description: '{{1 +}}' }));
    await page.locator('.fjs-form').getByText('has a syntax error in description').waitFor();
    await save(FORM, form(NAME));
    await findings().waitFor({ state: 'detached' });
  });

  it('draws a process without a diagram, with its findings and the forms of its elements', async () => {
    await save('leave.bpmn', leave('=1 +'));
    await shown('leave.bpmn');
    await drawn(page);
    await findings().getByText('Line 6 · Approve').waitFor();
    await page.locator('.m-incident[data-element-id=approve]').click();
    await page.getByLabel('Name').waitFor();
    await expectUsable();
    await button(page, 'Asked').click();
    await page.getByLabel('Embedded').waitFor();

    await save('leave.bpmn', leave('ana').replace('targetRef="approve"', 'targetRef="nothing"'));
    await findings().getByText("refers to 'nothing'").waitFor();
    await page.getByText('Below is the last version').waitFor();
    await drawn(page);

    await save('leave.bpmn', leave('ana').slice(0, -40));
    await page.getByText('Below is the last version').waitFor();
    await findings().getByText('Line 6').waitFor();
    await drawn(page);

    await save(
      'leave.bpmn',
      Buffer.from(`\uFEFF${leave('ana').replace('"Approve"', '"Prüfen"')}`, 'utf16le'),
    );
    await page.locator('.djs-label', { hasText: 'Prüfen' }).waitFor();
  });

  it('evaluates decisions with sample inputs, and marks a wrong cell', async () => {
    const xml = await readFile(modelFile('approval.dmn'), 'utf8');
    await save('approval.dmn', xml);
    await page.getByRole('img', { name: 'matched' }).waitFor();
    const inputs = { invoice: { total: 30_000 }, supplier: { disputes: 0, years: 1 } };
    await page.getByRole('textbox', { name: 'Sample inputs' }).fill(JSON.stringify(inputs));
    await page.getByText('{ "approver": "finance board", "days": 7 }').waitFor();
    expect(await page.locator('tr.hit').getAttribute('data-row-id')).toBe('rule-5');
    await expectUsable();

    await save('approval.dmn', xml.replace('&lt; 5000', '&lt; &lt;'));
    await page.locator('[data-row-id=rule-2] td.wrong', { hasText: '< <' }).waitFor();
    await findings().getByText('Approval level · Rule 2').waitFor();

    await rm(join(directory, 'models/approval.dmn'));
    await page.getByRole('link', { name: 'approval.dmn' }).waitFor({ state: 'detached' });
  });

  it('serves only its own files, and only to its own page', async () => {
    await save('notes.txt', 'private');
    await symlink(join(directory, 'outside.form'), join(directory, 'models/link.form'));
    await page.getByText('is a link to a file outside').waitFor();
    const content = (path, headers = {}) => statusOf(`/preview/content?path=${path}`, headers);
    expect(await content('models/leave.bpmn')).toBe(200);
    for (const path of ['outside.form', 'models/../outside.form', 'models/notes.txt', 'models/link.form'])
      expect(await content(path), path).toBe(404);
    expect(await statusOf('/models/leave.bpmn')).toBe(404);
    expect(await statusOf('/', { host: 'other.example' })).toBe(403);
    expect(await content('models/leave.bpmn', { origin: 'https://other.example' })).toBe(403);
  });

  it('refuses a path that is no model', async () => {
    const missing = await run('grevy', ['preview', join(directory, 'none')]);
    expect(missing).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('There is no file') });
    const other = await run('grevy', ['preview', join(directory, 'models/notes.txt')]);
    expect(other).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('cannot be previewed') });
  });

  it('stops at Ctrl-C, and the page says so', async () => {
    preview.kill('SIGINT');
    expect(await once(preview, 'exit')).toEqual([0, null]);
    await page.getByText('The preview has stopped').waitFor();
  });
});
