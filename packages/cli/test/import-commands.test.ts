// What `grevy import`, `export` and `replay --all` ask of the package `import`, and how they report its results.
import { GatewayError, RestTransport } from '@grevy/client';
import * as steps from '@grevy/import';
import { put } from '@grevy/test-support/mocks/temporary-files';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { addImportCommands } from '../src/import/import-commands.js';
import { replayAll } from '../src/import/shadow-run.js';
import { IMPORT_PROGRESS_MS, IMPORT_REQUEST_TIMEOUT_MS, MAX_FINDING_LENGTH } from '../src/limits.js';
import { mockRest } from './mock-api.js';
import { giveInput, inFolderWith, mockTerminal } from './mock-process.js';
import {
  expectTranscript,
  printedJson,
  programWith,
  record,
  recordFailure,
  takeTranscript,
} from './transcript.js';

vi.mock('@grevy/import', async (original) => ({ ...(await original()) }));
vi.mock('../src/terminal/report-page.js', () => ({ reportPage: (name: string) => name }));

const NOW = Date.parse('2026-03-04T00:00Z');
const API = 'https://source.invalid/v2';
const GAP = { kind: 'gap', reason: 'Why.', remedy: 'How.' };
const counts = { hierarchies: 3, resources: 2, messages: 1, documents: 0 };
const BUNDLE = {
  id: 'b',
  createdAt: 'noon',
  counts,
  source: { reader: 'records', version: '', partitions: [1], findings: [GAP] },
};
const SUMMARY = `Source: | exported records with 1 partition, read at noon
  Contents: 3 root instances, 2 resources, 1 message`;
const WRITTEN = `Wrote the bundle out…\n${SUMMARY}\ngap: Why. How.`;
const NEXT = 'Next: grevy import check out';
const EMPTY = `${SUMMARY}\nThe bundle has no running instances.`;
const atRelease = {
  overdueTimers: 0,
  overdueStartTimers: 0,
  expiredMessages: 0,
  timedOutJobs: 0,
  userTasks: 0,
  incidents: 0,
  jobTypes: [],
};
const REPORT = { processes: [], source: [], resources: [], messages: [], notes: [], counts, atRelease };

const grevy = programWith(addImportCommands);
const finding = (kind, verdict, more = {}) => ({ kind, verdict, keys: [], reasons: [], remedy: '', ...more });
const mockStep = (name, implementation) => vi.spyOn(steps, name).mockImplementation(implementation);
let partitions;

function serverWith(...changes) {
  partitions = changes.map((each) => ({ ...counts, incompleteHierarchies: 0, bundleId: null, ...each }));
}

async function expectDeclined(line: string, question: string) {
  process.stderr.isTTY = true;
  giveInput('n\n', true);
  await grevy(line);
  expect(takeTranscript().join()).toMatch(new RegExp(`${question}.*exit 1 Nothing was changed$`));
}

mockTerminal();
beforeEach(() => {
  vi.useFakeTimers({ now: NOW, toFake: ['Date', 'performance'] });
  inFolderWith({ keys: '7' });
  serverWith({});
  mockRest(() => ({ partitions }));
  vi.spyOn(RestTransport.prototype, 'close');
  mockStep('openBundle', () => BUNDLE);
  mockStep('openRecordSource', () => ({ findings: () => [GAP], close: () => record('> close source') }));
});

