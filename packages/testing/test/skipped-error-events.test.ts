// An error that leaves an interrupting event sub-process: what the check and the incident say, and that their remedies work.
import { parseContract } from '@grevy/gateway/model-check/contract/read-contract';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { describe, expect, it } from 'vitest';
import { findingsOf } from './support/checked-models.js';

const ZEEBE_TEXT =
  "Expected to throw an error event with the code 'FAILED', but it was not caught. No error events are available in the scope.";
const REASON =
  "'caught' cannot catch this error, because an error that leaves the interrupting event sub-process 'rollback'";
const ERROR_END = 'endEvent error=FAILED';
const LOOP = 'loop.inputCollection="=[1]"';

/** The flight fails, and an event sub-process cancels the hotel before it gets to `last`. */
const booking = (last: string) => `
  begun: startEvent
  hotel: task
  booked: boundaryEvent attachedTo=hotel compensatedBy=cancel
  cancel: task forCompensation=true
  flight: endEvent error=FAILED
  b1: begun -> hotel
  b2: hotel -> flight
  rollback: subProcess triggeredByEvent=true {
    broke: startEvent error=FAILED
    undo: intermediateThrowEvent compensate=*
    last: ${last}
    r1: broke -> undo
    r2: undo -> last
  }`;
const around = (activity: string, catches = 'error=FAILED', id = 'trip') => `process ${id}
  start: startEvent
  book: ${activity}
  caught: boundaryEvent attachedTo=book ${catches}
  declined: endEvent
  f1: start -> book
  f2: caught -> declined`;
const trip = (last = ERROR_END, catches?: string, attributes = '') =>
  around(`subProcess ${attributes} {${booking(last)}\n}`, catches);
const nested = (last: string, catches?: string) =>
  around(`subProcess {\ni: startEvent\ninner: subProcess {${booking(last)}\n}\ni1: i -> inner\n}`, catches);
const throwing = (id: string, element = ERROR_END) =>
  `process ${id}\ns: startEvent\ne: ${element}\nf: s -> e`;

const checked = (models, contract?) => findingsOf(models, ['uncaught-event'], contract);

/** Each job throws the error. */
function run(models: string[], processId = 'trip') {
  const scene = new InstanceScene(models);
  scene.start(processId);
  for (const { key } of scene.rows('jobs')) scene.send('JOB', 'THROW_ERROR', key, { errorCode: 'FAILED' });
  scene.assertReplays();
  const ended = scene.written('ELEMENT_COMPLETED').map(({ elementId }) => elementId);
  return { incidents: scene.rows('incidents').map(({ errorMessage }) => errorMessage), ended };
}

describe('the check and the incident give the same reason', () => {
  it.each([
    ['an error end event', [trip()], 'warning', /escalation .* on 'book', or move/],
    ['a catch-all event', [trip(ERROR_END, 'error=*')], 'warning', /escalation/],
    ['an event further out', [nested(ERROR_END)], 'warning', /escalation .* on 'inner'/],
    [
      'a sub-process of the handler',
      [trip(`subProcess {\nx: startEvent\ny: ${ERROR_END}\nx1: x -> y\n}`)],
      'warning',
      /escalation/,
    ],
    [
      'a loop, which no escalation leaves',
      [trip(ERROR_END, undefined, LOOP)],
      'warning',
      /process\. Move the content of 'book'/,
    ],
    [
      'a called process',
      [trip('callActivity calls=a'), throwing('a', 'callActivity calls=b'), throwing('b')],
      'warning',
      /escalation/,
    ],
    ['a computed code', [trip(`endEvent error='="FAIL" + "ED"'`)], 'note', /escalation/],
    ['a job', [trip('serviceTask type=refund')], 'note', /escalation/],
  ])('for %s', (_, models, severity, remedy) => {
    const { incidents } = run(models);
    expect(incidents).toEqual([expect.stringMatching(remedy)]);
    expect(incidents[0].startsWith(`${ZEEBE_TEXT} ${REASON}`)).toBe(true);
    const reason = incidents[0].slice(ZEEBE_TEXT.length);
    expect(checked(models)).toMatchObject([{ severity, message: expect.stringContaining(reason) }]);
  });
});

it('judges a job by the errors that the contract declares', async () => {
  const severities = async (throws) => {
    const contract = await parseContract('contract.json', JSON.stringify({ jobs: { refund: { throws } } }));
    return checked([trip('serviceTask type=refund')], contract).map(({ severity }) => severity);
  };
  expect(await severities({ FAILED: { type: 'object' } })).toEqual(['warning']);
  expect(await severities({})).toEqual([]);
});

