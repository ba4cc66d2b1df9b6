// Migrations and modifications that need several batches (ADR 271). `large-repairs.system.test.ts` has the large sizes.
// @module-tag long
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';

const MAILING = `process mailing
  start: startEvent
  each: subProcess loop.inputCollection="=for i in 1..400 return i" loop.outputCollection=sent loop.outputElement="=1" {
    begin: startEvent
    send: serviceTask type=send
    f1: begin -> send
  }
  f3: start -> each`;

const TARGET = MAILING.replace('=sent', '=posted').replace('type=send', 'type=post');

function migrate(scene, processInstanceKey, target = scene.deployModel(TARGET)) {
  const plan = { targetProcessDefinitionKey: target, mapsEqualIds: true, recreatedJobIds: ['send'] };
  return scene.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', processInstanceKey, {
    ...plan,
    processInstanceKey,
  });
}

function resultOf(maxBatchBytes: number) {
  const scene = new InstanceScene([MAILING], { limits: { maxBatchBytes } });
  expect(migrate(scene, scene.start('mailing', {})).kind).toBe('accepted');
  return {
    hasParts: scene.written('SUSPENDED').length > 0,
    elements: scene
      .rows('elementInstances')
      .map(({ elementId, version }) => `${elementId} ${version}`)
      .sort(),
    jobs: [...scene.state.jobs.entries()].map(([, { state, value }]) => `${value.type} ${state}`),
    variables: scene
      .written('CREATED')
      .flatMap((value) => ('scopeKey' in value ? value.name : []))
      .sort(),
  };
}

test('a migration in parts gives the same elements, jobs and variables', () => {
  const [atOnce, inParts] = [resultOf(4_000_000), resultOf(4_000)];

  expect(atOnce.hasParts).toBe(false);
  expect(inParts).toEqual({ ...atOnce, hasParts: true });
});

test.each([
  [3_000, { kind: 'accepted' }],
  [45_000, { kind: 'rejected', reason: expect.stringContaining('size') }],
])('a move of all tokens in parts needs room for its %i bytes of variables', (length, expected) => {
  const scene = new InstanceScene([MAILING], { limits: { maxBatchBytes: 4_000 } });
  const processInstanceKey = scene.start('mailing', {});
  const variableInstructions = [{ elementId: '', variables: JSON.stringify({ note: 'x'.repeat(length) }) }];
  const move = VALUE_TYPES.PROCESS_INSTANCE_MODIFICATION.value.create({
    processInstanceKey,
    moveInstructions: [
      {
        sourceElementId: 'send',
        targetElementId: 'send',
        useSourceParentKeyAsAncestorScopeKey: true,
        variableInstructions,
      },
    ],
  });

  const result = scene.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', processInstanceKey, move);
  expect(result).toMatchObject(expected);
});

function mailing(count = 400, options = {}) {
  const [source, target] = [MAILING, TARGET].map((model) => model.replace('400', String(count)));
  const scene = new InstanceScene([source], { limits: { maxBatchBytes: 4_000 }, ...options });
  return { scene, key: scene.start('mailing'), target: scene.deployModel(target) };
}

const jobsOf = ({ state }) => [
  ...new Set([...state.jobs.entries()].map(([, job]) => `${job.value.type} ${job.state}`)),
];

test('a suspended instance stays suspended after a migration in parts', () => {
  const { scene, key, target } = mailing();
  scene.send('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', key, {});

  expect(migrate(scene, key, target).kind).toBe('accepted');

  expect([jobsOf(scene), scene.written('SUSPENDED').length]).toEqual([['post SUSPENDED'], 1]);
});

test('between the parts, neither a second migration nor the deletion of the target is accepted', () => {
  const { scene, key, target } = mailing();
  const earlier = scene.responses.length;
  scene.pause();
  migrate(scene, key, target);
  migrate(scene, key, target);
  scene.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: target });

  scene.resume();

  expect(scene.responses.slice(earlier)).toMatchObject([
    { reason: expect.stringContaining('an earlier migration or modification has not finished') },
    { reason: expect.stringContaining('running instances') },
    { record: { intent: 'MIGRATED' } },
  ]);
  expect(jobsOf(scene)).toEqual(['post ACTIVATABLE']);
});

test('a large dry run has the answer of the migration', () => {
  const { scene, key, target } = mailing(1_200);
  const plan = { processInstanceKey: NO_KEY, targetProcessDefinitionKey: target, mapsEqualIds: true };
  const check = (fields = {}) =>
    scene.send('PROCESS_INSTANCE_MIGRATION', 'CHECK', key, { ...plan, ...fields });

  expect(check({ reportsKeptProperties: true }).record).toMatchObject({
    intent: 'CHECKED',
    value: { keptProperties: [{ elementId: 'send', kept: 'send', target: 'post' }] },
  });
  expect(jobsOf(scene)).toEqual(['send ACTIVATABLE']);
});

test('a modification in parts that terminates the last token ends the instance', () => {
  const { scene, key } = mailing(1_200);
  const terminateInstructions = [{ elementInstanceKey: NO_KEY, elementId: 'send' }];

  const { kind } = scene.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', key, {
    processInstanceKey: key,
    terminateInstructions,
  });

  expect([kind, scene.written('SUSPENDED').length]).toEqual(['accepted', 1]);
  scene.assertNothingIsLeft();
});
