// The page and the server's check of a form agree: the same cases go through both.
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { build } from 'esbuild';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { checkSubmission, withKeptValues } from '@grevy/forms';
import { documentEntries, parseDocument } from '@grevy/protocol';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { modelFile } from '@grevy/test-support/browser/shop';
import { computed, field, FORM_RULES, group, hiddenIf, list } from '@grevy/test-support/models/form-rules';
import { lostValues, randomActions, randomForm, withMasks } from '@grevy/test-support/models/random-forms';
import { FORM_PLUGINS } from '../../scripts/build/bundle-monitor.mjs';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 60);
const UPLOADED = { 'camunda.document.type': 'camunda', documentId: 'd', metadata: { fileName: 'a.pdf' } };

let server, browser, page;

const documentOf = (value) =>
  parseDocument(typeof value === 'string' ? value : JSON.stringify(value)).document;

/** What the page does with a form, and `check` for the server's violations. */
async function filled({ components, variables = {}, latest = variables, actions = [], masks = [] }) {
  const form = JSON.stringify({ components });
  const shown = new Map(documentEntries(documentOf(latest)));
  const visible = (all) => documentEntries(documentOf(masks.length === 0 ? all : withMasks(all, masks)));
  const input = { form, variables: visible(variables), latest: visible(latest), actions };
  const result = await page.evaluate((given) => globalThis.fill(given), input);
  const submission = (submitted) => ({
    form,
    shown: (name) => shown.get(name),
    submitted: documentOf(submitted),
    keptValues: result.keptValues,
    runtime: { nowMs: Date.now(), zone: 'UTC', random: Math.random },
    isMasked: (name) => masks.includes(name),
  });
  return {
    ...result,
    stored: withKeptValues(submission(result.json)),
    check: (submitted) => checkSubmission(submission(submitted)),
  };
}

/** Forms mostly wait for frames, so several are open at a time. */
async function forEachCase(cases, run) {
  for (let at = 0; at < cases.length; at += 10) await Promise.all(cases.slice(at, at + 10).map(run));
}

const randomCases = async () =>
  (await fc.sample(fc.tuple(randomForm, randomActions), { numRuns: RUNS })).map(([form, actions]) => ({
    ...form,
    actions,
  }));

/** The JSON text with each of its scalars forged in turn. */
const forgeriesOf = (json) =>
  [...json.matchAll(/"(?:\\.|[^"\\])*":?|[\w.+-]+/g)]
    .filter(([token]) => !token.endsWith(':'))
    .map(({ 0: token, index }) => `${json.slice(0, index)}{"forged":1}${json.slice(index + token.length)}`);

async function expectAgreement(cases) {
  const verdicts = new Set();
  const compare = async (given) => {
    const { isSent, json, hasUnreadableEntry, check } = await filled(given);
    // An entry that is no date or number has no JSON. The table of rules covers these.
    if (!isSent && hasUnreadableEntry) return;
    const story = `${JSON.stringify(given)} gives ${json} ${JSON.stringify(check(json))}`;
    expect.soft(check(json).length === 0, story).toBe(isSent);
    if (isSent)
      expect
        .soft(
          forgeriesOf(json).filter((forged) => check(forged).length === 0),
          story,
        )
        .toEqual([]);
    verdicts.add(isSent);
  };
  await forEachCase(cases, compare);
  expect(verdicts).toEqual(new Set([true, false]));
}

