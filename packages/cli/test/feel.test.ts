import { describe, expect, it, vi } from 'vitest';
import { completionsOf } from '../src/feel/feel-prompt.js';
import { run } from '@grevy/test-support/processes/run-in-process';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { feel } from '../src/commands/models/feel.js';
import { giveInput, mockTerminal } from './mock-process.js';
import { expectTranscript, recordFailure, takeTranscript } from './transcript.js';

const CLOCK_OF_THE_FACTS = '2024-02-29T14:14:15.678+01:00[Europe/Berlin]';

describe('grevy feel', () => {
  it('prints the value of an expression', async () => {
    const { stdout, exitCode } = await run('grevy', ['feel', '0.1 + 0.2']);
    expect([stdout, exitCode]).toEqual(['0.3\n', 0]);
  });

  it('knows the variables of the context, with all their digits', async () => {
    const context = '{"order": {"id": 9007199254740993}}';
    const { stdout } = await run('grevy', ['feel', 'order.id + 1', '--context', context]);
    expect(stdout).toBe('9007199254740994\n');
  });

  it('reads a context from standard input', async () => {
    const { stdout } = await run('grevy', ['feel', 'a', '--context', '-'], { input: '{"a": "text"}' });
    expect(stdout).toBe('text\n');
  });

  it('reads the expression from standard input', async () => {
    const { stdout } = await run('grevy', ['feel'], { input: '[1, 2][item > 1]\n' });
    expect(stdout).toBe('[2]\n');
  });

  it('prints JSON', async () => {
    const { stdout } = await run('grevy', ['feel', '{a: 1/3, b: [x]}', '--json']);
    expect(JSON.parse(stdout)).toEqual({
      result: { a: 0.3333333333333333, b: [null] },
      type: 'OBJECT',
      warnings: [{ type: 'NO_VARIABLE_FOUND', message: "No variable found with name 'x'" }],
    });
  });

  it('tells of warnings beside the result', async () => {
    const { stdout, stderr, exitCode } = await run('grevy', ['feel', 'x']);
    expect(stdout).toBe('null\n');
    expect(stderr).toBe("warning: No variable found with name 'x' [NO_VARIABLE_FOUND]\n");
    expect(exitCode).toBe(0);
  });

  it('evaluates unary tests', async () => {
    const { stdout } = await run('grevy', ['feel', '[1..5]', '--unary', '5']);
    expect(stdout).toBe('true\n');
  });

  it('stops the clock where it is told', async () => {
    const { stdout } = await run('grevy', ['feel', 'now()', '--now', CLOCK_OF_THE_FACTS]);
    expect(stdout).toBe('2024-02-29T14:14:15.678@Europe/Berlin\n');
  });

  it.each([
    ['a failing expression', ['feel', '1 +'], 1, /^grevy: failed to parse expression '1 \+'/],
    [
      'a context that is no object',
      ['feel', '1', '--context', '[1]'],
      2,
      /^grevy: --context needs a JSON object/,
    ],
    [
      'a file that is not there',
      ['feel', '1', '--context', '@none.json'],
      2,
      /names the file .* which cannot be read/,
    ],
    ['a clock that is none', ['feel', '1', '--now', 'noon'], 2, /^grevy: --now needs a date and time/],
    ['a failing assertion', ['feel', 'assert(1, false, "No")'], 1, /grevy: .*No/],
    ['broken unary tests', ['feel', '<', '--unary', '1'], 1, /failed to parse/],
    ['an input that is no JSON', ['feel', '1', '--unary', 'gold'], 2, /--unary needs the input as JSON/],
    ['an expression beside --jsonl', ['feel', '1', '--jsonl'], 2, /takes no expression/],
    ['an unknown option', ['feel', '1', '--bogus'], 2, /unknown option '--bogus'/],
  ])('exits with its code for %s', async (_title, args, code, message) => {
    const { stderr, exitCode } = await run('grevy', args);
    expect(stderr).toMatch(message);
    expect(exitCode).toBe(code);
  });
});

describe('grevy feel --jsonl', () => {
  it('answers what is no request with the number of its line', async () => {
    const lines = '{"id": 1, "expression": "1"}\n\n{"id": 2}\nnot JSON\n';
    const { stdout, exitCode } = await run('grevy', ['feel', '--jsonl'], { input: lines });
    expect(
      stdout
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line) as unknown),
    ).toEqual([
      { id: 1, result: { number: '1' }, resultString: '1' },
      { failure: 'Line 3 is no request: "expression" is a string' },
      { failure: expect.stringMatching(/^Line 4 is no request: /) as string },
    ]);
    expect(exitCode).toBe(2);
  });

  it('ends lines at line feeds alone', async () => {
    const request = JSON.stringify({ id: 'a', expression: '"x\u2028y"' });
    const { stdout } = await run('grevy', ['feel', '--jsonl'], { input: request });
    expect(JSON.parse(stdout)).toMatchObject({ result: 'x\u2028y' });
  });
});

