// Where secrets come from, where they are replaced, and that they do not come back.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { caseInsensitiveSecrets } from '@grevy/test-support/mocks/case-insensitive-secrets';
import { DeployedModel } from '../src/gateway/deployed-model.js';
import { replaceSecrets } from '../src/secrets/replace-secrets.js';
import { ErrorMask } from '../src/secrets/secret-mask.js';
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
    const files = [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()];
    expect(files.map(read)).toEqual(['pä ss', 'pä ss', 'pä ss']);
  }
  expect(() => read(Buffer.from('pä ss', 'latin1'))).toThrow(/secret 'F' cannot be read.*Save it as UTF-8/);
  expect(() => read(Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]))).toThrow('NUL character');
});

it('masks a secret in every encoding, wherever it stands', () => {
  const encodings = [
    (text: string) => text,
    encodeURIComponent,
    (text: string) => new URLSearchParams({ text }).toString(),
    (text: string) => JSON.stringify(text),
    (text: string) => Buffer.from(text).toString('base64'),
    (text: string) => Buffer.from(text).toString('base64url'),
    (text: string) => encodeURIComponent(Buffer.from(text).toString('base64')),
  ];
  const secrets = fc
    .string({ unit: fc.constantFrom(...'aZ9 +/%"\\?~ä€😀'), minLength: 4 })
    .map((text) => `s${text}t`);
  fc.assert(
    fc.property(secrets, fc.string({ maxLength: 3 }), (secret, before) => {
      const mask = new ErrorMask();
      mask.add(secret);
      for (const encode of encodings) expect(mask.text(encode(`${before}${secret}!`))).toContain('***');
    }),
    { numRuns: 20, seed: 1 },
  );
});

it('masks long secrets, keys and numbers, and a short secret only as a whole', () => {
  const long = Array.from({ length: 1000 }, (_, index) => index).join('-');
  const mask = new ErrorMask();
  for (const secret of [long, '123456', 'on']) mask.add(secret);

  expect(mask.value({ 123456: [123456, 'on', 'only', `<${long}>`] })).toEqual({
    '***': ['***', '***', 'only', expect.stringMatching(/^<\*+>$/)],
  });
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
