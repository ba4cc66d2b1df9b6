// Variables that the items of a parallel loop share: the check names one if the engine mixes the items up, and its mapping cures that.
import { parseContract } from '@grevy/gateway/model-check/contract/read-contract';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { readText } from '@grevy/test-support/repository/repository';
import { describe, expect, it } from 'vitest';
import { findingsOf } from './support/checked-models.js';

const GUESTS = ['ann', 'bob', 'eve'];
const ROOM = 'serviceTask type=reserve-room';
const SEAT = 'serviceTask type=reserve-seat';
const LISTED = '={room: room}';

/** The elements `e0`, `e1` and so on follow each other in the sub-process `trip`. */
function loopOf(steps: string[], { output = LISTED, attributes = '', more = '' } = {}) {
  return `process p
    start: startEvent
    trip: subProcess loop.inputCollection="=guests" loop.inputElement=guest loop.outputCollection=trips loop.outputElement="${output}" ${attributes} {
      e-1: startEvent
      ${steps.map((step, index) => `e${index}: ${step}\nf${index}: e${index - 1} -> e${index}`).join('\n')}
    }
    enter: start -> trip
    ${more}`;
}

const checked = (model: string, contract?) => findingsOf([model], ['shared-variable'], contract);

/** Completes the oldest job first, so the items take turns. `reserve-room` gives each guest a room of that name. */
function isMixedUp(model: string): boolean {
  const scene = new InstanceScene([model]);
  scene.start('p', { guests: GUESTS });
  const guestOf = (key) =>
    scene.state.localVariable(key, 'guest')?.value ?? guestOf(scene.state.instanceOf(key).value.flowScopeKey);
  for (let [job] = scene.rows('jobs'); job !== undefined; [job] = scene.rows('jobs')) {
    const variables = job.type === 'reserve-room' ? `{"room":${guestOf(job.elementInstanceKey)}}` : '{}';
    scene.send('JOB', 'COMPLETE', job.key, { variables });
  }
  const trips = scene.written('CREATED').findLast(({ name }) => name === 'trips');
  return String(JSON.parse(trips.value).map(({ room }) => room)) !== String(GUESTS);
}

const schemaOf = (name: string) => ({ type: 'object', properties: { [name]: {} }, required: [name] });
const contractOf = (jobs = {}) =>
  parseContract(
    'contract.json',
    JSON.stringify({
      processes: { p: { start: schemaOf('guests') } },
      jobs: { 'reserve-room': { returns: schemaOf('room') }, 'reserve-seat': {}, ...jobs },
    }),
  );

describe.each([true, false])('with a contract: %s', (hasContract) => {
  const WRITERS = [ROOM, `${ROOM} out.room="=room"`, 'scriptTask script="=guest" result=room'];
  const OTHERS = [[], ['task'], [SEAT], ['task', SEAT]];

  it.each(WRITERS)('names the room exactly if the engine mixes up the rooms of %s', async (writer) => {
    const contract = hasContract ? await contractOf() : undefined;
    for (const steps of OTHERS.flatMap((before) => OTHERS.map((after) => [...before, writer, ...after]))) {
      const findings = checked(loopOf(steps), contract).map(
        ({ severity, message }) => `${severity} ${message}`,
      );
      const expected = expect.stringMatching(
        /^warning .*'room'.* on 'trip': <zeebe:input source="=null" target="room"/,
      );
      expect(findings, steps.join()).toEqual(isMixedUp(loopOf(steps)) ? [expected] : []);

      const cured = loopOf(steps, { attributes: 'in.room="=null"' });
      expect([isMixedUp(cured), checked(cured, contract)], steps.join()).toEqual([false, []]);
    }
  });
});

const MAPPED = 'serviceTask type=book out.room="=number"';
const OUTER = 'first: scriptTask script="=0" result=room\nf: first -> trip\ng: start -> first';
const CHILD = 'process child\ns: startEvent\nw: scriptTask script="=1" result=room\nf: s -> w';

it.each([
  [
    'an input mapping',
    [MAPPED, SEAT, 'serviceTask type=confirm in.room="=room"'],
    {},
    /^warning 'e0' .* 'e2' reads/,
  ],
  ['an output mapping', [MAPPED, `${SEAT} out.guest="=room"`], {}, /^warning 'e0' .* 'e1' reads/],
  ['a timer', [MAPPED, 'intermediateCatchEvent timeDuration=PT1H'], { output: LISTED }, /^warning/],
  ['a first value', [MAPPED, SEAT], { output: LISTED, more: OUTER }, /source="=room"/],
  ['a called process', ['callActivity calls=child', SEAT], { output: LISTED, more: CHILD }, /^warning 'e0'/],
  [
    'the list of an inner loop',
    ['task loop.inputCollection="=[1]" loop.outputCollection=room loop.outputElement="=guest"', SEAT],
    { output: LISTED },
    /^warning 'e0'/,
  ],
  ['a worker of another name', ['serviceTask type=a', SEAT], { output: LISTED }, /^note If 'e0' returns/],
  ['the input of a later task', [ROOM, SEAT, `${SEAT} in.a="=roomNumber"`], {}, /^note If 'e0' returns/],
  ['the last result', [ROOM, SEAT], { output: '=[room, seat]' }, /^warning If 'e0' returns 'room'/],
])('names the variable with %s', (_, steps, options, expected) => {
  const findings = checked(loopOf(steps, { output: '=guest', ...options }));
  expect(findings.map(({ severity, message }) => `${severity} ${message}`)).toEqual([
    expect.stringMatching(expected),
  ]);
});

it('names a variable that a later worker reads according to the contract', async () => {
  const model = loopOf([ROOM, SEAT], { output: '=guest' });
  expect(checked(model, await contractOf())).toEqual([]);
  expect(checked(model, await contractOf({ 'reserve-seat': { reads: schemaOf('room') } }))).toMatchObject([
    { severity: 'warning', message: expect.stringContaining("'e1' reads it later") },
  ]);
});

it.each([
  ['a sequential loop', [ROOM, SEAT], { attributes: 'loop.sequential=true' }],
  ['the variable of the output element', [ROOM, SEAT], { output: '=room' }],
  ['a total', [`${SEAT} out.room="=room + 1"`, SEAT], {}],
  ['a flag', [`${SEAT} out.room="=true"`, SEAT], {}],
  [
    'a completion condition',
    [MAPPED, SEAT],
    { output: '=1', attributes: 'loop.completionCondition="=room > 3"' },
  ],
  ['a variable that was read before', [`${ROOM} in.wish="=room"`, SEAT], {}],
  ['a variable from before the loop', [ROOM, SEAT], { more: OUTER }],
  ['an input that no task is named after', [ROOM, SEAT, `${SEAT} in.id="=orderId"`], { output: '=1' }],
  ['a result that is mapped to the item', [`${ROOM} out.guest.room="=room"`, SEAT], { output: '=guest' }],
])('says nothing about %s', (_, steps, options) => {
  expect(checked(loopOf(steps, options))).toEqual([]);
});

it('advises the mapping that the manual shows', () => {
  const [mapping] = /<zeebe:input.*/.exec(checked(loopOf([ROOM, SEAT]))[0].message);
  expect(readText('docs/concepts/processes.md')).toContain(mapping);
});