describe('the steps of an import', () => {
  it.each([
    [[{ isEmpty: true }], '…It is empty…'],
    [[{ isEmpty: true }, {}], '…It is not empty…'],
    [[{ hold: 'IMPORT', bundleId: 'b/2/3/1' }], '…3 of 3 root…\nNext: grevy import verify…\nBundle: b'],
    [[{ hold: 'IMPORT', bundleId: 'b/2/4/1' }], '…3 of 4 root…\n…run it again.\nBundle: b'],
    [[{ hold: 'EXPORT' }], '…on hold for an export…'],
  ])('status describes the partitions %j', async (given, expected) => {
    serverWith(...given);
    await grevy('import status');
    expectTranscript(expected);
    expect(RestTransport.prototype.send.mock.calls).toMatchObject([
      [{ timeoutMs: IMPORT_REQUEST_TIMEOUT_MS }],
    ]);
    expect(RestTransport.prototype.close).toHaveBeenCalled();
  });

  it.each([
    [null, { bundleId: null, isComplete: false, expected: null }],
    ['b/2/3/1', { bundleId: 'b', isComplete: true }],
    ['b/2/4/1', { isComplete: false, expected: { hierarchies: 4 } }],
  ])('status tells programs whether the import %s is complete', async (bundleId, expected) => {
    serverWith({ bundleId });
    await grevy('import status --json');
    expect(printedJson()).toMatchObject(expected);
  });

  it.each([
    ['import status', 401, '1 No (CODE) Pass --client-id…'],
    ['import status', 'UNAVAILABLE', '1 The REST API is not reachable…'],
    [`import read a --out out --tasklist ${API}`, 'UNAVAILABLE', '2 Bad certificate. …with --source-ca.'],
    [`import read a --out out --tasklist ${API}`, 'INTERNAL', '1 …Bad certificate'],
  ])('%s explains the failure %s', async (line, code, failure) => {
    const send = mockRest(() => code);
    if (code !== 401) send.mockRejectedValue(new GatewayError('GET', code, 'Bad certificate'));
    await grevy(line);
    expectTranscript(`exit ${failure}`);
  });

  it('check needs no server, and adds the rejected keys to those that are skipped', async () => {
    const reasons = [0, 1].map((more) => 'x'.repeat(MAX_FINDING_LENGTH) + 'y'.repeat(more));
    const resources = [
      finding('a', 'rejected', { keys: ['8'], reasons }),
      finding('b', 'derived', { keys: ['9'], isAccepted: true }),
    ];
    const check = mockStep('checkBundle', () => ({ ...REPORT, resources }));
    await grevy(
      'import check in --skip keys --list-rejected keys --accept b,c --accept d --running-instances 3',
    );
    expect(takeTranscript().slice(5).join('\n')).toMatch(
      /^x+\nx+…\n.*as it is.\nTo leave out.*FILE.\nexit 1$/s,
    );
    expect(check.mock.calls).toMatchObject([
      [BUNDLE, undefined, { accept: ['b', 'c', 'd'], runningInstances: 3 }],
    ]);
    expect(readFileSync('keys', 'utf8')).toBe('7\n8 # a\n');
  });

  it('check includes a named server, and shows its progress now and then', async () => {
    process.stderr.isTTY = true;
    mockStep('checkBundle', (_bundle, server, { onProgress }) => {
      for (const done of [1, 2, 3, 4]) {
        vi.advanceTimersByTime(IMPORT_PROGRESS_MS / 2);
        onProgress('checking', done, 4);
      }
      const jobTypes = [{ type: 'pay', activatable: 2, activated: 1 }];
      return { ...REPORT, canBeApplied: true, server: server && [], atRelease: { ...atRelease, jobTypes } };
    });
    await grevy('import check in --host target.invalid');
    expectTranscript(`
      ${[1, 3, 4].map((done) => `! [progress] Checking instances: ${done} of 4`).join('\n')}
      ! [progress]
      ${EMPTY}
      JOB TYPE | ACTIVATABLE | ACTIVATED
      pay | 2 | 1
      All instances are exact.`);
    await grevy('import check in --json');
    expect(printedJson()).toMatchObject({ bundleId: 'b', canBeApplied: true });
  });

  const stopped = (isAccepted) => ({
    outcome: 'stopped',
    rejections: [finding('a', 'derived'), finding('b', 'rejected', { isAccepted })],
  });
  const STOPPED = 'The server has not taken these:\na (derived)\nb (…)\nThe import has stopped…';
  it.each([
    ['in', {}, 'Imported 3 root instances, 2 resources and 1 message.\n…Next: grevy import verify in'],
    [
      'in --skip keys --accept a',
      { unchangedHierarchies: 2 },
      '…had imported 2 of…\n…verify in --skip keys --accept a',
    ],
    ['in', { outcome: 'not-begun' }, '…cannot be applied as it is.\nThe server is unchanged.\nexit 1'],
    ['in', stopped(true), `${STOPPED}\n…or with --accept a\nexit 1`],
    ['in', stopped(false), `${STOPPED}\nRun "grevy import abort"…\nexit 1`],
  ])('apply %s names the next step after %j', async (words, changes, expected) => {
    const result = {
      outcome: 'applied',
      report: REPORT,
      rejections: [],
      unchangedHierarchies: 0,
      ...changes,
    };
    const apply = mockStep('applyBundle', () => result);
    await grevy(`import apply ${words}`);
    expectTranscript(`${EMPTY}\n${expected}`);
    await grevy('import apply in --json --accept z');
    expect([printedJson(), apply.mock.lastCall[2].accept]).toEqual([{ bundleId: 'b', ...result }, ['z']]);
  });

  it.each([
    [[], 'The server has what the bundle has…\nNext: …grevy import release'],
    [['Job 5'], '…has found 1 difference:\nJob 5\nDo not release…\nexit 1'],
  ])('verify reports the differences %j', async (differences, expected) => {
    const verify = mockStep('verifyBundle', () => ({
      counts,
      differences,
      differenceCount: differences.length,
    }));
    await grevy('import verify in --accept a');
    expectTranscript(expected);
    expect(verify.mock.lastCall[2].accept).toEqual(['a']);
  });

  it.each([
    ['release', 'The import is released…'],
    ['abort', 'The import is deleted…'],
  ])('%s asks first', async (name, expected) => {
    mockStep(`${name}Import`, (_server, confirm) => confirm({ stored: counts }).then(() => ({ status: {} })));
    await expectDeclined(`import ${name}`, '3 root instances');
    await grevy(`import ${name} --yes`);
    expectTranscript(expected);
  });
});

