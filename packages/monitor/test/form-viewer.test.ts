// A form from its opening to its submission: entries, rows, files, drafts and messages.
import { pass, rejected, serve } from './mock-page.js';
import { Form } from '@bpmn-io/form-js-viewer';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { NumberField } from '../src/forms/fields/number-field.js';
import { formatBrokenRule } from '../src/forms/form-texts.js';
import { invalidEntry } from '../src/forms/form-values.js';
import { FormViewer } from '../src/forms/form-viewer.js';
import { jsonOf, JsonText } from '../src/server/json-text.js';
import { ENGLISH } from '../src/texts/english.js';
import { GERMAN } from '../src/texts/german.js';
import { setTexts, texts } from '../src/texts/texts.js';

vi.mock('@bpmn-io/form-js-viewer', () => import('./mock-form-js.js'));
vi.mock('../src/forms/fields/html-field.js', () => ({ HtmlField: {} }));
vi.stubGlobal('HTMLElement', Object).stubGlobal('requestAnimationFrame', (draw) => document.hidden || draw());
beforeEach(() => {
  Object.assign(document, { hidden: false, activeElement: null });
  setTexts(ENGLISH);
});

const LONG = '9007199254740993';
const field = (key: string, type = 'textfield', settings = {}) => ({ type, key, ...settings });
const list = (path: string, settings = {}) => ({
  type: 'dynamiclist',
  path,
  isRepeating: true,
  allowAddRemove: true,
  components: [field('n')],
  ...settings,
});
const variablesOf = (values: object) =>
  new Map(Object.entries(values).map(([name, value]) => [name, jsonOf(value)]));

async function open(components: object[], values = {}, { draft, ...content } = {}) {
  const marked = { querySelector: () => marked, focus: vi.fn(), blur: vi.fn(), scrollIntoView: vi.fn() };
  const container = {
    querySelector: () => marked,
    contains: (element) => element === marked,
    addEventListener: vi.fn(),
  };
  const schema = JSON.stringify({ components });
  const viewer = new FormViewer(container, { schema, variables: variablesOf(values), ...content });
  const form = Form.latest;
  const names = [
    'onEdit',
    'onChange',
    'onSubmit',
    'onOutdatedDraft',
    'onChangedFields',
    'onInvalidExpression',
    'onFailure',
  ];
  const listeners = Object.fromEntries(names.map((name) => [name, vi.fn()]));
  await viewer.open(draft, listeners);
  return {
    ...listeners,
    viewer,
    form,
    marked,
    enter: (key: string, value: unknown, ...rows) => form.field(key, ...rows).onChange({ value }),
    changeRows: (verb: string, path: string, index?: number) =>
      form.listeners[`repeatRenderManager.${verb}`]({ dataPath: [path], index }),
    draft: () => JSON.parse(JSON.stringify(listeners.onEdit.mock.lastCall[0])),
    /** The body that is sent, or the message for the person. */
    async submit() {
      const outcome = viewer.submit(jsonOf).catch(({ message }) => message);
      await pass(10);
      return outcome;
    },
  };
}

it('draws and submits every digit of a number, also from a draft', async () => {
  const fields = [field('a.n', 'number'), field('b', 'number'), field('c')];
  const values = { a: { n: new JsonText(LONG), rest: [1.5, null] } };
  const { form, enter, draft } = await open(fields, values);
  expect(form.field('a.n').value).toEqual({ __digits: LONG });
  expect(form.drawn('a.n').type).toBe(NumberField);
  expect(form.data.a.rest).toEqual([1.5, null]);
  enter('b', { __digits: LONG });
  expect(draft()).toEqual({
    data: { b: { __digits: LONG } },
    fileNames: [],
    fingerprints: expect.any(Object),
  });
  const { submit } = await open(fields, values, { draft: draft() });
  expect(await submit()).toBe(`{"variables":{"a":{"n":${LONG},"rest":[1.5,null]},"b":${LONG},"c":""}}`);
});

