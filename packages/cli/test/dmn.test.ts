import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { containing, grevy } from './mock-api.js';
import { inFolderWith } from './mock-process.js';

const FACTS = new URL('../../dmn/test/facts/', import.meta.url);
const TABLE = fileURLToPath(new URL('any-two-outputs.dmn', FACTS));
const CLOCK_OF_THE_FACTS = '2024-02-29T14:14:15.678+01:00[Europe/Berlin]';

interface Recorded {
  readonly accepted: boolean;
  readonly decisions?: readonly { readonly id: string }[];
  readonly cases?: readonly {
    readonly decision: string;
    readonly context: unknown;
    readonly result?: unknown;
    readonly failure?: string;
  }[];
}

const recorded = (name: string): Recorded =>
  JSON.parse(readFileSync(new URL(`${name}.json`, FACTS), 'utf8')) as Recorded;

describe('grevy dmn', () => {
  const [first] = recorded('any-two-outputs').cases ?? [];

  it('lists the decisions of a file', async () => {
    const { stdout } = await run('grevy', ['dmn', TABLE, '--json']);
    const { decisions } = JSON.parse(stdout) as { decisions: { id: string }[] };
    expect(decisions.map(({ id }) => id)).toEqual(recorded('any-two-outputs').decisions?.map(({ id }) => id));
  });

  it('evaluates a decision and shows how', async () => {
    const context = JSON.stringify(first?.context);
    const args = ['dmn', TABLE, '--decision', first?.decision ?? '', '--context', context, '--audit'];
    const { stdout, exitCode } = await run('grevy', args);
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/\[decision table\]\n {2}input .*\n {2}rule \d+ /);
    const json = await run('grevy', [...args, '--json']);
    expect(JSON.parse(json.stdout)).toMatchObject({
      decision: first?.decision,
      audit: [{ logic: 'DECISION_TABLE' }],
    });
  });

  const GOLD = '--decision d --context {"total":101}';

  it.each([
    ['a.dmn', 0, ['d (Discount)', 'd-tier (Tier)']],
    ['a.dmn --context {}', 2, [containing('Choose with --decision'), '! d (Discount)', '! d-tier (Tier)']],
    [`a.dmn ${GOLD}`, 0, ['15']],
    [`a.dmn ${GOLD} --json`, 0, ['{"decision":"d","result":15}']],
    [
      `a.dmn ${GOLD} --audit`,
      0,
      [
        'd-tier [literal expression]',
        '|result: "gold"',
        'd [decision table]',
        '|input Tier: "gold"',
        '|rule 1 (d-gold): discount: 15',
        '|result: 15',
        '15',
      ],
    ],
    [`overlapping.dmn ${GOLD} --json`, 1, [containing('"failedDecision":"d"'), containing('! {"error"')]],
    ['single.dmn', 0, ['d-tier']],
    ['single.dmn --context {"total":1}', 0, ['silver']],
  ])('answers "%s"', async (words, exitCode, output) => {
    const model = discountDecision('d');
    inFolderWith({
      'a.dmn': model,
      'overlapping.dmn': model.replace('"silver"', '-'),
      'single.dmn': model.replace(/<decision .*?<\/decision>/s, '').replace('"Tier"', '"d-tier"'),
    });
    expect(await grevy(`dmn ${words}`)).toMatchObject({ exitCode, output });
  });

  it.each([
    ['no file', [], 2, /^grevy: Name a DMN file/],
    ['a file that is not there', ['none.dmn'], 1, /^grevy: none\.dmn cannot be read/],
    [
      'a file that is no DMN',
      [fileURLToPath(import.meta.url)],
      1,
      /is not valid DMN: .* \(line \d+: .+\)\n$/,
    ],
    [
      'an unknown decision',
      [TABLE, '--decision', 'nope'],
      2,
      /^grevy: There is no decision "nope"\. The file has/,
    ],
  ])('exits with its code for %s', async (_title, args, code, message) => {
    const { stderr, exitCode } = await run('grevy', ['dmn', ...args]);
    expect(stderr).toMatch(message);
    expect(exitCode).toBe(code);
  });
});

describe('grevy dmn --jsonl', () => {
  const names = readdirSync(FACTS)
    .filter((file) => file.endsWith('.json'))
    .map((file) => file.slice(0, -'.json'.length));

  it.each([
    [JSON.stringify({ id: 'a', xml: discountDecision('d'), decision: 'd', context: {} }), 0],
    ['{', 2],
  ])('responds to every line, and fails if one is no request (%#)', async (input, exitCode) => {
    expect(await run('grevy', ['dmn', '--jsonl'], { input })).toMatchObject({
      exitCode,
      stdout: expect.stringMatching(/^\{.*\}\n$/),
    });
  });

  it('answers the recorded requests as recorded', { tags: 'long' }, async () => {
    const requests = names.flatMap((name) => {
      const xml = readFileSync(new URL(`${name}.dmn`, FACTS), 'utf8');
      const cases = recorded(name).cases ?? [];
      return cases.map((each) => ({ ...each, id: name, xml }));
    });
    const input = requests.map(({ id, xml, decision, context }) =>
      JSON.stringify({ id, xml, decision, context }),
    );
    const args = ['dmn', '--jsonl', '--now', CLOCK_OF_THE_FACTS];
    const { stdout, exitCode } = await run('grevy', args, { input: `${input.join('\n')}\n` });
    expect(exitCode).toBe(0);
    const answers = stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { id: string; result?: unknown; failure?: string });
    expect(answers.map(({ id }) => id)).toEqual(requests.map(({ id }) => id));
    const different = requests.filter(({ result, failure }, index) => {
      const response = answers[index];
      return failure === undefined ? !sameJson(response?.result, result) : response?.failure === undefined;
    });
    expect(different.map(({ id, decision, context }) => ({ id, decision, context }))).toEqual([]);
  });
});

function sameJson(left: unknown, right: unknown): boolean {
  try {
    expect(left).toEqual(right);
    return true;
  } catch {
    return false;
  }
}