describe('export', () => {
  beforeEach(() => {
    mockStep('writeBundle', () => BUNDLE);
    mockStep('liftHold', async () => {
      record('> lift');
      return partitions[0].hold !== 'IMPORT';
    });
  });

  it.each([
    ['--yes', {}, 'exit 2 Name a folder…'],
    ['--lift-hold', { hold: 'EXPORT' }, '> lift\nThe hold is lifted…'],
    ['--out out --host target.invalid', {}, `${WRITTEN}\nThe server stays on hold…\n${NEXT}`],
    ['--out out --lift-hold', {}, `> lift\n${WRITTEN}\n…only for a rehearsal.\n${NEXT}`],
    ['--out out', { hold: 'IMPORT' }, `${WRITTEN}\n${NEXT}`],
  ])('%s of a server with %j says whether it goes on', async (flags, partition, expected) => {
    serverWith(partition);
    await grevy(`export ${flags}`);
    expectTranscript(expected);
  });

  it.each([
    [{}, '> lift'],
    [{ bundleId: 'b' }, '> lift'],
    [{ hold: 'EXPORT' }, ''],
  ])('lifts only its own hold after a failure (%j)', async (partition, lifted) => {
    serverWith(partition);
    steps.writeBundle.mockRejectedValue(new Error('Full'));
    await grevy('export --out out');
    expectTranscript(`${lifted}\nexit 1 Full`);
  });

  it('asks before it stops a running server', () => expectDeclined('export --out out', 'On hold'));
});

