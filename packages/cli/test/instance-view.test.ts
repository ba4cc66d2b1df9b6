// What `grevy instance` prints about events, restarts and holds, and what it does if a part cannot be read.
import { holdReason } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { formatEvents } from '../src/commands/instances/format-events.js';
import { containing, DATE, grevy, INSTANCE, pageOf, PRINTED_DATE } from './mock-api.js';

const EVENTS = 'GET /grevy/process-instances/1/events?allSteps=false&limit=';
const WAITING = 'GET /grevy/process-instances/1/waiting-reasons';
const RESTART = 'GET /grevy/process-instances/1/restart';
const ELEMENTS = 'POST /element-instances/search';
const scope = (id: string, name = id, item = null) => ({ id, name, item, type: 'END_EVENT' });
const event = (fields = {}) => ({
  ...{ kind: 'INSTANCE_COMPLETED', date: DATE, processInstanceKey: '1', processName: 'Order', element: null },
  ...{ version: null, actor: null, text: null, scopes: [], variables: [], omittedVariables: 0 },
  ...fields,
});
const eventsOf = (items: object[], fields = {}) => ({ items, earlierCursor: null, omissions: [], ...fields });
const show = (routes: object, flags = '') =>
  grevy(`instance 1${flags}`, {
    'GET /process-instances/1': INSTANCE,
    [WAITING]: pageOf([]),
    [RESTART]: { restartedFrom: null, restartedAs: null },
    [`${EVENTS}100`]: eventsOf([]),
    [ELEMENTS]: pageOf([]),
    'POST /variables/search': pageOf([]),
    'POST /process-instances/1/incidents/search': pageOf([]),
    ...routes,
  });
const [STARTED, TITLE] = [`Started: ${PRINTED_DATE}`, 'WHEN|WHAT HAPPENED'];
const ENDED = `${PRINTED_DATE}|"Order" ended`;
const endedAt = (element, fields = {}) => ({ [`${EVENTS}100`]: eventsOf([event({ element, ...fields })]) });

it.for([
  ['a hold for an export', { [WAITING]: { items: [], hold: 'EXPORT' } }, [holdReason(true), STARTED]],
  ['a hold for an import', { [WAITING]: { items: [], hold: 'IMPORT' } }, [holdReason(false), STARTED]],
  ['its source', { [RESTART]: { restartedFrom: '7', restartedAs: null } }, [STARTED, 'Restarted from: 7']],
  ['its restart', { [RESTART]: { restartedFrom: null, restartedAs: '8' } }, [STARTED, 'Restarted as: 8']],
  ['its outcome', endedAt(scope('end', 'Paid')), ['Outcome: Paid', STARTED, TITLE, `${ENDED} at Paid`]],
  ['no outcome for an end without a name', endedAt(scope('end')), [STARTED, TITLE, ENDED]],
  ['no outcome without an end event', endedAt(null), [STARTED, TITLE, ENDED]],
  [
    'no outcome for the end of a called instance',
    endedAt(scope('end', 'Paid'), { processInstanceKey: '2' }),
    [STARTED, TITLE, `${ENDED} at Paid (2)`],
  ],
  [
    'that variables may be missing',
    { [ELEMENTS]: pageOf([], { totalItems: 1 }) },
    [STARTED, 'There are too many variables or active elements to list all.'],
  ],
])('shows %s', { tags: 'long' }, async ([, routes, lines]) => {
  expect((await show(routes)).output.slice(2)).toEqual(lines);
});

it('reads earlier events until it has as many as --limit asks for', { tags: 'long' }, async () => {
  const named = (processName: string, earlierCursor: string) =>
    eventsOf([event({ processName })], { earlierCursor });
  const { lines } = await show(
    { [`${EVENTS}2`]: named('Late', 'a'), [`${EVENTS}1&before=a`]: named('Early', 'b') },
    ' --limit 2',
  );
  expect(lines.slice(4)).toEqual([
    'Earlier events are left out. Show more than these 2 with --limit.',
    `${PRINTED_DATE}|"Early" ended`,
    `${PRINTED_DATE}|"Late" ended`,
  ]);
});

it.for([RESTART, `${EVENTS}100`])(
  'fails if something else than Grevy responds to %s',
  { tags: 'long' },
  async (route) => {
    expect(await show({ [route]: { httpStatus: 500 } })).toMatchObject({
      exitCode: 1,
      stdout: '',
      stderr: containing('is not a Grevy server'),
    });
  },
);

it.each(['0', '1x', '-1', '10001'])('rejects --limit=%s', async (limit) => {
  expect(await show({}, ` --limit=${limit}`)).toMatchObject({
    exitCode: 2,
    requests: [],
    stderr: containing(`--limit needs a number from 1 to 10000, but got "${limit}"`),
  });
});

const OF_CALLED = { processInstanceKey: '2', element: scope('pay') };

it.each([
  [{ date: null }, ['unknown|"Order" ended']],
  [
    { scopes: [scope('a', 'Pack', 2), scope('b', 'Ship')] },
    [`${PRINTED_DATE}|Pack #2 › Ship: "Order" ended`],
  ],
  [
    { ...OF_CALLED, kind: 'INCIDENT_CREATED', text: 'Boom' },
    [`${PRINTED_DATE}|An incident stopped "pay" (2)`, '|Boom'],
  ],
  [{ ...OF_CALLED, kind: 'ELEMENT_CANCELED' }, [`${PRINTED_DATE}|"pay" was canceled`]],
  [{ omittedVariables: 3 }, [ENDED, '|Further variables: 3']],
])('formats the event %j', (fields, lines) => {
  const text = formatEvents('1', eventsOf([event(fields)]), 100);
  expect(text.replaceAll(/ {2,}/g, '|').split('\n')).toEqual([TITLE, ...lines]);
});

it('says why events may be missing, even if there are none', () => {
  expect(formatEvents('1', eventsOf([], { omissions: ['NOT_PERMITTED'] }), 100)).toBe(
    'Events of processes that you may not read are left out.',
  );
});

it('shows the emoji that the server has escaped in the variables of an event', () => {
  const variables = [{ name: 'mood', value: String.raw`"\uD83D\uDE00"`, former: null }];
  expect(formatEvents('1', eventsOf([event({ variables })]), 100)).toContain('mood = "😀"');
});