it('submits the values of chosen options, which stay chosen beside an unknown text', async () => {
  const fields = [
    field('one', 'select', { valuesKey: 'all' }),
    field('many', 'taglist', { valuesKey: 'all' }),
  ];
  const all = ['a', new JsonText(LONG), { label: 'Box', value: { id: 1 } }];
  const { form, enter, submit, draft } = await open(fields, { all });
  const { value, field: drawn } = form.field('one');
  expect([value, drawn.values.map(({ label }) => label)]).toEqual([null, ['a', LONG, 'Box']]);
  const [, ...chosen] = drawn.values.map((option) => option.value);
  const typed = { ...invalidEntry(['x'], 'No option.'), chosen };
  enter('one', chosen[0]);
  enter('many', typed);
  const restored = await open(fields, { all }, { draft: draft() });
  expect(['one', 'many'].map((key) => restored.form.field(key).value)).toEqual([chosen[0], typed]);
  expect(await submit()).toBe(texts.form.invalid);
  enter('many', chosen);
  expect(await submit()).toBe(`{"variables":{"one":${LONG},"many":[${LONG},{"id":1}]}}`);
});

it.each([false, true])(
  'leads to an invalid field, and forgets it at a reset (hidden tab: %s)',
  async (hidden) => {
    const { form, enter, submit, marked, draft } = await open([
      field('a', 'number', { validate: { required: true } }),
    ]);
    Object.assign(document, { hidden, activeElement: marked });
    expect(await submit()).toBe(texts.form.invalid);
    expect(form.field('a').errors).toEqual(['Field is required.']);
    expect(marked.focus).toHaveBeenCalledWith({ preventScroll: true });
    for (const call of [marked.blur, marked.scrollIntoView]) expect(call).toHaveBeenCalledOnce();
    enter('a', invalidEntry(['x'], 'No number.'));
    expect(form.field('a').value).toEqual(invalidEntry(['x'], 'No number.'));
    form.reset();
    expect(form.field('a')).toMatchObject({ value: null, errors: [] });
    expect(draft().data).toEqual({});
  },
);

it('neither checks nor sends a hidden field', async () => {
  const { form, enter, submit } = await open([
    field('a'),
    field('b', 'number', { conditional: { hide: '=a = "x"' } }),
  ]);
  const hidden = () =>
    form.components.map(({ conditional }) => form.expressionLanguage.evaluateUnaryTest(conditional.hide, {}));
  document.activeElement = { blur: vi.fn() };
  expect(hidden()).toEqual([false, false]);
  enter('b', invalidEntry(['x'], 'No number.'));
  enter('a', 'x');
  expect([hidden(), await submit()]).toEqual([[false, true], '{"variables":{"a":"x"}}']);
  expect(document.activeElement.blur).not.toHaveBeenCalled();
});

it('keeps a masked value, and refuses its placeholder as an entry', async () => {
  const { enter, submit } = await open([field('card.name'), field('b')], { card: { pin: '(hidden)' } });
  enter('card.name', '(hidden)');
  expect(await submit()).toBe(texts.form.hasPlaceholder);
  enter('card.name', 'Ana');
  expect(JSON.parse(await submit()).keptValues).toEqual({ '/card/pin': '/card/pin' });
});

