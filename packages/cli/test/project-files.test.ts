// The files that commands find, watch and write in the folder of a project.
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, normalize } from 'node:path';
import { parseEnv } from 'node:util';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { loadDevSettings } from '../src/dev/dev-settings.js';
import { EnvFiles } from '../src/dev/env-files.js';
import { FileEvents } from '../src/dev/file-events.js';
import { onSave } from '../src/dev/on-save.js';
import { findTypesFile } from '../src/dev/types-file.js';
import { findSourceFiles, modelsAndContract } from '../src/dev/watched-files.js';
import { checkOptionsOf } from '../src/import/selection-options.js';
import { FilePoller } from '../src/terminal/file-poller.js';
import { GENERATED_MARK } from '../src/types/declarations.js';

beforeEach(() => {
  const before = process.cwd();
  const folder = mkdtempSync(join(tmpdir(), 'grevy-project-'));
  process.chdir(folder);
  return () => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  };
});

function save(path: string, text = '') {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

it('watches source files, or every file of a named folder', async () => {
  const sources = ['main.py', 'src/build/a.ts', 'src/a.json'];
  for (const path of [
    ...sources,
    'state.json',
    'src/a.test.ts',
    'src/.a.ts',
    'node_modules/a.js',
    'dist/a.js',
    'dist/a.txt',
    'dist/a~',
  ])
    save(path);
  expect(new Set(await findSourceFiles(undefined))).toEqual(
    new Set(['package.json', ...sources].map(normalize)),
  );
  expect(new Set(await findSourceFiles(['dist']))).toEqual(
    new Set(['dist', 'dist/a.js', 'dist/a.txt'].map(normalize)),
  );
});

it('reports a saved file only when two polls agree', async () => {
  const poller = new FilePoller(async () => ['a', 'missing', '.']);
  const fingerprints = new Set();
  for (const text of ['1', '22']) {
    save('a', text);
    expect(await poller.poll()).toBeUndefined();
    const { stamps, fingerprint } = await poller.poll();
    expect([...stamps.keys()]).toEqual(['a']);
    fingerprints.add(fingerprint);
  }
  expect(fingerprints.size).toBe(2);
});

it('reads an idle project no more, until a model or its folder changes', async () => {
  save('a/b/notes.txt');
  const events = new FileEvents();
  onTestFinished(() => void (events.close(), vi.restoreAllMocks()));
  await events.watch('.');
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1_000, system: 0 });
  const models = modelsAndContract(['.']);
  const [find, apply] = [vi.fn(() => models.find().finally(() => nowMs++)), vi.fn()];
  const step = await onSave(events, { ...models, find }, apply);

  find.mockClear();
  save('application.log');
  await new Promise((resolve) => events.listen((path) => path.endsWith('.log') && resolve(path)));
  await step();
  expect(find).not.toHaveBeenCalled();

  for (const change of [
    () => save('a/b/order.bpmn'),
    () => save('c/d/claim.form'),
    () => save('c/d/claim.form', '{}'),
    () => renameSync('c', '.c'),
  ]) {
    apply.mockClear();
    change();
    await vi.waitFor(() => step().then(() => expect(apply).toHaveBeenCalled()), {
      timeout: 20_000,
      interval: 5,
    });
  }
});

it.each([
  [{ 'src/types/models.d.ts': GENERATED_MARK, 'src/a.d.ts': '' }, 'src/types/models.d.ts'],
  [
    { 'package.json': JSON.stringify({ scripts: { a: 'grevy types models --out "my types.d.ts" && tsc' } }) },
    'my types.d.ts',
  ],
  [{ 'other/package.json': '{}', 'other/grevy-types.d.ts': GENERATED_MARK }, 'grevy-types.d.ts'],
])('finds where the project keeps its types (%#)', async (files, expected) => {
  for (const [path, text] of Object.entries({ 'tsconfig.json': '{}', ...files })) save(path, text);
  expect(await findTypesFile()).toBe(normalize(expected));
});

it(
  'reads .env beneath the environment and the passwords that it has generated before',
  { tags: 'long' },
  () => {
    const users = [{ username: 'application', password: '${APP_PASSWORD}' }];
    save('a.yaml', JSON.stringify({ camunda: { security: { initialization: { users } } } }));
    const password = () => loadDevSettings({ config: ['a.yaml'] }).credentials.CAMUNDA_BASIC_AUTH_PASSWORD;
    const generated = password();
    vi.stubEnv('SHOP', 'shell');
    save('.env', '\uFEFFAPP_PASSWORD="of the file"\r\nSHOP=file\r\n');
    expect([password(), loadDevSettings({}).environment.SHOP]).toEqual([generated, 'shell']);
    rmSync('.dev', { recursive: true });
    expect(password()).toBe('of the file');
  },
);

