// Where secrets come from, and where they are replaced.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { caseInsensitiveSecrets } from '@grevy/test-support/mocks/case-insensitive-secrets';
import { escapeXml, processXml, taskExtensions } from '@grevy/test-support/connectors/connector-models';
import { DeployedModel } from '../src/gateway/deployed-model.js';
import { replaceSecrets } from '../src/secrets/replace-secrets.js';
import { DEFAULT_TENANT, SecretStore } from '../src/secrets/secret-store.js';
import { UsedSecrets } from '../src/secrets/used-secrets.js';

const A = '{{secrets.A}}';
const B = '{{secrets.B}}';
const store = new SecretStore({
  environment: { SECRET_A: 'one', SECRET_B: A },
  secretHosts: { A: ['*.erp.test:443'] },
});

const usedSecrets = () => new UsedSecrets(store, DEFAULT_TENANT, () => undefined);

/** @param value what the engine has made of the mapping to `x` */
function replaced(mappings: Record<string, string>, value: unknown) {
  const inputs = Object.entries(mappings).map(([target, source]) => ({ target, source }));
  return replaceSecrets({ inputs, xml: new DeployedModel('<task/>').root }, 'x', value, usedSecrets());
}

it.each([
  ['a static source', { 'x.a': `${A} ${B}` }, { a: `${A} ${B}` }, { a: `one ${A}` }],
  ['no other field', { 'x.a': A, 'x.b': '=v' }, { a: A, b: A }, { a: 'one', b: A }],
  ['no other entry', { x: `={a: "${A}", b: [v, "${A}"]}` }, { a: A, b: [A, A] }, { a: 'one', b: [A, 'one'] }],
  ['the start of a string', { x: `="${A}/" + v` }, `${A}/${A}/`, `one/${A}/`],
  ['its end', { x: `=v + "${A}"` }, A + A, `${A}one`],
  ['its middle', { x: `=v + "&k=${A}" + w` }, `${A}&k=${A}${B}`, `${A}&k=one${B}`],
  ['an earlier mapping', { 'base.url': A, x: '=base.url + v' }, A + A, `one${A}`],
  ['a branch', { x: `=if c then "Key ${A}" else v` }, A, A],
  [
    'a loop',
    { x: `=for i in v return {k: "${A}", i: i}` },
    [{ k: A, i: A }, { k: A }],
    [{ k: 'one', i: A }, { k: 'one' }],
  ],
  ['an argument', { x: `=context put(v, "k", "${A}")` }, { k: A, v: B }, { k: 'one', v: B }],
  ['no changed start or end', { x: `="${A}/" + v + "/${A}"` }, `/${A}-${A}/`, `/${A}-${A}/`],
  ['its start, middle and end', { x: `="${A}" + v + "${A}" + v + "${A}"` }, `${A}-${A}-${A}`, 'one-one-one'],
  [
    'a string that is joined twice',
    { a: `="${A}" + v + "${A}"`, x: '=[a + "!", "!" + a]' },
    [`${A}-${A}!`, `!${A}-${A}`],
    ['one-one!', '!one-one'],
  ],
  [
    'a start and an end that stay',
    { a: `="${A}" + v`, b: `=v + "${A}"`, x: '=a + b' },
    A + A + A,
    `one${A}one`,
  ],
  ['two branches at one place', { x: `=if c then "${A}/${A}" else v + "${A}"` }, `${A}/${A}`, 'one/one'],
  ['the branch that has more', { x: `=if c then f("${A}") else f("${A}", "${A}")` }, A + A, 'oneone'],
  [
    'a name in an argument',
    { a: A, 'x.a': '=f(a, null).b' },
    { a: [A, 1, null], b: A },
    { a: ['one', 1, null], b: A },
  ],
  ['a field of all items', { a: `=[{k: "${A}"}]`, x: '=a.k' }, [A], ['one']],
  ['no field of a string', { a: A, x: '=a.k' }, A, A],
  ['no other field of a name', { 'a.b': `=f("${A}")`, x: '=a.k' }, A, A],
  [
    'no value of another shape',
    { 'x.a': A, 'x.b': `=for i in v return "${A}"` },
    { a: [A], b: { k: A } },
    { a: [A], b: { k: A } },
  ],
  ['no name that is put together', { x: '="{{secrets." + v + "}}"' }, A, A],
  [
    'no prose',
    { x: 'See secrets.yaml and secrets.A' },
    'See secrets.yaml and secrets.A',
    'See secrets.yaml and one',
  ],
])('replaces secrets in %s', (_, mappings, value, expected) => {
  expect(replaced(mappings, value)).toEqual(expected);
});

it.each([
  [`=context put(v, "k", "${A}")`, { k: A, v: A }],
  [`=if c then string join([v, "${A}"]) else string("${A}")`, A + A],
])("replaces none where a variable's placeholder cannot be told from that of %s", (x, value) => {
  expect(() => replaced({ x }, value)).toThrow('a variable may have brought one');
});

it.each(['secrets.C', 'Key {{secrets.C}}'])('says that the secret in "%s" does not exist', (x) => {
  expect(() => replaced({ x }, x)).toThrow('SECRET_C');
});

it('traces at most 1,000 places of secrets', () => {
  const mappings = { a: `=f("${A.repeat(1000)}")` };
  expect(replaced(mappings, A)).toBe(A);
  expect(() => replaced({ ...mappings, x: `=[a, "${A}"]` }, A)).toThrow('MAX_SECRET_PLACES');
});

