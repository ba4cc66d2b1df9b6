// The text of a migration's findings: each one with its ID for `--accept`, and with the command that removes it.
import { describe, expect, it } from 'vitest';
import { formatDryRun, formatFindings } from '../src/commands/instances/migration-report.js';
import { containing } from './mock-api.js';

const SELECTION = { words: 'process:order', command: 'the command' };
const NONE = {
  ...{ tokenConflicts: [], keptProperties: [], keptModels: [], missingVariables: [] },
  immediateEvents: [],
};
const GROUP = { count: 1, processInstanceKeys: ['7'] };
const linesOf = (findings: object) => formatFindings({ ...NONE, ...findings }, SELECTION);
const entry = (text: string) => `  1, such as 7: ${text}`;

it('counts the instances of a dry run, and says why some would not move', () => {
  const textOf = (dryRun: object) => formatDryRun({ ...NONE, checked: 3, ...dryRun }, 'to v2', SELECTION);

  expect(textOf({ migratable: 3, rejections: [] })).toBe(
    'This would migrate 3 of 3 process instances to v2.',
  );
  expect(
    textOf({ migratable: 2, rejections: [{ ...GROUP, reason: 'No.' }] })
      .split('\n')
      .slice(1),
  ).toEqual(['1 process instance would not move:', entry('No.')]);
});

describe('a conflict of tokens', () => {
  const conflict = (fields = {}) => ({
    tokenConflicts: [
      {
        ...GROUP,
        kind: 'UNJOINED_TOKENS',
        elementId: 'a',
        otherElementId: 'b',
        repeatedIds: [],
        activateIds: [],
        terminateIds: [],
        ...fields,
      },
    ],
  });

  it.each([
    [{}, 'so both would go on where only one should. [unjoined-tokens:a:b]'],
    [{ repeatedIds: ['c', 'd'] }, "so 'c', 'd' would run twice."],
    [{ kind: 'SKIPPED_STEP', otherElementId: '' }, 'because the target has it earlier. [skipped-step:a]'],
  ])('is described (%#)', (fields, text) => {
    expect(linesOf(conflict(fields))).toEqual([
      containing('Warning'),
      containing(text),
      containing('It is safest'),
    ]);
  });

  it.each([
    [{ activateIds: ['c'] }, 'grevy modify 7 --activate c', []],
    [{ terminateIds: ['a'], count: 2 }, 'grevy modify KEY --terminate a', [containing('pause the job type')]],
  ])('has the modification that would repair it (%#)', (fields, command, advice) => {
    expect(linesOf(conflict(fields)).slice(2)).toEqual([
      containing(`run: ${command}`),
      containing('It is safest'),
      ...advice,
    ]);
  });

  it.each([
    [[], []],
    [['grevy modify 7'], ['To repair them, run:', '  grevy modify 7']],
  ])('has only the commands %j after the migration', (repairCommands, lines) => {
    expect(linesOf({ ...conflict({ activateIds: ['c'] }), repairCommands }).slice(2)).toEqual(lines);
  });
});

const property = (fields = {}) => ({
  ...{ ...GROUP, elementId: 'pay', property: 'JOB_TYPE', name: '', kept: 'old', target: 'new' },
  ...{ remedy: 'RECREATE_JOB', remedyElementId: 'pay', ...fields },
});

describe('a kept property', () => {
  it.each([
    [{}, "keeps the job type 'old'; the target has 'new'. [job-type:pay]"],
    [
      { property: 'HEADER', name: 'a b', target: '' },
      "keeps the header 'a b' as 'old'; the target has none. [header:pay:a%20b]",
    ],
    [
      { property: 'LISTENERS', name: 'end', kept: '' },
      "has no end listeners; the target has 'new'. [listeners:pay:end]",
    ],
    [{ kept: '…', target: '…' }, 'keeps the job type; the target has another. [job-type:pay]'],
    [{ kept: '', target: '…' }, 'has no job type; the target has one. [job-type:pay]'],
  ])('is described (%#)', (fields, text) => {
    expect(linesOf({ keptProperties: [property(fields)] })[1]).toBe(entry(`'pay' ${text}`));
  });

  it.each([
    [{}, ['run the command with --recreate-job pay', 'The old job is canceled']],
    [{ remedy: 'RESUBSCRIBE', property: 'SIGNAL_NAME' }, ['--resubscribe pay']],
    [{ remedy: 'RESUBSCRIBE', property: 'TIMER' }, ['--resubscribe pay', 'timer starts again']],
    [{ remedy: 'RESTART' }, ['"grevy move KEY pay pay" for each instance', 'repeats all of its work']],
    [{ remedy: 'NONE' }, ['If the difference matters']],
  ])('has its remedy once, with its risk (%#)', (fields, advice) => {
    const keptProperties = [property(fields), property({ ...fields, property: 'MESSAGE_NAME' })];
    expect(linesOf({ keptProperties }).slice(3)).toEqual(advice.map(containing));
  });
});