it('does not suspect a job of an error that the boundary event gets from elsewhere', () => {
  const model = trip('serviceTask type=refund', 'error=OTHER').replace(
    'hotel: task',
    'hotel: serviceTask type=hotel',
  );
  expect(checked([model])).toEqual([]);
});

it.each([
  ['a certain error', [trip()], "This element raises an incident with the error 'FAILED'."],
  [
    'a process that is not among the files',
    [trip('callActivity calls=unknown')],
    "If this element throws the error 'FAILED', it raises an incident.",
  ],
  [
    'a computed process and a catch-all event',
    [trip('callActivity calls="=name"', 'error=*')],
    'If this element throws an error, it raises an incident.',
  ],
  [
    'a process that calls itself',
    [
      trip('callActivity calls=a'),
      `${throwing('a')}\nwait: userTask\nagain: callActivity calls=a\ng: s -> wait\nh: wait -> again`,
    ],
    'This element raises an incident',
  ],
])('says how sure it is about %s', { tags: 'long' }, (_, models, outcome) => {
  expect(checked(models)).toMatchObject([{ message: expect.stringContaining(outcome) }]);
});

it.each([
  ['a job that sends a message', [trip('endEvent message=m type=send')]],
  [
    'a called process that catches its own errors',
    [trip('callActivity calls=a'), around('serviceTask type=refund', 'error=*', 'a')],
  ],
])('does not suspect %s', { tags: 'long' }, (_, models) => {
  expect(checked(models)).toEqual([]);
});

it("keeps Zeebe's text if no skipped event has the code", () => {
  const models = [trip(ERROR_END, 'error=OTHER')];
  expect(run(models).incidents).toEqual([ZEEBE_TEXT]);
  expect(checked(models)).toEqual([]);
});

it.each([
  ['an escalation', [trip('endEvent escalation=FAILED', 'escalation=FAILED')], 'trip'],
  ['a call activity', [around('callActivity calls=booking'), `process booking${booking(ERROR_END)}`], 'trip'],
  [
    'a call activity in a loop',
    [around(`callActivity calls=booking ${LOOP}`), `process booking${booking(ERROR_END)}`],
    'trip',
  ],
])('%s gets the failure after the compensation, without a finding', (_, models, processId) => {
  const { incidents, ended } = run(models, processId);
  expect(incidents).toEqual([]);
  expect(ended.filter((id) => ['cancel', 'declined', processId].includes(id))).toEqual([
    'cancel',
    'declined',
    processId,
  ]);
  expect(checked(models)).toEqual([]);
});

it.each([
  [ERROR_END, 'warning', "This element ends the call 'book' of 'caller' with the error 'FAILED'."],
  [
    'serviceTask type=refund',
    'note',
    "If this element throws the error 'FAILED', it ends the call 'book' of 'caller'.",
  ],
])('names the skipped event also if a caller catches the error of %s', (last, severity, outcome) => {
  const caller = around('callActivity calls=trip', undefined, 'caller').replaceAll('declined', 'gaveUp');
  const { incidents, ended } = run([caller, trip(last)], 'caller');
  expect(incidents).toEqual([]);
  expect(ended.filter((id) => ['cancel', 'declined', 'gaveUp'].includes(id))).toEqual(['cancel', 'gaveUp']);
  expect(checked([caller, trip(last)])).toMatchObject([
    { severity, message: expect.stringContaining(`${outcome} ${REASON}`) },
  ]);
});

it('says nothing about an error that is caught inside the handler, or that leaves a non-interrupting one', () => {
  const inside = trip(
    `subProcess {\nx: startEvent\ny: ${ERROR_END}\nx1: x -> y\n}\nown: boundaryEvent attachedTo=last error=FAILED\nz: endEvent\nz1: own -> z`,
  );
  const beside = trip()
    .replace('broke: startEvent error=FAILED', 'broke: startEvent escalation=E interrupting=false')
    .replace('flight: endEvent error=FAILED', 'flight: intermediateThrowEvent escalation=E');
  for (const model of [inside, beside]) {
    expect(run([model]).incidents).toEqual([]);
    expect(checked([model])).toEqual([]);
  }
});

it('is right not to recommend an escalation for a loop', () => {
  expect(run([trip('endEvent escalation=FAILED', 'escalation=FAILED', LOOP)]).ended).not.toContain(
    'declined',
  );
});