describe('the rows of a list', () => {
  const rows = [1, 2].map((id) => ({ id, n: 'old' }));
  const lists = [list('fixed', { allowAddRemove: false, components: [field('m')] }), list('free')];

  it('keep their other properties in a draft, after rows were removed and added', async () => {
    const values = { free: rows, fixed: [{ m: 'a' }, { m: 'b' }] };
    const { enter, changeRows, draft } = await open(lists, values);
    changeRows('remove', 'free', 0);
    expect(Object.values(draft().data).flatMap(Object.keys)).toEqual(['free']);
    changeRows('add', 'free');
    enter('n', 'new', 2);
    enter('m', 'c', 2);
    const { viewer } = await open(lists, values, { draft: draft() });
    expect(viewer.pendingVariables()).toEqual({
      free: [rows[1], { n: 'new' }],
      fixed: [{ m: 'a' }, { m: 'c' }],
    });
  });

  it.each([
    ['the same rows', { free: rows, other: 1 }, [rows[0], { id: 2, n: 'new' }], 0],
    ['reversed rows', { free: rows.toReversed() }, rows.toReversed(), 1],
    ['fewer rows', { free: [rows[1]] }, [rows[1]], 1],
    ['no list', {}, [], 1],
  ])('get the entries of a draft only if they are unchanged: %s', async (_, values, free, warnings) => {
    const fields = [field('note'), list('free', { defaultRepetitions: 0 })];
    const { enter, draft } = await open(fields, { free: rows });
    enter('note', 'hi');
    enter('n', 'new', 2);
    const { viewer, onOutdatedDraft } = await open(fields, values, { draft: draft() });
    expect(viewer.pendingVariables()).toEqual({ note: 'hi', free });
    expect(onOutdatedDraft).toHaveBeenCalledTimes(warnings);
  });

  it('get no entries from a draft of 1.7.0, which does not say which rows it was made for', async () => {
    const draft = { data: { note: 'hi', free: [{ __row: 1, n: 'new' }] }, fileNames: [] };
    const { viewer, onOutdatedDraft } = await open([field('note'), list('free')], { free: rows }, { draft });
    expect(viewer.pendingVariables()).toEqual({ note: 'hi', free: rows });
    expect(onOutdatedDraft).toHaveBeenCalledOnce();
  });

  it('cannot be changed in a read-only list or form', async () => {
    const { viewer, form, changeRows, onEdit } = await open([
      list('locked', { readonly: true }),
      list('free'),
    ]);
    changeRows('add', 'locked');
    viewer.setReadOnly(true);
    changeRows('add', 'free');
    expect([onEdit.mock.calls, form.options.properties.readOnly]).toEqual([[], true]);
  });

  it('are not submitted after somebody else has reordered them', async () => {
    const { submit } = await open(
      lists,
      { free: rows },
      { reload: () => variablesOf({ free: rows.toReversed() }) },
    );
    expect(await submit()).toBe(texts.form.outdated);
  });

  it('each have their own conditions', async () => {
    const components = [field('n', 'textfield', { conditional: { hide: '=this.id = 2' } })];
    const { form } = await open([list('rows', { components })], { rows });
    const { hide } = form.components[1].conditional;
    expect([1, 2].map((row) => form.expressionLanguage.evaluateUnaryTest(hide, { _i_: [row] }))).toEqual([
      false,
      true,
    ]);
  });
});

it.each([
  ['removes the chosen option', { all: ['a'] }, 1],
  ['locks the field', { all: ['a', 'b'], isLocked: true }, 1],
  ['adds an option', { all: ['a', 'b', 'c'] }, 0],
  ['leaves the field empty', { all: ['a', 'b'], one: null }, 0],
])(
  'marks a field only if a change takes its entry away or changes it: one that %s',
  async (_, values, marks) => {
    const fields = [field('one', 'select', { valuesKey: 'all', readonly: '=isLocked = true' })];
    const { form, enter, draft } = await open(fields, { all: ['a', 'b'] });
    enter('one', form.field('one').field.values[1].value);
    expect((await open(fields, values, { draft: draft() })).onChangedFields).toHaveBeenCalledTimes(marks);
  },
);

it('restores nothing that the person could not enter', async () => {
  const fields = [
    field('a', 'textfield', { readonly: true }),
    field('b', 'expression', { expression: '=1' }),
    field('c', 'filepicker', { readonly: true }),
  ];
  const draft = { data: { a: 'x', b: 2, c: [{ documentId: 'x' }] } };
  const { viewer } = await open(fields, {}, { draft });
  expect(viewer.pendingVariables()).toEqual((await open(fields)).viewer.pendingVariables());
});