describe('import read', () => {
  beforeEach(() => {
    mockStep('isStateDump', (path) => path.endsWith('.dump'));
    mockStep('sourcePositions', (reports) => [...reports]);
    mockStep('documentSourceOf', (server) => server);
    mockStep('withAssignees', (reading) => reading);
    for (const reader of ['readStateDumps', 'readRecords', 'readSearches']) mockStep(reader, () => []);
    mockStep('writeBundle', async (_folder, reading, { onProgress, documents }) => {
      await reading.next();
      await documents?.json('GET', '/document');
      [100, 101].forEach(onProgress);
      return BUNDLE;
    });
  });

  it.each([
    ['--rehearsal', undefined],
    ['--positions keys --positions in/notes', Object.entries({ keys: '7', 'in/notes': '8' })],
  ])('finds the state dumps of a folder, with %s', async (flags, positions) => {
    put('in', { '1.dump': '', notes: '8' });
    await grevy(`import read in 2.dump --out out ${flags}`);
    expectTranscript(`${WRITTEN}\n${NEXT}`);
    expect(steps.readStateDumps.mock.calls).toEqual([
      [[join('in', '1.dump'), '2.dump'], positions, undefined],
    ]);
  });

  it('reads records with the credentials of the search server', async () => {
    process.stderr.isTTY = true;
    vi.stubEnv('GREVY_SOURCE_PASSWORD', 'secret').stubEnv('GREVY_SOURCE_API_KEY', 'key');
    put('.', { ca: 'BEGIN CERTIFICATE' });
    const models = { rejections: ['Bad model'] };
    vi.spyOn(steps.ModelFiles, 'inFolder').mockResolvedValue(models);
    steps.readRecords.mockImplementation((_source, { onProgress }) => [onProgress(5)].slice(1));
    await grevy(
      'import read a --out out --source-user ana --source-ca ca --index-prefix z_* --models m --progress p',
    );
    expectTranscript(`
      ! Bad model
      ! [progress] 5 records read
      > close source
      ! [progress] 100 instances written
      ! [progress]
      ${WRITTEN}
      ${NEXT}
      ! [progress]`);
    const credentials = { username: 'ana', password: 'secret', apiKey: 'key', ca: readFileSync('ca') };
    expect(steps.openRecordSource.mock.calls).toMatchObject([[['a'], { ...credentials, indexPrefix: 'z' }]]);
    expect(steps.readRecords.mock.lastCall[1]).toMatchObject({ models, progressFile: 'p' });
  });

  it('copies documents from a source that is a REST API, and closes its connections', async () => {
    mockStep('fetchAssignees', () => 'assignees');
    await grevy(`import read ${API} --out out --tasklist ${API}`);
    expectTranscript(`${WRITTEN}\n${NEXT}`);
    expect([steps.readSearches.mock.lastCall[1], steps.withAssignees.mock.lastCall[1]]).toEqual([
      { nowMs: NOW },
      'assignees',
    ]);
    const { send, close } = RestTransport.prototype;
    expect(send.mock.calls).toMatchObject([[{ method: 'GET', path: '/document' }]]);
    expect(close.mock.contexts).toContain(send.mock.contexts[0]);
  });

  it.each([
    ['a.dump', '2 A snapshot can be older than the log…'],
    ['a.dump b', '2 a.dump is a state dump, but not every source is one…'],
    [
      'a --due-dates keys',
      '2 --due-dates applies to the REST API, but the source is read as exported records.',
    ],
    [`${API} --due-dates none`, '2 none cannot be read…'],
    ['a --source-ca keys', '1 keys has no certificate in PEM.'],
    // The user is that of the search server if there is one, and otherwise that of the API.
    [
      `a https://search.invalid --documents-from ${API} --source-user ana`,
      '2 --source-user needs the password…',
    ],
    [`a --documents-from ${API} --source-user ana`, '2 --source-user needs the environment variable…'],
    [`${API} --source-user ana`, '2 --source-user needs the environment variable…'],
  ])('refuses %s', async (words, failure) => {
    vi.stubEnv('GREVY_SOURCE_PASSWORD', '');
    await grevy(`import read ${words} --out out`);
    expectTranscript(`exit ${failure}`);
  });
});

describe('import history', () => {
  const CLEAN = {
    endedInstances: 5,
    runningInstances: 4,
    entries: 9,
    expired: 0,
    withoutStart: 0,
    tooLarge: 0,
  };
  beforeEach(() => {
    mockStep('retentionOf', () => 'retention');
    mockStep('HistoryPlan', function () {
      return { close: () => record('> close plan') };
    });
    mockStep('readSearchedHistory', (_api, plan) => (plan.counts = CLEAN));
    mockStep(
      'readRecordedHistory',
      (_source, plan) => (plan.counts = { ...CLEAN, expired: 1, withoutStart: 2, tooLarge: 3 }),
    );
    mockStep('sendHistory', (_server, _plan, { rate, onProgress }) => {
      record('> send', rate);
      onProgress(1);
      return { oversizedEntries: 0 };
    });
  });

  it('imports without a question if retention removes nothing', async () => {
    process.stderr.isTTY = true;
    giveInput('n\n', true);
    await grevy(`import history ${API} --since 2d`);
    expectTranscript(`
      > send
      ! [progress] Importing history: 1 of 9 entries
      ! [progress]
      Imported 5 ended instances and the past of 4 running ones…
      > close plan`);
    expect(steps.HistoryPlan.mock.lastCall).toEqual([
      { retention: 'retention', nowMs: NOW, sinceMs: Date.parse('2026-03-02') },
    ]);
    expect(RestTransport.prototype.close.mock.contexts.map(({ root }) => root)).toContain(API);
    await expectDeclined('import history a', 'all the same');
  });

  it('warns in a dry run of all that would be lost, and sends nothing', async () => {
    steps.retentionOf.mockReturnValue(null);
    await grevy('import history a --dry-run');
    expectTranscript(`
      > close source
      ! Warning: Why. How.
      ! Warning: Retention will remove 1 of…
      ! Warning: A standalone gateway does not know the retention…
      ! Warning: 2 ended instances began before the oldest record…
      ! Warning: 3 instances are left out…
      Would import 5 ended instances…
      > close plan`);
  });

  it.each([
    ['--dry-run', {}],
    ['--rate 5', { oversizedEntries: 0 }],
  ])('prints only JSON with %s', async (flags, more) => {
    await grevy(`import history a --json ${flags}`);
    expect(printedJson()).toMatchObject({ expired: 1, warnings: Array(4).fill(expect.any(String)), ...more });
  });

  it.each([
    ['--rate 5', '> send 5\nImported…\n> close plan'],
    ['--rate 0', 'exit 2 --rate needs a whole number…'],
    ['--since soon', 'exit 2 --since needs a time…'],
    ['--source-user ana', '> close plan\nexit 2 …GREVY_SOURCE_PASSWORD.'],
  ])('reads the option %s', async (flags, expected) => {
    await grevy(`import history ${API} ${flags}`);
    expectTranscript(expected);
  });
});