it.each([
  ['export A = "two words" # note', 'two words'],
  ["A='p$HOST${HOST}\\$#'", 'p$HOST${HOST}\\$#'],
  ['A=pa$$word$1$', 'pa$$word$1$'],
  ['A="pa#\\$HOST"', 'pa#$HOST'],
  ['A=$(echo run)`echo run`', '$(echo run)`echo run`'],
  ["A=${B}@$HOST/${C:-${HOST}}\nB='$&$HOST'", '$&$HOST@db/db'],
  ['A=${A:-1}${B}\nB=${A}', '1'],
  [
    'A=${HOST:3000}/${PORT:3000}/${USER:my-name+1}/${URL:http://${HOST:x}:1}/${B:}',
    'db/3000/my-name+1/http://db:1/',
  ],
  ['A=${HOST:?set the host - now}${HOST?}${B:=b}${HOST:+c}\\${B:1}', 'dbdbbc${B:1}'],
  ['A=${LIMITS:{"max":5}}', '{"max":5}'],
  ['A=${B:-{"a":{"host":"${HOST}"}}}/${HOST:-{}}/{x}', '{"a":{"host":"db"}}/db/{x}'],
  ['A=${C:-${B}}\nB=\'{"max":5}}\'', '{"max":5}}'],
  ['A="grüße\nzwei"', 'grüße\nzwei'],
])('reads %j in every encoding', (text, value) => {
  const ofWindows = `\uFEFF${text}\n`.replaceAll('\n', '\r\n');
  for (const bytes of [
    text,
    ofWindows,
    Buffer.from(ofWindows, 'utf16le'),
    Buffer.from(ofWindows, 'utf16le').swap16(),
  ]) {
    writeFileSync('.env', bytes);
    expect(new EnvFiles().addedTo({ HOST: 'db' }).A).toBe(value);
  }
});

it('prefers .env.local, also in references, and names doubtful values', () => {
  save('.env', 'DB_HOST=shared\nDB_URL=${DB_HOST}/${DB_NAME}\nDB_PASSWORD=ab#cd\nDB_USER=me # note');
  save('.env.local', 'DB_HOST=mine');
  expect(loadDevSettings({})).toMatchObject({
    environment: { DB_URL: 'mine/' },
    notices: [expect.stringContaining('# in DB_PASSWORD'), 'DB_URL refers to ${DB_NAME}, which is not set.'],
  });
});

it.each([
  ['${B:?set it}', '', 'A refers to ${B}, which is not set.'],
  ...['${B/x/y}', '${#B}', '${ B }', '${}', '${B', '${B:-x', '${B:-{x}'].map((text) => [
    text,
    text,
    expect.stringMatching(/^A has a reference that is not supported.*\$\{NAME:-default\}/),
  ]),
])('warns of %s', (text, value, notice) => {
  save('.env', `A="${text}"`);
  const files = new EnvFiles();
  expect([files.addedTo({}).A, ...files.notices]).toEqual([value, notice]);
});

it('generates the passwords of initial users once, and keeps them out of Git', () => {
  const users = [
    ['application', 'APP'],
    ['ana', 'PEOPLE'],
    ['ben', 'PEOPLE'],
  ].map(([username, name]) => ({ username, password: `\${${name}_PASSWORD}` }));
  save(
    'a.yaml',
    `# password: \${MAIL_PASSWORD}\n${JSON.stringify({ camunda: { security: { initialization: { users } } } })}`,
  );
  const loads = [1, 2].map(() => loadDevSettings({ config: ['a.yaml'] }));
  const { APP_PASSWORD, PEOPLE_PASSWORD, ...others } = parseEnv(readFileSync('.dev/passwords.env', 'utf8'));
  expect([others, readFileSync('.dev/.gitignore', 'utf8')]).toEqual([{}, '*\n']);
  for (const settings of loads)
    expect(settings).toMatchObject({
      server: { host: '127.0.0.1' },
      credentials: { CAMUNDA_BASIC_AUTH_USERNAME: 'application', CAMUNDA_BASIC_AUTH_PASSWORD: APP_PASSWORD },
      signInHints: [`Sign in as ana, ben with the password ${PEOPLE_PASSWORD}`],
    });
});

it.for([
  [{ admin: ['ana'], connectors: ['ben'] }, 'ben'],
  [{ admin: ['ben'] }, 'ben'],
  [{ 'readonly-admin': ['ana'] }, undefined],
])('with the roles %j runs the connectors as %s', { tags: 'long' }, ([roles, name]) => {
  const users = ['ana', 'ben'].map((username) => ({ username, password: `password-of-${username}` }));
  const defaultRoles = Object.fromEntries(
    Object.entries(roles).map(([role, names]) => [role, { users: names }]),
  );
  save('a.yaml', JSON.stringify({ camunda: { security: { initialization: { users, defaultRoles } } } }));
  const { connectorCredentials, credentials, programUsers } = loadDevSettings({ config: ['a.yaml'] });
  expect([connectorCredentials, credentials, programUsers.map(({ username }) => username)]).toEqual([
    name && { CAMUNDA_BASIC_AUTH_USERNAME: name, CAMUNDA_BASIC_AUTH_PASSWORD: `password-of-${name}` },
    {},
    name === undefined ? [] : [name],
  ]);
});

it('refuses the settings of a cluster for development', { tags: 'long' }, () => {
  save(
    'a.yaml',
    JSON.stringify({
      zeebe: { broker: { cluster: { clusterSize: 3 } } },
      grevy: { nats: { servers: ['nats://nats.invalid'] } },
    }),
  );
  expect(() => loadDevSettings({ config: ['a.yaml'] })).toThrow('The settings are those of a cluster.');
});

it('reads the keys that an import skips', async () => {
  save('keys', '\ufeff# Old\r\n 1 # broken\r2\n\n1');
  const { skip, runningInstances } = await checkOptionsOf({ skip: 'keys', runningInstances: '0' });
  expect([[...skip].map(String), runningInstances]).toEqual([['1', '2'], 0]);
});

it.each([
  ['1\n2.25E+15', { skip: 'keys' }, 'Line 2 of keys'],
  ['-1', { skip: 'keys' }, 'Line 1 of keys'],
  ['', { skip: 'other' }, 'cannot be read'],
  ['', { runningInstances: '1,200' }, 'needs a number'],
])('refuses an import with the keys %j and %j', async (text, options, message) => {
  save('keys', text);
  await expect(checkOptionsOf(options)).rejects.toThrow(message);
});