describe('a chosen file', () => {
  const reference = (documentId: string) => ({ 'camunda.document.type': 'camunda', documentId });
  async function chosen() {
    const fields = [
      field('a', 'number'),
      field('files', 'filepicker', { multiple: true }),
      field('kept', 'filepicker'),
    ];
    const opened = await open(fields, { files: [reference('old')], kept: [reference('kept')] });
    const { fileRegistry } = opened.form;
    const files = () => fileRegistry.getFiles(opened.form.field('files').value);
    fileRegistry.setFiles('chosen', [...files(), new File(['x'], 'new')]);
    opened.enter('files', 'chosen');
    return { ...opened, files };
  }

  it('is uploaded with the submission, and a draft has only its name', async () => {
    const requests = serve(() => reference('new'));
    const { enter, submit, draft, viewer } = await chosen();
    enter('a', 1);
    expect([draft().data, draft().fileNames]).toEqual([{ a: 1 }, ['new']]);
    expect(viewer.pendingVariables().files[1].metadata.contentType).toBe('application/octet-stream');
    expect(JSON.parse(await submit()).variables).toEqual({
      a: 1,
      files: ['old', 'new'].map(reference),
      kept: [reference('kept')],
    });
    expect(requests.map(({ headers, keepalive }) => [headers['content-type'], keepalive])).toEqual([
      [undefined, false],
    ]);
  });

  it('is not uploaded from an invalid form, and can be taken back', async () => {
    const requests = serve(() => ({}));
    const { enter, submit, form, files, viewer } = await chosen();
    enter('a', invalidEntry(['x'], 'No number.'));
    expect([await submit(), requests]).toEqual([texts.form.invalid, []]);
    form.reset();
    expect(files().map(({ name }) => name)).toEqual(['old']);
    form.fileRegistry.setFiles('none', []);
    enter('files', 'none');
    expect(viewer.pendingVariables().files).toBeNull();
  });

  it.each([
    [() => rejected(413), texts.form.notUploaded('new', texts.problems.tooLarge)],
    [() => rejected(403), texts.form.notUploaded('new', texts.problems.forbidden)],
    [() => rejected(400), texts.form.notUploaded('new', 'No.')],
    [() => Promise.reject(new TypeError()), 'The server does not respond.'],
  ])('stops the submission if its upload fails (%#)', async (respond, message) => {
    serve(respond);
    expect(await (await chosen()).submit()).toBe(message);
  });
});

it('reports changes, submissions and faults to its page', async () => {
  await expect(open([], {}, { schema: undefined })).rejects.toThrow(texts.form.missing);
  await expect(open([{ type: 'unknown' }])).rejects.toThrow(texts.form.unknownComponent('unknown'));

  const { viewer, form, enter, ...page } = await open([
    field('a', 'textfield', { label: '=1 +', description: 'A (' }),
  ]);
  form._setState = () => {
    throw new Error('Cannot draw');
  };
  enter('a', 'x');
  form.listeners.submit();
  viewer.close();
  for (const name of ['onChange', 'onSubmit', 'onFailure']) expect(page[name], name).toHaveBeenCalledOnce();
  expect(page.onInvalidExpression.mock.calls.map(([text]) => text)).toEqual([
    expect.stringContaining("'1 +'"),
  ]);
  expect(form).toMatchObject({ isDestroyed: true, options: { debounce: false } });
});

it('gives texts the variables and the people, and escapes what Markdown inserts', async () => {
  const ana = { username: 'ana', name: 'Ana' };
  const parts = [
    { type: 'text', text: '{{a}}' },
    { type: 'text', text: '=a' },
    { type: 'button', text: 'Go' },
  ];
  const { form } = await open(parts, { a: new JsonText(LONG) }, { people: new Map([['by', ana]]) });
  const data = form._getInitializedFieldData(form.conditionChecker.applyConditions());
  const [{ sanitizer, ...markdown }, ...others] = parts.map(({ text }) =>
    form.templating.evaluate(text, data, { strict: true }),
  );
  expect([markdown, ...others]).toEqual(
    Array(3).fill({ context: { ...data, _people_: [ana] }, strict: true }),
  );
  expect(['*', 1].map(sanitizer)).toEqual(['&#42;', 1]);
  expect(form.expressionLanguage.evaluate('=this', data)).toEqual({ a: LONG });
});

it('translates default labels and limits, but no label of the author', async () => {
  setTexts(GERMAN);
  const { form } = await open([field('a', 'select'), field('b', 'select', { label: 'Select' }), field('c')]);
  expect(form.components.map(({ label }) => label)).toEqual([
    GERMAN.form.messages.Select,
    'Select',
    undefined,
  ]);
  expect(form.translate('{a} {b} {c}', { a: 1.5, b: 'a.b' })).toBe('1,5 a.b {c}');
});

it.each([
  ['masked', [], texts.form.needsMasked],
  ['invalidRule', [], texts.form.pattern.invalid],
  ['pattern', ['^\\d+$'], 'Use only digits.'],
  ['pattern', ['^\\d+$'], 'Own text', 'Own text'],
  ['decimalDigits', ['0'], 'Value is expected to be an integer.'],
  ['decimalDigits', ['2'], 'Value is expected to have at most 2 decimal digits.'],
  ['min', ['1'], 'Field must have minimum value of 1.'],
])('explains the rule %s %j', (rule, limits, text, own = '') => {
  expect(formatBrokenRule({ rule, limits }, own)).toBe(text);
});
