// What `grevy restart` and `grevy modify` select, send and report.
import { describe, expect, it } from 'vitest';
import { bodiesOf, containing, grevy, INSTANCE, pageOf, rejected } from './mock-api.js';
import { onTerminal } from './mock-process.js';

const SEARCH = 'POST /process-instances/search';
const TIMER = { kind: 'TIMER', message: 'The timer begins again.' };
const PARTLY_DONE = { kind: 'PARTLY_DONE', elementId: 'pack', message: 'It was under way.' };
const RUNNING = { kind: 'RUNNING', elementId: null, message: 'It has not ended.' };

/** @param previews by the key of each instance that the search finds. The new instance has that key with a zero behind it. */
async function restart(words: string, previews: Record<string, object>) {
  const keys = Object.keys(previews);
  const routes = { [SEARCH]: pageOf(keys.map((key) => ({ ...INSTANCE, processInstanceKey: key }))) };
  for (const key of keys) {
    const plan = { sourceProcessInstanceKey: key, elementIds: ['wait'], differences: [] };
    const path = `POST /grevy/process-instances/${key}`;
    routes[`GET /process-instances/${key}`] = INSTANCE;
    routes[`${path}/restart-dry-run`] = { ...plan, refusals: [], restartedAs: null, ...previews[key] };
    routes[`GET /grevy/process-instances/${key}/restart`] = { restartedFrom: null };
    routes[`${path}/restart`] = { ...plan, processInstanceKey: `${key}0`, ...previews[key] };
  }
  const result = await grevy(`restart ${words}`, routes);
  const restarted = keys.filter(
    (key) => bodiesOf(result, `POST /grevy/process-instances/${key}/restart`).length > 0,
  );
  return { ...result, restarted };
}

describe('grevy restart', () => {
  const MIXED = {
    1: { differences: [TIMER] },
    2: {},
    3: { refusals: [PARTLY_DONE, RUNNING], restartedAs: '31' },
    4: { restartedAs: '41' },
    5: rejected(403, 'Not yours'),
  };
  const PLANS = ['Continues at:', '|2 × wait', 'What differs:', '|1 × The timer begins again.'];
  const EARLIER = ['Already restarted: 1 process instance', '|4 is now 41'];
  const LEFT_OUT = [
    containing('1, such as 5: Not yours'),
    containing('1, such as 3: It was under way. Accept that with --rerun pack. It has not ended.'),
  ];

  it('previews the plans, the earlier restarts and the refusals', async () => {
    expect(await restart('process:order --dry-run', MIXED)).toMatchObject({
      exitCode: 0,
      restarted: [],
      lines: [
        'This would restart 2 process instances.',
        ...PLANS,
        ...EARLIER,
        '2 process instances would be left out:',
        ...LEFT_OUT,
      ],
    });
  });

  it('restarts only the instances that have neither a refusal nor a restart', async () => {
    expect(await restart('process:order --yes', MIXED)).toMatchObject({
      exitCode: 1,
      restarted: ['1', '2'],
      lines: expect.arrayContaining([
        'Restarted 2 process instances.',
        '|1 is now 10',
        '|2 is now 20',
        ...PLANS,
        ...EARLIER,
      ]),
    });
  });

  it('shows the plan and asks, even for one key', async () => {
    const { restarted, stderr } = await restart('1', { 1: {} });
    expect([restarted, stderr]).toEqual([
      [],
      containing('Continues at:\n  wait\nRestart 1 process instance?'),
    ]);
  });

  it('lists the listeners of all instances before their other differences', async () => {
    const listener = { kind: 'LISTENER_RAN', message: 'It ran.' };
    const { lines } = await restart('process:order --dry-run', {
      1: { differences: [TIMER] },
      2: { differences: [listener] },
    });
    expect(lines.slice(-2)).toEqual(['|1 × It ran.', '|1 × The timer begins again.']);
  });

  it('fails for a key that names no instance', async () => {
    expect(await restart('9 --yes', {})).toMatchObject({ exitCode: 1, lines: [] });
  });

  it.each([
    ['process:order', { $in: ['TERMINATED'] }, { from: 'CANCELLATION', rerunElementIds: [] }, ''],
    [
      'process:order --from-beginning',
      { $in: ['TERMINATED', 'COMPLETED'] },
      { from: 'BEGINNING', rerunElementIds: [] },
      ' from the beginning',
    ],
    ['1 --rerun pack', undefined, { from: 'CANCELLATION', rerunElementIds: ['pack'] }, ''],
    ['process:order state:canceled', 'TERMINATED', { from: 'CANCELLATION', rerunElementIds: [] }, ''],
    [
      '1 --accept-lost-compensation',
      undefined,
      { from: 'CANCELLATION', rerunElementIds: [], acceptLostCompensation: true },
      '',
    ],
  ])('selects and sends what %s says', async (words, state, body, point) => {
    const result = await restart(`${words} --yes`, { 1: {} });

    expect(bodiesOf(result, SEARCH)[0].filter.state).toEqual(state);
    expect(bodiesOf(result, 'POST /grevy/process-instances/1/restart')).toEqual([body]);
    expect(result.lines[0]).toBe(`Restarted 1 process instance${point}.`);
    expect((await restart(`${words} --dry-run`, { 1: {} })).lines[0]).toBe(
      `This would restart 1 process instance${point}.`,
    );
  });

  it('has the new and the earlier restarts in its JSON', async () => {
    const { stdout } = await restart('process:order --yes --json', { 1: {}, 4: MIXED[4] });
    expect(JSON.parse(stdout)).toMatchObject({
      changed: 1,
      items: [{ processInstanceKey: '10' }],
      restartedBefore: [{ restartedAs: '41' }],
    });
  });
});

describe('grevy modify', () => {
  const MODIFY = 'POST /grevy/process-instances/1/modification';
  const modify = (flags: string, terminatedElements = 1) =>
    grevy(`modify 1${flags}`, { [MODIFY]: { activatedElements: 1, terminatedElements } });

  it('names each element once', async () => {
    const result = await modify(' --activate ship --activate ship --terminate pay');
    expect([result.exitCode, result.lines, bodiesOf(result, MODIFY)]).toEqual([
      0,
      ['Activated 1 element, and terminated 1.'],
      [{ activateInstructions: [{ elementId: 'ship' }], terminateInstructions: [{ elementId: 'pay' }] }],
    ]);
  });

  it('fails if an element had no token', async () => {
    const { exitCode, stdout, stderr } = await modify(' --terminate pay --json', 0);
    expect([exitCode, stderr]).toEqual([1, containing('had no token')]);
    expect(JSON.parse(stdout)).toEqual({
      processInstanceKey: '1',
      activatedElements: 1,
      terminatedElements: 0,
    });
  });

  it('sends nothing without an element', async () => {
    expect(await modify('')).toMatchObject({ exitCode: 2, requests: [] });
  });
});

describe('the report of grevy restart', { tags: 'long' }, () => {
  it('does not repeat the plan that the question has shown', async () => {
    const questions = onTerminal();
    const { lines } = await restart('1 process:order', { 1: {} });
    expect(questions).toEqual([containing('Continues at:')]);
    expect(lines).toEqual(['Restarted 1 process instance.', '|1 is now 10']);
  });

  it.each([
    [100, '|100 is now 7'],
    [101, '|… and 1 more'],
  ])('lists at most 100 of %i earlier restarts', async (count, last) => {
    const previews = Array.from({ length: count }, (_, index) => [index + 1, { restartedAs: '7' }]);
    expect((await restart('process:order --dry-run', Object.fromEntries(previews))).lines.at(-1)).toBe(last);
  });
});