describe('replay --all', () => {
  const NONE = { alike: 0, different: 0, notRepeated: 0, incomplete: 0, running: 0, withRecordedResults: 0 };
  function replay(total, more = {}, flags = {}) {
    mockStep('shadowRun', async (_source, { onProgress }) => {
      onProgress('Replaying');
      return { total: { ...NONE, ...total }, processes: [], findings: [], notes: [], ...more };
    });
    return replayAll(['a'], flags).catch(recordFailure);
  }

  it.each([
    [{ alike: 2 }, '2 of 2 complete instances …the same variables.', ''],
    [{ alike: 2, different: 1, notRepeated: 1 }, '2 of 4 …', 'exit 1'],
    [{}, 'The records have no complete instance…', 'exit 1'],
  ])('succeeds only if there are instances and all are alike: %j', async (total, summary, exit) => {
    process.stderr.isTTY = true;
    await replay(total);
    expectTranscript(
      `! [progress] Replaying\n> close source\n! [progress]\n${summary}\nDiagrams: shadow-run.html\n${exit}`,
    );
  });

  it('says for each process where it differs, and what was not compared', async () => {
    const clean = {
      ...NONE,
      processId: 'a',
      tenantId: '<default>',
      causes: [],
      obstacles: [],
      notCompared: [],
    };
    const example = {
      processInstanceKey: '7',
      version: 1,
      time: 'noon',
      recorded: 'ends',
      replayed: 'waits',
    };
    const problems = {
      causes: [
        { count: 1, summary: 'Path', elementId: 'pay', processId: 'child', examples: [example] },
        { count: 1, summary: 'End', elementId: '', processId: 'b', examples: [] },
      ],
      obstacles: [{ count: 3, reason: 'Migrated', processInstanceKeys: ['8'] }],
      notCompared: [{ count: 1, subject: 'id', elementId: 'pay', reason: 'random' }],
    };
    const processes = [clean, { ...clean, ...problems, processId: 'b', tenantId: 'acme', different: 2 }];
    await replay(
      { alike: 1, running: 4, withRecordedResults: 5, incomplete: 6 },
      { processes, findings: [GAP], notes: ['Old'] },
    );
    expectTranscript(`
      > close source
      PROCESS | TENANT | ALIKE | DIFFERENT
      a | 0
      b | acme | 0 | 2
      b
      1 different at 'pay' of 'child': Path
      Instance 7, version 1, noon
      The source ends
      Grevy waits
      1 different: End
      3 not repeated, such as 8: Migrated
      Not compared in 1 alike: id at 'pay' (random)
      Warning: Why. How.
      Note: Old
      1 of 1 …, apart from what was not compared.
      Still running, and alike so far: 4.
      With results of now()…: 5.
      Incomplete, …: 6.
      Diagrams: …`);
  });

  it('writes the page into a new folder, and keeps the diagrams out of the JSON', async () => {
    await replay(
      {},
      { diagrams: [] },
      { json: true, report: 'new/page', timeZone: 'UTC', until: '2026-03-04T00:00:00Z' },
    );
    expect(Object.keys(printedJson())).toEqual(['total', 'processes', 'findings', 'notes']);
    expect(steps.shadowRun.mock.lastCall[1]).toMatchObject({ untilMs: NOW, timeZone: 'UTC' });
    expect(readdirSync('new')).toEqual(['page']);
  });

  it.each([
    [{ timeZone: 'Mars' }, 'exit 2 --time-zone needs a zone…'],
    [{ report: 'keys/page' }, 'exit 1 keys/page cannot be written…'],
  ])('refuses %j before it reads anything', async (flags, failure) => {
    await replay({}, {}, flags);
    expectTranscript(failure);
  });
});
