// How a gateway reads secrets, puts them into jobs, and masks them in reports (spec 36 §7).
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DEFAULT_TENANT_ID, makeKey, VALUE_TYPES } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { caseInsensitiveSecrets } from '@grevy/test-support/mocks/case-insensitive-secrets';
import { MAX_SECRET_BYTES, MAX_SECRET_READ_MS, MAX_SECRET_WAIT_MS } from '../src/limits.js';
import { JobSecrets } from '../src/secrets/job-secrets.js';
import { LocalSecrets } from '../src/secrets/local-secrets.js';
import { ReportMask } from '../src/secrets/report-mask.js';
import { SecretStore } from '../src/secrets/secret-store.js';
import { DEFAULT_SETTINGS } from '../src/default-settings.js';

describe('the files and the environment', () => {
  const root = mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
  const directory = join(root, 'store');
  afterAll(() => rmSync(root, { recursive: true }));
  for (const folder of ['acme', '..data']) mkdirSync(join(directory, folder), { recursive: true });
  writeFileSync(join(root, 'outside'), 'outside');
  writeFileSync(join(directory, 'KEY'), '\uFEFFdefault\r\n');
  writeFileSync(join(directory, 'wide'), Buffer.from('\uFEFFwide', 'utf16le'));
  writeFileSync(join(directory, 'large'), 'x'.repeat(MAX_SECRET_BYTES + 1));
  writeFileSync(join(directory, 'acme', 'KEY'), 'of acme');
  writeFileSync(join(directory, '..data', 'mounted'), 'by Kubernetes');
  symlinkSync(join('..data', 'mounted'), join(directory, 'mounted'));
  symlinkSync(join(root, 'outside'), join(directory, 'escape'));
  const files = new LocalSecrets({ directory });

  it.each([
    ['KEY', DEFAULT_TENANT_ID, { value: 'default' }],
    ['wide', DEFAULT_TENANT_ID, { value: 'wide' }],
    ['mounted', DEFAULT_TENANT_ID, { value: 'by Kubernetes' }],
    ['KEY', 'acme', { value: 'of acme' }],
    ['KEY', 'other', { kind: 'NOT_FOUND' }],
    ['acme', DEFAULT_TENANT_ID, { kind: 'NOT_FOUND' }],
    ['acme/KEY', DEFAULT_TENANT_ID, { kind: 'NOT_FOUND' }],
    ['../outside', DEFAULT_TENANT_ID, { kind: 'NOT_FOUND' }],
    ['outside', '..', { kind: 'NOT_FOUND' }],
    ['escape', DEFAULT_TENANT_ID, { kind: 'UNREADABLE' }],
    ['large', DEFAULT_TENANT_ID, { kind: 'UNREADABLE', reason: expect.stringContaining('MAX_SECRET_BYTES') }],
  ])('give for %s of %s %j', async (name, tenantId, outcome) => {
    expect(await files.read(name, tenantId)).toMatchObject(outcome);
  });

  it('count the environment only if that is asked for, and keep its tenants apart', async () => {
    vi.stubEnv('SECRET_acme__TOKEN', 'from the environment');
    const both = new LocalSecrets({ directory, readsEnvironment: true });

    expect(await files.read('TOKEN', 'acme')).toMatchObject({ kind: 'NOT_FOUND' });
    expect(await both.read('TOKEN', 'acme')).toMatchObject({ value: 'from the environment' });
    expect(await both.read('acme__TOKEN', DEFAULT_TENANT_ID)).toMatchObject({ kind: 'NOT_FOUND' });
    expect(await both.names('acme')).toEqual(['TOKEN', 'KEY']);
    expect((await both.names(DEFAULT_TENANT_ID)).join()).not.toContain('acme');
  });
});

