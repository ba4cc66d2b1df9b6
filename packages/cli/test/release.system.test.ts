// For each change between two releases and each place at which an instance waits, the verdict of `grevy deploy --dry-run` has
// to agree with what happens to that instance in the test engine.
import { GrevyClient } from '@grevy/client';
import { TestEngine } from '@grevy/testing';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';

const STEPS = ['start', 'collect', 'review', 'rate', 'call', 'wait', 'pay', 'sum'];
const PLACES = ['collect', 'review', 'call', 'wait', 'pay'];
const text = (tag, feel) => `<${tag}><text>${feel}</text></${tag}>`;
const rule = (test, level) =>
  `<rule>${text('inputEntry', test)}${text('outputEntry', level)}${text('outputEntry', 77)}</rule>`;

const FIRST = {
  'refund.bpmn': `process refund
    start: startEvent
    collect: serviceTask type=fetch
    review: userTask native=true formId=check
    rate: businessRuleTask decision=rating result=risk
    call: callActivity calls=booking
    wait: receiveTask message=cleared correlationKey="=1"
    pay: serviceTask type=transfer retries=3
    sum: scriptTask script='=[partly = true, fee + 1, risk.level = "low", risk.cap + 1, entry, bank]' result=outcome
    ${STEPS.slice(1)
      .map((id, at) => `f${at}: ${STEPS[at]} -> ${id}`)
      .join('\n')}`,
  'booking.bpmn': `process booking
    begin: startEvent
    book: serviceTask type=ledger out.entry="=amount * 2"
    f: begin -> book`,
  'check.form': `{"id": "check", "type": "default", "components": [
    {"id": "a", "type": "checkbox", "label": "Half", "key": "partly", "defaultValue": true},
    {"id": "b", "type": "textfield", "key": "remark"}]}`,
  'rating.dmn': `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="all" name="All" namespace="n">
    <decision id="rating" name="D"><decisionTable hitPolicy="FIRST"><input>${text('inputExpression', 'amount')}</input>
    <output name="level"/><output name="cap"/>${rule('[0..100]', '"low"')}${rule('-', '"high"')}</decisionTable></decision></definitions>`,
  // The values that the programs send or need, from which the contract follows. A name with `?` is optional.
  programs: `{"start": {"amount": 20, "payee": {"iban": "X"}, "tip?": 1}, "messages": {"cleared": {"bank": "B"}}, "jobs": {
    "fetch": {"returns": {"fee": 3, "spare": 0}}, "ledger": {}, "transfer": {"reads": {"payee": {"iban": "X"}}}}}`,
};
const starting = (fields) => ['"start": {', `"start": {${fields}, `];
const needing = (fields) => ['"reads": {', `"reads": {${fields}, `];

/** Each change is a list of texts and their replacements, in all files. */
const HARMFUL = {
  'a renamed form field': ['partly', 'half'],
  'a renamed output of a decision': ['level', 'grade'],
  'a renamed option of a decision': ['"low"', '"small"'],
  'another type of a decision’s output': ['>77<', '>"77"<', 'risk.cap', 'number(risk.cap)'],
  'a new input of a decision': ['>amount<', '>net<', ...starting('"net": 20')],
  'a renamed result of a called process': ['entry', 'posting'],
  'a new input of a called process': ['amount * 2', 'amount * factor', ...starting('"factor": 2')],
  'a renamed job type': ['fetch', 'gather'],
  'a renamed job type in a called process': ['ledger', 'journal'],
  'a renamed result of a worker': ['fee', 'cost'],
  'another type of a worker’s result': ['"fee": 3', '"fee": {"net": 3}', 'fee + 1', 'fee.net + 1'],
  'a new input of a worker': [...needing('"currency": "EUR"'), ...starting('"currency": "EUR"')],
  'a new input from an earlier worker': [...needing('"tax": 1'), '"spare"', '"tax"'],
  'a new input from the form': [
    ...needing('"urgent": true'),
    '"textfield", "key": "remark"',
    '"checkbox", "key": "urgent"',
  ],
  'an optional input that becomes required': [...needing('"tip": 1'), 'tip?', 'tip'],
  'a new field in a worker’s input': ['"iban": "X"', '"iban": "X", "bic": "Y"'],
  'another type of a worker’s input': ['"iban": "X"', '"iban": 5'],
  'a renamed message': ['cleared', 'settled'],
  'a renamed variable of a message': ['bank', 'institute'],
};
const HARMLESS = {
  'no change': [],
  'another label': ['Half', 'In part'],
  'a renamed field that nothing reads': ['remark', 'comment'],
  'a new form field': ['"remark"}', '"remark"}, {"id": "c", "type": "number", "key": "days"}'],
  'a form that shows a new variable': [
    '"remark"}',
    '"remark"}, {"id": "c", "type": "text", "text": "{{shop}}"}',
    ...starting('"shop": "S"'),
  ],
  'a renamed field in a form with another ID': ['partly', 'half', '=check', '=check2', '"check"', '"check2"'],
  'a renamed output in a decision with another ID': ['level', 'grade', 'rating', 'grading'],
  'a renamed result in a process with another ID': ['entry', 'posting', 'booking', 'accounting'],
  'a renamed option that nothing tests': ['"high"', '"large"'],
  'a new input of a decision with a default': [
    '>amount<',
    '>get or else(net, amount)<',
    ...starting('"net": 20'),
  ],
  'a new input of a called process with a default': [
    'amount * 2',
    'amount * get or else(factor, 2)',
    ...starting('"factor": 2'),
  ],
  'a new result of a called process': ['type=ledger', 'type=ledger out.page="=1"'],
  'a renamed job type whose worker stays': [
    'type=transfer',
    'type=wire',
    '"ledger": {}',
    '"ledger": {}, "wire": {}',
  ],
  'a renamed result that nothing reads': ['spare', 'extra'],
  'a result under both names': ['fee + 1', 'cost + 1', '"fee": 3', '"fee": 3, "cost": 3'],
  'a new optional input': needing('"currency?": "EUR"'),
  'new inputs that instances have or get': needing('"amount": 1, "fee": 1, "entry": 1, "partly": true'),
  'a variable that only the new version reads': ['bank]', 'bank, shop]', ...starting('"shop": "S"')],
  'a renamed result variable of a decision': ['risk', 'danger'],
};

