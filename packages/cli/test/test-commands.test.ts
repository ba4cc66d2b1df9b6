// `grevy simulate`, `grevy replay`, `grevy coverage` and `grevy test-engine`.
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { recordToJson } from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { TestEngine } from '@grevy/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { containing, grevy } from './mock-api.js';
import { inFolderWith, mockSignals, stub } from './mock-process.js';

/** The elements are named e1, e2 and so on, and follow each other after the start event e0. */
const chain = (elements: string[], more = '') =>
  modelToXml(
    [
      'process p',
      'e0: startEvent',
      ...elements.flatMap((element, at) => [`e${at + 1}: ${element}`, `f${at}: e${at} -> e${at + 1}`]),
      more,
    ].join('\n  '),
  );
const TASK = 'serviceTask type=pack';
const MESSAGE = 'intermediateCatchEvent onMessage=paid correlationKey="=1"';
const ORDER = chain([TASK, 'endEvent']);

async function recordsOf(content: string, timeZone = 'UTC') {
  await using engine = await TestEngine.start({ now: '2026-03-02T20:00:00Z', timeZone });
  await engine.deploy({ name: 'models/p.bpmn', content });
  const { key } = await engine.start('p');
  return { key, text: engine.records.map((record) => `${recordToJson(record)}\n`).join('') };
}

describe('grevy simulate', () => {
  const failingAfter = (tasks: number) => chain([...Array(tasks).fill(TASK), 'endEvent error=LOST']);
  const simulate = (flags: string) => grevy(`simulate p.bpmn ${flags}`);

  it('quotes the name of a file in the command that repeats a path', async () => {
    inFolderWith({ 'Claim(1).bpmn': failingAfter(1) });
    expect((await grevy('simulate Claim(1).bpmn --paths 1')).output).toContain(
      "|Repeat it: grevy simulate 'Claim(1).bpmn' --seed 1",
    );
  });

  it('shows its progress if it takes long, but not beside JSON', async () => {
    inFolderWith({ 'p.bpmn': ORDER });
    let nowMs = 0;
    const now = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 10_000));
    onTestFinished(() => now.mockRestore());

    expect((await simulate('--paths 2')).stderr).toMatch(
      /^Simulating: 1 of 2 paths, \d+ s\nSimulating: 2 of 2 paths/,
    );
    expect((await simulate('--paths 2 --json')).stderr).toBe('');
  });

  it('passes a model without problems, and notes what it has not reached', { tags: 'long' }, async () => {
    const condition = 'modulo(n, 9973) = 4711 and n > 1000000';
    inFolderWith({
      'p.bpmn': chain(
        ['exclusiveGateway default=f1', 'endEvent'],
        `rare: endEvent\n  g: e1 -> rare if "=${condition}"`,
      ),
    });
    expect(await simulate('--paths 2')).toMatchObject({
      exitCode: 0,
      output: [
        '2 paths through p: no problems found.',
        containing('did not get to'),
        expect.stringMatching(/'rare', behind .*modulo/),
        containing('example data'),
      ],
    });
    expect((await simulate('--seed 999999999')).exitCode).toBe(0);
  });

  tableTest([
    [1, []],
    [13, ['|…']],
  ])('shows the first steps to a problem behind %i tasks, and all for its seed', async (tasks, cut) => {
    inFolderWith({ 'p.bpmn': failingAfter(tasks) });
    const [{ steps, ...finding }] = JSON.parse((await simulate('--paths 1 --json')).stdout).findings;
    const FOUND = '! grevy: Found 1 possible problem.';
    expect(finding.message).toContain('LOST');
    expect((await simulate('--paths 1')).output).toEqual([
      '1 paths through p:',
      `1. ${finding.message}`,
      ...steps.slice(0, 12).map((step) => `|${step}`),
      ...cut,
      '|Repeat it: grevy simulate p.bpmn --seed 1',
      'With --as-test, such a path becomes a test.',
      FOUND,
    ]);
    expect((await simulate('--seed 1')).output).toEqual([...steps, finding.message, FOUND]);
  });

  it('takes an early message for lost unless it has a time to live', { tags: 'long' }, async () => {
    inFolderWith({ 'p.bpmn': chain([TASK, MESSAGE]) });
    const { stdout } = await simulate('--paths 8');
    expect(stdout).toContain('specify it: --message-ttl 1h');
    for (const paths of ['--paths 8', /--seed \d+/.exec(stdout)[0]])
      expect((await simulate(`${paths} --message-ttl 1h`)).exitCode).toBe(0);
  });

  it('names no path for files that cannot be deployed', { tags: 'long' }, async () => {
    inFolderWith({ 'p.bpmn': chain(['serviceTask']) });
    const { stdout, stderr } = await simulate('--paths 1');
    expect([stdout, stderr]).toEqual([
      expect.stringMatching(/^1\. [^]*e1/),
      'grevy: Found 1 possible problem.\n',
    ]);
    expect(stdout).not.toMatch(/--seed|--as-test/);
    expect(await simulate('--seed 1')).toMatchObject({ exitCode: 1, stdout: '', stderr: containing('e1') });
  });

  it(
    'counts the problems, and notes elements behind them without a condition',
    { tags: 'long' },
    async () => {
      const other =
        'b: endEvent error=B\n  c: endEvent\n  g: e0 -> b\n  h: e0 -> t\n  t: serviceTask type=t\n  i: t -> c';
      inFolderWith({ 'p.bpmn': chain(['endEvent error=A'], other) });
      const { lines, stderr } = await simulate('--paths 1');
      expect([lines.at(-2), stderr]).toEqual(["|'c'", 'grevy: Found 2 possible problems.\n']);
    },
  );

  it('writes a path as a test, but never over a file', async () => {
    inFolderWith({ 'p.bpmn': ORDER });
    expect((await simulate('--seed 1 --as-test')).output).toEqual(['Written: p-seed-1.test.ts']);
    expect(readFileSync('p-seed-1.test.ts', 'utf8')).toContain("from 'grevy/testing'");
    expect((await simulate('--seed 1 --as-test')).stderr).toContain('already exists. Rename or remove it');
  });
});