describe('a job with a secret', () => {
  const text = 'camunda.secrets.A camunda.secrets.A';
  const job = VALUE_TYPES.JOB.value.create({
    variables: `{"a":[{"b":"${text}"}],"big":9007199254740993,"copy":"${text}"}`,
    secretPlaces: [{ path: ['a', '0', 'b'], text, references: [{ name: 'A', offset: 18 }] }],
  });
  const key = makeKey(1, 1);

  function scene(read, { allowsUnprotectedApi = true, maxMessageBytes = 4096 } = {}) {
    const runtime = new VirtualRuntime();
    const undelivered = { yieldJobs: vi.fn(), reportSecretError: vi.fn() };
    const store = new SecretStore(
      { read },
      { ...DEFAULT_SETTINGS, secrets: { allowsUnprotectedApi } },
      runtime,
    );
    const secrets = new JobSecrets(store, undelivered, maxMessageBytes);
    const incident = () => undelivered.reportSecretError.mock.lastCall?.[1];
    return { runtime, undelivered, incident, inject: (value = job) => secrets.inject({ key, job: value }) };
  }
  const giving = (value: string) => async () => ({ kind: 'value', value });

  it('gets the value at its place and nowhere else, with a header that says where', async () => {
    const injected = await scene(giving('$& "é"')).inject();

    expect(injected.job.variables).toBe(
      `{"a":[{"b":"camunda.secrets.A $& \\"é\\""}],"big":9007199254740993,"copy":"${text}"}`,
    );
    expect(JSON.parse(JSON.parse(injected.job.customHeaders)['io.grevy:secrets'])).toEqual([
      { name: 'A', path: ['a', '0', 'b'], offset: 18, length: 6 },
    ]);
  });

  it('gets a changed value when the cache has expired', async () => {
    let value = 'first';
    const { inject, runtime } = scene(() => giving(value)());
    await inject();
    value = 'second';

    expect((await inject()).job.variables).toContain('first');
    await runtime.advance(20_000);
    expect((await inject()).job.variables).toContain('second');
  });

  it.each([
    ['an overwritten place', {}, { ...job, variables: '{"a":1}' }, "'a.0.b' has been overwritten"],
    ['an unprotected API', { allowsUnprotectedApi: false }, job, 'grevy.secrets.allowUnprotectedApi'],
    ['a value that is too large', { maxMessageBytes: 400 }, job, 'larger than the message size'],
  ])('gets an incident for %s', async (_, options, value, message) => {
    const { inject, incident } = scene(giving('value'.repeat(100)), options);

    expect(await inject(value)).toBeUndefined();
    expect(incident()).toContain(message);
    expect(incident()).toContain('camunda.secrets.A');
    expect(incident()).not.toContain('valuevalue');
  });

  it('is put off while the store hangs, without waiting twice, and gets an incident in the end', async () => {
    const read = vi.fn(() => new Promise(() => undefined));
    const { inject, runtime, undelivered, incident } = scene(read);

    await Promise.all([inject(), runtime.advance(MAX_SECRET_WAIT_MS)]);
    await inject();
    expect(undelivered.yieldJobs).toHaveBeenCalledTimes(2);
    expect(incident()).toBeUndefined();
    await runtime.advance(MAX_SECRET_READ_MS);
    await inject();
    expect(incident()).toContain('has not responded');
    expect(read).toHaveBeenCalledOnce();
  });
});

describe('the report of a worker', () => {
  const mask = new ReportMask(
    new Map([
      ['LONG', 'pass"word1'],
      ['SHORT', 'secr'],
      ['TINY', 'on'],
    ]),
  );

  it('loses the values in its message, also where it quotes JSON', () => {
    expect(mask.message('on pass"word1, pass\\"word1 or secrecy')).toBe(
      'on camunda.secrets.LONG, camunda.secrets.LONG or camunda.secrets.SHORTecy',
    );
  });

  it('loses a short value in its variables only where that is a whole string', () => {
    expect(mask.variables('{"secr":["secr","secrecy","on","a pass\\"word1",9007199254740993,1.0]}')).toBe(
      '{"secr":["camunda.secrets.SHORT","secrecy","on","a camunda.secrets.LONG",9007199254740993,1.0]}',
    );
  });
});

it.each(['file', 'variable'])(
  'a %s in another case is not found, even if the platform ignores case',
  async (name) => {
    const secrets = new LocalSecrets({ directory: caseInsensitiveSecrets(), readsEnvironment: true });
    expect(await secrets.read(name, 'acme')).toEqual({ kind: 'value', value: name });
    expect(await secrets.read(name, 'ACME')).toMatchObject({ kind: 'NOT_FOUND' });
    expect(await secrets.names('ACME')).toEqual([]);
  },
);