const mapValues = (object, convert) =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, convert(value, key)]));
const schemaOf = (sample = {}) =>
  typeof sample === 'object'
    ? z.object(
        Object.fromEntries(
          Object.entries(sample).map(([key, value]) =>
            key.endsWith('?') ? [key.slice(0, -1), schemaOf(value).optional()] : [key, schemaOf(value)],
          ),
        ),
      )
    : z[typeof sample]();

const ROOT = mkdtempSync(join(tmpdir(), 'grevy-release-'));

/** @param more further sections of the contract, or false for a project without one */
function releaseWith(change: string[], more: object | false = {}) {
  const edit = (source) =>
    change.reduce((all, old, at) => (at % 2 ? all : all.replaceAll(old, change[at + 1])), source);
  const { programs, ...files } = mapValues(FIRST, edit);
  const { start, jobs, messages } = JSON.parse(programs);
  const json = (sample) => z.toJSONSchema(schemaOf(sample));
  const contract = {
    processes: { refund: { start: json(start) } },
    jobs: mapValues(jobs, (job) => mapValues(job, json)),
    messages: mapValues(messages, json),
  };
  if (more) files['contract.json'] = JSON.stringify({ ...contract, ...more });
  const folder = mkdtempSync(join(ROOT, 'models-'));
  for (const [name, source] of Object.entries(files))
    writeFileSync(join(folder, name), name.endsWith('.bpmn') ? modelToXml(source) : source);
  return { folder, jobs, messages };
}

/** Does the work of a release's programs and people. A worker rejects an input that does not fit. */
async function work(engine: TestEngine, { jobs, messages }, places: string[]) {
  for (const place of places) {
    if (place === 'review') await engine.userTasks.submitForm(place, {});
    else if (place === 'wait')
      for (const [name, variables] of Object.entries(messages))
        await engine.publish(name, { correlationKey: '1', variables });
    else {
      const open = [];
      for (const type of Object.keys(jobs))
        for await (const found of engine.client.activateJobs({
          type,
          worker: 'w',
          timeout: 1_000,
          maxJobsToActivate: 1,
          requestTimeout: -1,
        }))
          open.push(...found.jobs);
      const [job] = open;
      if (!job || !schemaOf(jobs[job.type].reads).safeParse(JSON.parse(job.variables)).success) return;
      await engine.jobAt(job.elementId).complete(jobs[job.type].returns);
    }
  }
}

/** The variables of an instance that waits at a place, or else those that it ends with under the next release. */
async function variablesAfter(first, place: string, next?) {
  const engine = await TestEngine.start({ contract: false });
  await engine.deploy(first.folder);
  const instance = await engine.start('refund', { amount: 20, payee: { iban: 'X' } });
  await work(engine, first, PLACES.slice(0, PLACES.indexOf(place)));
  if (next) {
    await engine.deploy(next.folder);
    await work(engine, next, PLACES.slice(PLACES.indexOf(place)));
  }
  const { variables } = instance;
  await engine.close();
  return variables;
}