describe('grevy replay', () => {
  const SAME = 'takes the same path again';

  it.each([
    ['', [SAME], []],
    [' --as-test', ['Written', 'Written'], ['.bpmn', '.test.ts']],
    [' own.bpmn --as-test', ['Written'], ['.test.ts']],
    [' other.bpmn', ['! grevy: '], []],
    [' --instance 7', ['has no instance 7', '|p', '! Choose one with --instance KEY.'], []],
  ])('repeats an instance with "%s"', async (words, texts, endings) => {
    const { key, text } = await recordsOf(ORDER);
    inFolderWith({ log: text, 'own.bpmn': ORDER, 'other.bpmn': ORDER.replace('"p"', '"q"') });
    expect((await grevy(`replay log${words}`)).output).toEqual(texts.map(containing));
    expect(readdirSync('.').filter((name) => name.startsWith('p'))).toEqual(
      endings.map((ending) => `p-${key}${ending}`),
    );
  });

  it('tells of a truncated line, and of a time zone that it has guessed', async () => {
    const { text } = await recordsOf(chain(['scriptTask script="=now()" result=at']), 'America/Chicago');
    inFolderWith({ log: `${text}{"cut` });
    const texts = [SAME, 'is incomplete and was skipped', 'fit the time zone America/Chicago'].map(
      containing,
    );
    expect((await grevy('replay log')).output).toEqual(texts);
    expect((await grevy('replay log --time-zone America/Chicago')).output).toEqual(texts.slice(0, 2));
  });
});

describe('grevy coverage', () => {
  const REPORT = [
    'FILE|COVERED|ELEMENTS|FLOWS|NOT COVERED',
    'models/p.bpmn|60 %|2 of 3|1 of 2|e2, f1',
    `Diagrams: ${join('coverage/processes/index.html')}`,
  ];

  it.each([
    [60, true, 0, REPORT],
    [100, true, 0, [...REPORT, '! grevy: The tests cover 60 % of the models; --min requires 100 %.']],
    [0, true, 3, [...REPORT, '! grevy: The tests have failed.']],
    [0, false, 0, [containing('did not use a test engine')]],
  ])(
    'with --min %i reports tests that use an engine (%s) and exit with %i',
    async (min, usesEngine, code, output) => {
      inFolderWith();
      const {
        mock: { calls },
      } = stub(childProcess, 'spawn', (_program, _args, { env }) => {
        const tests = new EventEmitter();
        vi.stubEnv('GREVY_COVERAGE', env.GREVY_COVERAGE);
        void Promise.resolve(usesEngine && recordsOf(ORDER)).finally(() => tests.emit('exit', code));
        return tests;
      });
      expect((await grevy(`coverage --min ${min} tests`)).output).toEqual(output);
      const { GREVY_COVERAGE, HOME } = calls[0][2].env;
      expect([existsSync(GREVY_COVERAGE), HOME]).toEqual([false, expect.any(String)]);
      for (const name of ['index.html', 'lcov.info'])
        expect(existsSync(`coverage/processes/${name}`)).toBe(usesEngine);
    },
  );
});

it('runs a test engine until Ctrl-C, and prints the line that zeebe-process-test waits for', async () => {
  const stop = mockSignals();
  stop();
  expect((await grevy('test-engine --port 0 --control-port 0')).output).toEqual([
    expect.stringMatching(/^Gateway: 127.0.0.1:\d+, control service: 127.0.0.1:\d+$/),
    'ZeebeProcessTestEngine container has started',
  ]);
});