const extension = (xml: string) => `<bpmn:extensionElements>${xml}</bpmn:extensionElements>`;
const maps = (direction: string, source: string, target = 'v') =>
  extension(
    `<zeebe:ioMapping><zeebe:${direction} source="${escapeXml(source)}" target="${target}"/><zeebe:${direction} target="empty"/></zeebe:ioMapping>`,
  );
const loops = (source: string, element = 'inputElement="v"') =>
  `<bpmn:multiInstanceLoopCharacteristics>${extension(`<zeebe:loopCharacteristics inputCollection="${escapeXml(source)}" ${element}/>`)}</bpmn:multiInstanceLoopCharacteristics>`;

it.each([
  ['an input of its scope', { scope: maps('input', A) }, 'one'],
  ['an input whose text was changed since', { scope: maps('input', `Key ${A}`) }, A],
  ['an input of another element', { other: maps('input', A) }, A],
  ['an output that a scope passes on', { other: maps('output', A), scope: maps('input', '=v') }, 'one'],
  [
    'outputs that read each other',
    { other: maps('output', `=if c then w else "${A}"`), scope: maps('output', '=v', 'w') },
    'one',
  ],
  ['a script', { other: extension(`<zeebe:script expression='="${A}"' resultVariable="v"/>`) }, 'one'],
  ['its own loop', { task: loops('=[w.k]'), scope: maps('input', A, 'w.k') }, 'one'],
  ['a loop over the result of a function', { scope: loops(`=f("${A}")`) }, 'one'],
  ['a loop over no list', { scope: loops(`="${A}"`), task: loops(`={k: f("${A}")}`) }, A],
  ['the loop of another element', { other: loops(`=["${A}"]`), task: loops(`=["${A}"]`, '') }, A],
])('traces a variable to %s', (_, { scope = '', task = '', other = '' }, expected) => {
  const xml = `<bpmn:task id="other">${other}</bpmn:task><bpmn:subProcess id="scope">${scope}
    <bpmn:task id="task">${taskExtensions({ type: 'own', inputs: { x: '=[v, v]' } })}${task}</bpmn:task></bpmn:subProcess>`;
  const element = new DeployedModel(processXml('order', xml)).element('task');
  expect(replaceSecrets(element, 'x', [A, A], usedSecrets())).toEqual([expected, expected]);
});

it('lets a bound secret go only to its hosts', () => {
  const secrets = usedSecrets();
  secrets.checkDestination({ host: 'other.test', port: 443 });
  secrets.replaceIn(A);

  secrets.checkDestination({ host: 'eu.erp.test', port: 443 });
  expect(() => secrets.checkDestination({ host: 'other.test', port: 443 })).toThrow(
    "'A' is bound to other hosts",
  );
});

it('gives each tenant only its own secrets', () => {
  const secretsDirectory = mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
  onTestFinished(() => rmSync(secretsDirectory, { recursive: true }));
  mkdirSync(join(secretsDirectory, 'acme'));
  writeFileSync(join(secretsDirectory, 'F'), '\uFEFFfile\r\n');
  writeFileSync(join(secretsDirectory, 'acme', 'F'), 'acme file');
  const secrets = new SecretStore({
    secretsDirectory,
    environment: { SECRET_E: 'env', SECRET_acme__E: 'acme env', PATH: 'x' },
  });
  const found = (tenantId: string) =>
    ['E', 'F', 'acme__E', 'acme/F', '../F', 'acme', 'PATH'].flatMap(
      (name) => secrets.valueOf(name, tenantId) ?? [],
    );

  expect([DEFAULT_TENANT, 'acme', 'other', '.'].map(found)).toEqual([
    ['env', 'file'],
    ['acme env', 'acme file'],
    [],
    [],
  ]);
});

it('reads the file of a secret as editors and shells save it, and refuses one that is not text', () => {
  const secretsDirectory = mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
  onTestFinished(() => rmSync(secretsDirectory, { recursive: true }));
  const read = (content: Buffer) => {
    writeFileSync(join(secretsDirectory, 'F'), content);
    return new SecretStore({ secretsDirectory, environment: {} }).valueOf('F', DEFAULT_TENANT);
  };

  for (const text of ['pä ss', 'pä ss\n', '\uFEFFpä ss\r\n', 'pä ss\r\n\r\n']) {
    const wide = Buffer.from(text.replace(/^\uFEFF?/, '\uFEFF'), 'utf16le');
    const files = [Buffer.from(text), wide, Buffer.from(wide).swap16()];
    expect(files.map(read)).toEqual(['pä ss', 'pä ss', 'pä ss']);
  }
  expect(() => read(Buffer.from('pä ss', 'latin1'))).toThrow(/secret 'F' cannot be read.*Save it as UTF-8/);
  expect(() => read(Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]))).toThrow('NUL character');
});

it.each(['file', 'variable'])(
  'a %s in another case is not found, even if the platform ignores case',
  (name) => {
    const secrets = new SecretStore({ secretsDirectory: caseInsensitiveSecrets() });
    expect(secrets.valueOf(name, 'acme')).toBe(name);
    expect(secrets.valueOf(name, 'ACME')).toBeUndefined();
    expect(secrets.valueOf(name.toUpperCase(), 'acme')).toBeUndefined();
  },
);