let server: EmbeddedApi;
let client: GrevyClient;
const grevy = (...words: string[]) =>
  run('grevy', words, {
    env: { ZEEBE_ADDRESS: server.gatewayAddress, ZEEBE_REST_ADDRESS: server.restAddress },
  });
const dryRun = async ({ folder }) => {
  const { stdout, stderr, exitCode } = await grevy('deploy', '--dry-run', '--json', folder);
  expect(stderr).toBe('');
  return { ...JSON.parse(stdout), exitCode };
};

async function runningAt(first, ...places: string[]) {
  await server.purge();
  await grevy('deploy', first.folder);
  for (const elementId of places)
    await client.createProcessInstance({
      bpmnProcessId: 'refund',
      startInstructions: [{ elementId }],
      variables: await variablesAfter(first, elementId),
    });
}

beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 3 });
  client = new GrevyClient({ address: server.gatewayAddress });
});
afterAll(async () => {
  await client.close();
  await server.stop();
  rmSync(ROOT, { recursive: true });
});

const PINNED = ['=check', '=rating', '=booking'].flatMap((link) => [link, `${link} binding=deployment`]);
const harmed = new Set<string>();

describe.each([...PLACES.map((place) => [place, 'latest']), ['collect', 'deployment']])(
  'an instance at %s with the binding %s',
  (place, binding) => {
    const base = binding === 'latest' ? [] : PINNED;
    const first = releaseWith(base);
    beforeAll(() => runningAt(first, place));

    it.each(
      Object.entries({
        ...HARMFUL,
        ...(['collect', 'review'].includes(place) && binding === 'latest' && HARMLESS),
      }),
    )('meets %s as predicted', async (title, change) => {
      const next = releaseWith([...base, ...change]);
      const { outcome } = await variablesAfter(first, place, next);
      const isHarmed = !isDeepStrictEqual(outcome, [true, 4, true, 78, 40, 'B']);
      if (isHarmed) harmed.add(title);
      const { findings, exitCode } = await dryRun(next);
      expect(
        [exitCode, ...new Set(findings.map(({ kind }) => kind))],
        JSON.stringify([outcome, findings]),
      ).toEqual(isHarmed ? [1, 'breaking-change'] : [0]);
    });
  },
);

it('has seen each harmful change harm an instance, and no other', () => {
  expect(harmed).toEqual(new Set(Object.keys(HARMFUL)));
});

describe('a form that writes fields of an object whose other fields are unknown', () => {
  const NESTED = ['"key": "partly"', '"key": "terms.partly"', '[partly', '[terms.days, terms.partly'];
  beforeAll(() => runningAt(releaseWith(NESTED, false), 'collect', 'review', 'pay'));

  it.each([
    ['a renamed field', ['partly', 'half'], [{ count: 1, message: expect.stringContaining("'partly'") }]],
    ['a new field', ['"key": "remark"', '"key": "terms.remark"'], []],
    ['a dropped field that the new version reads too', ['"key": "terms.partly"', '"key": "terms.half"'], []],
  ])('is judged after %s', async (_, change, expected) => {
    expect((await dryRun(releaseWith([...NESTED, ...change], false))).findings).toMatchObject(expected);
  });
});