describe('a kept model', () => {
  const model = (fields = {}) => ({
    ...GROUP,
    kind: 'form',
    id: 'f',
    elementId: 'pay',
    calledProcessId: null,
    misfits: [],
    ...fields,
  });
  const MISFIT = { misfits: ['It lacks a field.'] };

  it.each([
    [
      {},
      [
        'stay as they are',
        "task 'pay' keeps its version of the form 'f'. No conflict",
        'migrate with --replace-form pay',
      ],
    ],
    [
      { calledProcessId: 'c', ...MISFIT },
      [
        'Warning',
        "in the called process 'c' keeps its version of the form 'f'. It lacks a field. [form:c:pay]",
        'migrate c with',
      ],
    ],
    [{ kind: 'process' }, ['stay as they are', "has called keeps its version of 'f'"]],
    [{ kind: 'process', ...MISFIT }, ['Warning', '[called-process:pay]', '"grevy migrate f --dry-run"']],
  ])('is a warning only if it does not fit (%#)', (fields, lines) => {
    expect(linesOf({ keptModels: [model(fields)] })).toEqual(lines.map(containing));
  });

  it.each([
    [{}, 1],
    [{ elementId: 'other' }, 2],
    [{ calledProcessId: 'c' }, 2],
  ])('takes the place of the property that it explains (%#)', (fields, properties) => {
    const keptProperties = [property({ property: 'FORM', remedy: 'REPLACE_FORM' }), property()];
    const lines = linesOf({ keptModels: [model(fields)], keptProperties });
    expect(lines.filter((line) => line.includes('the target has'))).toHaveLength(properties);
  });
});

describe('a missing variable', () => {
  const COMMAND = `grevy set-variables process:order --if-missing --variables '{"iban": VALUE}'`;

  it.each([
    [{ name: 'iban', writtenBy: '' }, "needs it at 'pay'. [missing-variable:iban]", `run: ${COMMAND}`],
    [{ name: 'payee.iban' }, "reads it at 'pay', but writes it at 'ask'", /provides it\.$/],
    [{ name: 'iban', readBy: '' }, 'The calling process may read it', COMMAND],
  ])('has a command unless it is a field (%#)', (fields, text, advice) => {
    const [, line, last] = linesOf({
      missingVariables: [{ ...GROUP, writtenBy: 'ask', readBy: 'pay', ...fields }],
    });
    expect(line).toContain(text);
    expect(last).toMatch(advice);
  });

  it.each([
    ['iban', `: ${COMMAND}`],
    ['payee.iban', '.'],
  ])('%s is a warning about the remedy that would read it', (name, end) => {
    const missingAfterRemedies = [
      { remedy: 'UPDATE_TASK', elementIds: ['a', 'b'], variables: [{ name, count: 2 }] },
    ];
    expect(linesOf({ missingAfterRemedies })).toEqual([
      `Warning: with --update-task a,b, the new inputs would read missing variables as null: '${name}' in 2 process instances. Set them first${end}`,
    ]);
  });
});

it('names what was not checked', () => {
  const unchecked = { instancesWithUncheckedVariables: 1, uncheckedVariableReasons: ['Too large.'] };
  expect(linesOf(unchecked)).toEqual([
    'The variables of 1 process instance were not checked. Too large. [unchecked:variables]',
  ]);
});
