// The requests of one person: what they cost, how many steps they list, and when they are removed.
import { FULL_ACCESS, listedTenants } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { MAX_STEPS_OF_REQUEST, MAX_SUBMITTED_LENGTH } from '../src/limits.js';
import { requestRows } from '../src/queries/requests.js';
import { removeExpired } from '../src/retention/remove-expired.js';
import { Case, JOB } from './support/case.js';

const OF_ANA = { startedBy: 'ana', processInstanceKeys: undefined, after: undefined, limit: 10 };

function startedByAna(elements: string, variables?: string): Scenario {
  const scenario = new Scenario();
  scenario.deploy(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
    <process id="claim" isExecutable="true"><startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="next" />${elements}</process></definitions>`);
  scenario.engine.sender = { kind: 'user', name: 'ana' };
  scenario.create('claim', variables);
  return scenario;
}

it('reads the page of a person from their part of an index, without sorting', () => {
  const { database } = new Scenario();
  const query = { ...OF_ANA, after: { startedMs: 5, processInstanceKey: '2251799813685251' } };
  const { sql, parameters } = requestRows(database, query, {
    ...FULL_ACCESS,
    tenants: listedTenants(['red']),
  });
  const plan = database
    .prepare(`EXPLAIN QUERY PLAN ${sql}`)
    .all(...parameters)
    .map(({ detail }) => detail);

  expect(plan[0]).toMatch(/^SEARCH s USING COVERING INDEX instancesByStarter \(username=\? AND .*startedMs/);
  expect(plan.filter((line) => /^SCAN [si]\b|TEMP B-TREE/.test(line))).toEqual([]);
});

it('lists equal steps once, and the own task first of too many', () => {
  const review = `<userTask id="next" name="Review"><extensionElements><zeebe:userTask /><zeebe:assignmentDefinition assignee="=person" /></extensionElements>
    <multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics inputCollection="=people" inputElement="person" /></extensionElements></multiInstanceLoopCharacteristics></userTask>`;
  const others = Array.from({ length: MAX_STEPS_OF_REQUEST }, (_, index) => `person${index}`);
  const people = JSON.stringify({ people: [others[0], ...others, 'ana'] });
  const [{ steps, hasMoreSteps }] = startedByAna(review, people).ask('requests', OF_ANA);

  expect(steps.map(({ assignee }) => assignee)).toEqual(['ana', ...others.slice(0, -1)]);
  expect(hasMoreSteps).toBe(true);
});

it('has the display name that the first task sets for itself', () => {
  const scenario = startedByAna(`<userTask id="next"><extensionElements><zeebe:userTask /><zeebe:ioMapping>
    <zeebe:input source="=&#34;Rome&#34;" target="taskContextDisplayName" /><zeebe:input source="=7" target="clerkId" /></zeebe:ioMapping></extensionElements></userTask>`);

  expect(scenario.ask('requests', OF_ANA)).toMatchObject([
    { variables: [], localVariables: [{ value: '"Rome"' }] },
  ]);
});

it('names a step without a name after the sub-process around it', () => {
  const scenario =
    startedByAna(`<subProcess id="next" name="Payment"><startEvent id="inner" /><sequenceFlow id="pay" sourceRef="inner" targetRef="job" />
    <serviceTask id="job"><extensionElements><zeebe:taskDefinition type="pay" /></extensionElements></serviceTask></subProcess>`);

  expect(scenario.ask('requests', OF_ANA)).toMatchObject([
    { steps: [{ name: 'Payment', isUserTask: false }] },
  ]);
});

it('keeps the scripts of a process and their results out of the history, and truncates huge values', () => {
  const script = `<scriptTask id="next" name="Flag as fraud"><extensionElements><zeebe:script expression="=9" resultVariable="risk" /></extensionElements></scriptTask>`;
  const scenario = startedByAna(script, JSON.stringify({ scan: 'x'.repeat(MAX_SUBMITTED_LENGTH) }));

  expect(scenario.ask('requests', { ...OF_ANA, withHistory: true })).toMatchObject([
    { state: 'COMPLETED', history: { submitted: [{ name: 'scan', isTruncated: true }], timeline: [] } },
  ]);
});

it.each([
  [
    'retention',
    ({ projection }) =>
      removeExpired(projection, { afterEndMs: 0, ofProcess: {} }, projection.recordTimeMs + 1),
  ],
  ['a purge', ({ projection }) => projection.purge({ changeId: 7, key: 1 })],
])('forgets who has started an instance with %s', (_name, remove) => {
  const scenario = startedByAna('<endEvent id="next" name="Paid" />');
  expect(scenario.ask('requests', OF_ANA)).toMatchObject([{ state: 'COMPLETED', outcome: 'Paid' }]);

  remove(scenario);
  scenario.projection.write();

  expect(scenario.database.prepare('SELECT * FROM instanceStarters').all()).toEqual([]);
});

it(
  'says that a suspended request is delayed, and claims no end that the history has missed',
  { tags: 'long' },
  () => {
    const instance = new Case([JOB]).command('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND');
    const request = () => instance.ask('requests', { processInstanceKeys: [instance.key], limit: 1 })[0];
    expect(request().state).toBe('DELAYED');
    instance.command('PROCESS_INSTANCE', 'CANCEL').edit('UPDATE processInstances SET isOutcomeUnknown = 1');
    expect(request()).toMatchObject({ state: 'ENDED', endDate: null, outcome: null });
  },
);