describe('with instances at several places', () => {
  const RENAMED = HARMFUL['a renamed form field'];
  const NEEDED = HARMFUL['a new input of a worker'];
  beforeAll(() => runningAt(releaseWith([]), 'collect', 'collect', 'collect', 'review', 'pay'));

  it.each([
    [RENAMED, 3],
    [HARMFUL['a renamed output of a decision'], 4],
    [HARMFUL['a renamed result of a called process'], 4],
    [HARMFUL['a renamed job type'], 3],
    [HARMLESS['a new form field'], undefined],
  ])('counts those that %j breaks, also without a contract', async (change, count) => {
    expect((await dryRun(releaseWith(change, false))).findings).toMatchObject(count ? [{ count }] : []);
  });

  it('does not trust an undeclared worker to supply a new input', async () => {
    const { findings } = await dryRun(releaseWith(HARMFUL['a new input of a decision'], false));
    expect(findings.map(({ kind, count }) => `${count} ${kind}`).sort()).toEqual([
      '1 breaking-change',
      '3 unchecked',
    ]);
  });

  it('names the command that sets a missing input', async () => {
    const { stdout, stderr } = await grevy('deploy', '--dry-run', releaseWith(NEEDED).folder);
    expect(stdout + stderr).toContain(
      `grevy set-variables process:refund version:1 --if-missing --variables '{"currency": VALUE}'`,
    );
  });

  it('passes if the contract accepts the finding', async () => {
    const accept = [{ kind: 'breaking-change', name: 'partly', reason: 'We migrate them.' }];
    expect(await dryRun(releaseWith(RENAMED, { accept }))).toMatchObject({
      exitCode: 0,
      findings: [{ accepted: 'We migrate them.' }],
    });
  });

  it('names an error that only the new version catches', async () => {
    const jobs = {
      fetch: { returns: { required: ['fee'] }, throws: { LOST: {} } },
      ledger: {},
      transfer: {},
    };
    const next = releaseWith(['retries=3', '\nlost: boundaryEvent attachedTo=collect error=LOST'], { jobs });
    expect((await dryRun(next)).findings).toMatchObject([
      { count: 3, message: expect.stringContaining("'LOST'") },
    ]);
  });

  it('deploys with a warning, which the next release does not repeat', async () => {
    const next = releaseWith(RENAMED);
    expect(await grevy('deploy', next.folder)).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^((process|decision|form) .*\n)+$/),
      stderr: expect.stringMatching(
        /^refund, version 1, 3 instances such as \d+: warning: sum: The new form 'check' no longer writes 'partly'.*\n$/,
      ),
    });
    expect((await dryRun(next)).findings).toEqual([]);
  });

  it('follows called processes and uses the contract in the dry run of a migration', async () => {
    const { folder } = releaseWith([
      ...NEEDED,
      'amount * 2',
      'amount * factor',
      'start: startEvent',
      'start: startEvent out.factor="=2"',
    ]);
    await grevy('deploy', folder);
    const missing = async (...flags) =>
      JSON.parse((await grevy('migrate', 'refund', '--dry-run', '--json', ...flags)).stdout).missingVariables;
    const factor = { name: 'factor', readBy: 'book', count: 4 };
    expect(await missing()).toMatchObject([factor]);
    expect(await missing('--contract', join(folder, 'contract.json'))).toMatchObject([
      { name: 'currency', readBy: 'pay', count: 5 },
      factor,
    ]);
  });

  it('names the old type of a migrated job', async () => {
    const next = releaseWith(['transfer', 'wire']);
    await grevy('deploy', next.folder);
    await grevy('migrate', 'refund', '--yes');
    expect((await dryRun(next)).findings).toMatchObject([
      { count: 1, message: expect.stringContaining("'transfer'") },
    ]);
  });
});

it('compares with the form that a version tag or a deployment selects', async () => {
  const tagged = (tag) => [
    '=check',
    `=check binding=versionTag versionTag=${tag}`,
    '"check",',
    `"check", "versionTag": "${tag}",`,
  ];
  const needsField = needing('"partly": true');
  for (const [old, newer, exitCode] of [
    [tagged('a'), tagged('b'), 1],
    [PINNED, PINNED, 0],
  ]) {
    await runningAt(releaseWith(old), 'collect');
    expect((await grevy('deploy', releaseWith([...newer, 'partly', 'half']).folder)).stderr).toBe('');
    expect((await dryRun(releaseWith([...newer, ...needsField]))).findings).toEqual([]);
    expect((await dryRun(releaseWith([...old, 'partly', 'half']))).exitCode).toBe(exitCode);
  }
});

it.each([
  ['"low"', '"small"'],
  ['level', 'grade'],
])('counts the instances that bring the old %s to a new called process', async (old, renamed) => {
  const moved = ['risk.level = "low", ', '', 'type=ledger', `type=ledger in.easy='=risk.level = "low"'`];
  await runningAt(
    releaseWith([
      ...moved,
      'rate -> call',
      'rate -> wait',
      'call -> wait',
      'call -> pay',
      'wait -> pay',
      'wait -> call',
    ]),
  );
  for (const elementId of ['collect', 'wait', 'wait'])
    await client.createProcessInstance({
      bpmnProcessId: 'refund',
      startInstructions: [{ elementId }],
      variables: await variablesAfter(releaseWith([]), elementId),
    });
  expect((await dryRun(releaseWith([...moved, old, renamed]))).findings).toMatchObject([
    { elementId: 'book', count: 2 },
  ]);
});

it('fails for a link that it cannot follow', async () => {
  const first = releaseWith(['calls=booking', 'calls="=payee.iban"']);
  await runningAt(first, 'collect');
  expect(await dryRun(first)).toMatchObject({
    exitCode: 1,
    findings: [{ kind: 'unchecked', elementId: 'call' }],
  });
});