describe('completion at the prompt', () => {
  it.each([
    ['upper', ['upper case('], 'upper'],
    ['1 + starts w', ['starts with('], 'starts w'],
    ['if a then upper', ['upper case('], 'upper'],
    ['or', ['or(', 'order'], 'or'],
    ['1 + ', [], ''],
    ['ord', ['order'], 'ord'],
    ['.e', ['.exit'], '.e'],
    ['.v', ['.vars'], '.v'],
    ['"x', [], ''],
  ])('of %j', (line, candidates, part) => {
    const [found, replaced] = completionsOf(line, ['order']);
    expect(found.slice(0, Math.max(candidates.length, 1))).toEqual(candidates);
    if (candidates.length > 0) expect(replaced).toBe(part);
  });
});

describe('on standard input', () => {
  mockTerminal();

  it.each([
    [{ id: 'a', expression: 'a', context: { a: true } }, '{"id":"a","result":true,"resultString":"true"}'],
    [{ id: [], expression: 'a' }, '{"id":null,"result":null,"resultString":null,"warnings":[{…}]}'],
    [{ expression: '(' }, '{"id":null,"failure":"failed to parse…"}'],
    [{ expression: 'assert(a, false)' }, '{"id":null,"warnings":[{…}],"failure":"…"}'],
    [{ kind: 'unary', expression: '> 1', input: 2 }, '…"result":true…'],
    [{ kind: 'unary', expression: 'null' }, '…"result":true…'],
    [{ kind: 'unary', expression: '2', inputExpression: '1 + 1' }, '…"result":true…'],
    [{ kind: 'unary', expression: '(', inputExpression: null }, '…"failed to parse…'],
    [[], '…a request is a JSON object"}\nexit 2…'],
    [{ kind: 'other', expression: '1' }, '…no request: …kind…\nexit 2…'],
    [{ expression: '1', context: 1 }, '…no request: …context…\nexit 2…'],
    [{ expression: '1', inputExpression: 1 }, '…no request: …inputExpression…\nexit 2…'],
  ])('--jsonl answers %j', async (request, expected) => {
    giveInput(JSON.stringify(request));
    await feel(undefined, { jsonl: true }).catch(recordFailure);
    expectTranscript(expected);
  });

  it('--jsonl answers each line once, also after a long result and an undecodable line', async () => {
    giveInput(Buffer.from(`{"id":"${'a'.repeat(70_000)}","expression":"1"}\n"ä"\n`, 'latin1'));
    await feel(undefined, { jsonl: true }).catch(recordFailure);
    expectTranscript('{"id":"a…}\n{"failure":"Line 2 is no request…\nexit 2…');
  });

  it.each(['Z', '+05:30', '-03:00'])(
    'an expression gets no prompt, and the clock keeps the offset %s',
    async (offset) => {
      giveInput('', true);
      await feel('now()', { now: `2026-03-04T05:06:07${offset}` });
      expectTranscript(`2026-03-04T05:06:07${offset}`);
    },
  );

  it.each([
    [['b := a + 1', 'b := (', ' ', '.vars', '.exit', '7'], /^2\n>\nfailed.*\n>\n>\na: 1\nb: 2\n>$/s],
    [['x', '.vars'], /^warning: .*\nnull\n>\na: 1\n>$/],
    [['a := null', 'a'], /^null\n>\nnull\n>$/],
    [['.help'], /^Type a FEEL expression/],
  ])('the prompt evaluates %j', async (lines, expected) => {
    giveInput(`${lines.join('\n')}\n`, true);
    await feel(undefined, { context: '{"a":1}' });
    expect(takeTranscript().slice(2).join('\n').replaceAll('feel>', '>')).toMatch(expected);
  });

  it('the prompt remembers each line once, newest first', async () => {
    const folder = directoryWith();
    vi.stubEnv('XDG_STATE_HOME', folder);
    process.stdout.isTTY = true;
    for (const typed of ['1\r2\r', '1\r', '']) {
      giveInput(typed, true);
      await feel(undefined, {});
    }
    expect(readFileSync(join(folder, 'grevy/feel-history'), 'utf8')).toBe('1\n2\n');
  });
});