describe.skipIf(CHROMIUM === undefined)('the page and the server', { timeout: 600_000 }, () => {
  beforeAll(async () => {
    const { outputFiles } = await build({
      stdin: {
        contents: `import { fill } from './form-driver.ts'; globalThis.fill = fill;`,
        resolveDir: import.meta.dirname,
      },
      bundle: true,
      format: 'esm',
      write: false,
      plugins: FORM_PLUGINS,
    });
    const responses = {
      '/': ['text/html', '<script type="module" src="/driver.js"></script>'],
      '/driver.js': ['text/javascript', outputFiles[0].text],
    };
    server = createServer(({ url }, response) => {
      const [type, body] = responses[url] ?? ['application/json', JSON.stringify(UPLOADED)];
      response.setHeader('content-type', `${type}; charset=utf-8`).end(body);
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    browser = await MonitorBrowser.start(`127.0.0.1:${server.address().port}`);
    page = await browser.openAddress('/');
  });
  afterEach(() => expect(browser.takeProblems()).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    server?.close();
  });

  it.each(FORM_RULES)('agree on the rules of %j', async (component, accepted, rejected) => {
    const compare = async (x) => {
      const { isSent, json, check } = await filled({
        components: [component],
        variables: { limit: 3 },
        actions: [[0, String(x ?? '')]],
      });
      expect([isSent && JSON.parse(json), check({ x }).length], String(x)).toEqual(
        accepted.includes(x) ? [{ x }, 0] : [false, 1],
      );
    };
    await Promise.all([...accepted, ...rejected].map(compare));
  });

  it('agree on random forms', async () => expectAgreement(await randomCases()));

  it('change no existing value that an untouched form does not compute', async () =>
    forEachCase(await randomCases(), async (given) => {
      const { json } = await filled({ ...given, actions: [] });
      expect(lostValues(given, JSON.parse(json)), JSON.stringify(given)).toEqual([]);
    }));

  it('have the same result and rules with masks, or say that a rule needs a masked value', async () => {
    const outcomes = new Set();
    await forEachCase(await randomCases(), async (given, index) => {
      const [masks, actions] = index % 3 === 0 ? [['id', 'limit'], []] : [['id'], given.actions];
      const plain = await filled({ ...given, actions });
      const { isSent, json, stored, text, check } = await filled({ ...given, actions, masks });
      const saysSo = masks.includes('limit') && text.includes('needs a hidden value');
      expect(isSent, JSON.stringify(given)).toBe(plain.isSent && !saysSo);
      if (isSent) expect([stored, check(json)], JSON.stringify(given)).toEqual([plain.stored, []]);
      outcomes.add(saysSo ? 'says so' : isSent);
    });
    expect(outcomes.size).toBe(3);
  });

  it('agree on the forms of the expense claims', async () => {
    const folders = [
      modelFile('expenses'),
      join(import.meta.dirname, '../../packages/grevy/template/expenses/models'),
    ];
    const files = folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
    const claim = {
      ...{
        claimant: 'mara',
        costCentre: 'sales',
        purpose: 'Fair',
        category: 'travel',
        amount: 12.5,
        total: 129.9,
      },
      items: [{ day: '2026-11-03', what: 'Train', amount: 129.9 }],
      receipts: [],
      bank: { iban: 'DE02120300000000202051', holder: 'Mara' },
    };
    const cases = await Promise.all(
      files
        .filter((file) => file.endsWith('.form'))
        .map(async (file) =>
          (await fc.sample(randomActions, { numRuns: 6 })).map((actions, index) => ({
            components: JSON.parse(readFileSync(file, 'utf8')).components,
            variables: index === 0 ? {} : claim,
            actions,
          })),
        ),
    );
    await expectAgreement(cases.flat());
  });

  const box = (key, more) => field('checkbox', key, more);
  const number = (key, more) => field('number', key, more);

  it.each([
    ['an untouched "no"', '{"ok":false}', { components: [box('ok')], variables: { ok: false } }],
    ['an empty box as "no"', '{"ok":false}', { components: [box('ok')], variables: { ok: null } }],
    ['a value that a box cannot show', '{"ok":"yes"}', { components: [box('ok')], variables: { ok: 'yes' } }],
    [
      'the latest siblings of a nested field',
      '{"by":{"mia":false,"max":true}}',
      {
        components: [box('by.mia')],
        variables: { by: { mia: false, max: false } },
        latest: { by: { mia: false, max: true } },
      },
    ],
    [
      'untouched rows',
      '{"rows":[{"id":1,"ok":false}]}',
      {
        components: [list({}, box('ok'))],
        variables: { rows: [{ id: 1, ok: false }] },
      },
    ],
    [
      'a key that leads into a list',
      '{"a":[null,true],"b":true}',
      { components: [box('a.1'), computed('b', '=a[2]')], actions: [[0]] },
    ],
    [
      'no read-only field',
      '{}',
      {
        components: [group({ readonly: true }, box('a'), box('b'))],
        variables: { a: false },
        latest: { a: true, b: true },
        actions: [[0]],
      },
    ],
    [
      'every digit',
      '{"n":9007199254740993123,"t":9007199254740993123}',
      {
        components: [number('n'), field('textfield', 't')],
        variables: '{"n":9007199254740993123,"t":9007199254740993123}',
      },
    ],
    [
      'placeholders only inside the variables that have a field',
      '{"b":{"c":true,"pin":"(hidden)"}}',
      {
        components: [box('pin'), box('b.c')],
        variables: { pin: true, b: { c: true, pin: 1 } },
        masks: ['pin'],
      },
    ],
    [
      'a total of computed parts',
      '{"n":2,"net":20,"tax":2,"total":22}',
      {
        components: [
          number('n'),
          computed('net', '=n * 10'),
          computed('tax', '=net / 10'),
          computed('total', '=net + tax'),
        ],
        variables: { n: 1 },
        actions: [[0, '2']],
      },
    ],
    [
      'a computed field that has become read-only',
      '{"n":2,"copy":2}',
      {
        components: [number('n'), computed('copy', '=n', { readonly: '=n > 1' })],
        variables: { n: 1 },
        actions: [[0, '2']],
      },
    ],
    [
      'a choice among computed options',
      '{"sizes":["a","b"],"size":"b"}',
      {
        components: [
          computed('sizes', '=["a", "b"]'),
          field('radio', 'size', { valuesExpression: '=sizes' }),
        ],
        variables: { sizes: ['a'], size: 'b' },
      },
    ],
    [
      'a variable that is not among the options',
      '{"size":"b"}',
      { components: [field('radio', 'size', { valuesExpression: '=["a"]' })], variables: { size: 'b' } },
    ],
    [
      'nothing for a choice that a computed field locks',
      '{"lock":true}',
      {
        components: [
          computed('lock', '=true'),
          field('radio', 'size', { valuesExpression: '=["a"]', readonly: '=lock' }),
        ],
        variables: { lock: false, size: 'b' },
      },
    ],
    [
      'a field that a hidden one does not lock',
      '{"n":2}',
      {
        components: [box('a.lock', hiddenIf('=true')), number('n', { readonly: '=a.lock = true' })],
        variables: { a: { id: 1, lock: true } },
        actions: [[0, '2']],
      },
    ],
    [
      'nothing that stems from a hidden entry',
      '{"rows":[{"off":true,"copy":null}]}',
      {
        components: [list({}, number('n', hiddenIf('=this.off')), box('off'), computed('copy', '=this.n'))],
        actions: [[0, '2'], [1]],
      },
    ],
  ])('send and accept %s', async (_name, expected, given) => {
    const { isSent, json, check } = await filled(given);
    expect([isSent, json, check(json)]).toEqual([true, expected, []]);
  });

  it('do not undo a change of a row that the form does not offer', async () => {
    const { problems, json, check } = await filled({
      components: [list({}, box('ok'))],
      variables: { rows: [{ price: 1 }] },
      latest: { rows: [{ price: 2 }] },
    });
    expect(problems).toEqual([expect.stringContaining('has changed since you opened it')]);
    expect(check(json)).toMatchObject([{ field: 'rows.0.price' }]);
  });
});
