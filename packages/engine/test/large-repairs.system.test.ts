// Migrations and modifications of instances that fit into no batch (ADR 271).
import { moveInstruction, NO_KEY } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { batchOperationSteps, pendingSubscriptions } from '../src/index.js';

/** More than one part holds. */
const N = 1_100;
const MAILING = `process mailing
  start: startEvent
  each: subProcess loop.inputCollection="=for i in 1..n return i" loop.inputElement=item {
    begin: startEvent
    send: serviceTask type=send
    check: serviceTask type=check
    f1: begin -> send
    f2: send -> check
  }
  signalled: boundaryEvent attachedTo=each cancelActivity=false signal=s
  noted: boundaryEvent attachedTo=each cancelActivity=false onMessage=m correlationKey="=k"
  archive: serviceTask type=archive
  f3: start -> each
  f4: each -> archive`;
const WITH_TIMER = MAILING.replace(
  'f1:',
  'late: boundaryEvent attachedTo=send timeDuration="=if item > 400 then wait else hour"\nf1:',
);

function mailing({ n = N, maxBatchBytes = 20_000, models = [MAILING] } = {}) {
  const scene = new InstanceScene(models, { limits: { maxBatchBytes } });
  const key = scene.start('mailing', { n, k: 'k', wait: 'PT1H', hour: 'PT1H' });
  const source = scene.state.instanceOf(key).value.processDefinitionKey;
  const target = scene.deployModel(
    models.length > 1 ? models[0].replace('type=check', 'type=other') : WITH_TIMER,
  );
  const plan = { targetProcessDefinitionKey: target, mapsEqualIds: true };
  return {
    scene,
    key,
    source,
    target,
    plan,
    migrate: (intent = 'MIGRATE') =>
      scene.send('PROCESS_INSTANCE_MIGRATION', intent, key, { ...plan, processInstanceKey: key }),
    modify: (instructions) =>
      scene.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', key, {
        ...instructions,
        processInstanceKey: key,
      }),
    set: (variables) =>
      scene.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
        scopeKey: key,
        variables: JSON.stringify(variables),
      }),
    definitions: () => [
      ...new Set(
        [...scene.rows('elementInstances'), ...scene.rows('jobs')].map((row) => row.processDefinitionKey),
      ),
    ],
  };
}

const move = (sourceElementId, targetElementId) =>
  moveInstruction.create({ sourceElementId, targetElementId, inferAncestorScopeFromSourceHierarchy: true });
const terminate = (elementId) => ({ elementId, elementInstanceKey: NO_KEY });
const jobsOf = (scene) =>
  [...scene.state.jobs.entries()].map(([, { state, value }]) => `${value.type} ${state}`).sort();

/** The requests are processed before the first part. */
function together(scene, send) {
  scene.pause();
  send();
  scene.resume();
}

test('a migration that fits a compact batch is atomic', () => {
  const { scene, target, migrate, definitions } = mailing({
    n: 100,
  });

  expect(migrate('CHECK').kind).toBe('accepted');
  expect(migrate().kind).toBe('accepted');

  expect(definitions()).toEqual([target]);
  expect(scene.written('SUSPENDED')).toEqual([]);
});

test('a larger migration moves every element and variable once, after a dry run that moves none', () => {
  const { scene, source, target, migrate, definitions, set } = mailing();
  for (let round = 0; round < 80; round += 1)
    set(Object.fromEntries(Array.from({ length: 40 }, (_, index) => [`v${round}_${index}`, 0])));
  expect(migrate('CHECK').kind).toBe('accepted');
  expect(definitions()).toEqual([source]);

  expect(migrate().kind).toBe('accepted');

  expect(definitions()).toEqual([target]);
  expect(scene.written('ELEMENT_MIGRATED')).toHaveLength(2 * N + 2);
  expect(scene.written('MIGRATED').filter((value) => 'scopeKey' in value)).toHaveLength(
    scene.state.variables.size,
  );
  expect(scene.state.timers.table.size).toBe(N);
  expect(jobsOf(scene)).toEqual(Array(N).fill('send ACTIVATABLE'));
  scene.assertReplays();
  scene.advance(3_600_000);
  expect(jobsOf(scene)).toEqual(['archive ACTIVATABLE']);
});

test('a larger migration creates each changed job anew', () => {
  const { scene, key, plan, migrate } = mailing();
  const targetProcessDefinitionKey = scene.deployModel(MAILING.replace('type=send', 'type=post'));
  Object.assign(plan, { targetProcessDefinitionKey, recreatedJobIds: ['send'] });

  expect(migrate().kind).toBe('accepted');

  expect(scene.written('SUSPENDED')).toMatchObject([{ processInstanceKey: key }]);
  expect(jobsOf(scene)).toEqual(Array(N).fill('post ACTIVATABLE'));
});

test('an instance that was suspended stays suspended', () => {
  const { scene, key, target, migrate, definitions } = mailing({ n: 500 });
  scene.send('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', key, {});
  migrate();
  expect(definitions()).toEqual([target]);
  expect(scene.state.suspensions.has(key)).toBe(true);
});

test('during the parts, signals and messages wait, and a resumption or a repetition is rejected', () => {
  const { scene, key, migrate } = mailing({ n: 500 });

  together(scene, () => {
    migrate();
    migrate();
    scene.send('PROCESS_INSTANCE_SUSPENSION', 'RESUME', key, {});
    scene.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 's' });
    scene.publish('m', {}, 0);
  });
  scene.receive([...pendingSubscriptions(scene.state)].map(({ command }) => command));

  expect(scene.responses.filter(({ reason }) => reason?.includes('has not finished'))).toHaveLength(2);
  for (const id of ['signalled', 'noted'])
    expect(scene.written('ELEMENT_COMPLETED', id)).toMatchObject([{ version: 2 }]);
});

test('a called instance that ends during the parts goes on in the target process', () => {
  const called = 'process called\nstart: startEvent\nsend: serviceTask type=send\nf: start -> send';
  const { scene, migrate } = mailing({
    models: [MAILING.replace('serviceTask type=send', 'callActivity calls=called'), called],
  });

  together(scene, () => {
    migrate();
    scene.send('JOB', 'COMPLETE', scene.rows('jobs').at(-1).key, {});
  });

  expect(jobsOf(scene)).toContain('other ACTIVATABLE');
});

test('the deletion of the target before the first part does not strand the instance', () => {
  const { scene, target, migrate, definitions } = mailing({ n: 500 });
  together(scene, () => {
    migrate();
    scene.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: target });
  });
  expect(definitions()).toEqual([target]);
});

test.each(['migrated again', 'canceled'])(
  'after a failed part and a restart, the instance can be %s',
  (remedy) => {
    const { scene, key, source, target, migrate, definitions, set } = mailing({ n: 500 });
    together(scene, () => {
      migrate();
      set({ wait: 'never' });
    });
    expect(scene.rows('incidents')).toMatchObject([{ errorMessage: scene.responses.at(-1).reason }]);
    expect(definitions()).toEqual([target, source]);
    scene.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: source });
    scene.restart();

    if (remedy === 'migrated again') {
      set({ wait: 'PT1H' });
      expect(migrate().kind).toBe('accepted');
      expect(definitions()).toEqual([target]);
      expect(scene.rows('incidents')).toEqual([]);
    }
    scene.cancel(key);

    scene.assertNothingIsLeft();
  },
);

test('a cancellation ends a repair, whose client is told', () => {
  const { scene, key, migrate } = mailing({ n: 500 });
  together(scene, () => {
    migrate();
    scene.cancel(key);
  });
  expect(scene.responses.at(-1).reason).toContain('it has been canceled');
  scene.assertNothingIsLeft();
});

test.each([
  ['moves the whole activity', { moveInstructions: [move('each', 'archive')] }, ['archive']],
  ['moves every token inside', { moveInstructions: [move('send', 'check')] }, Array(N).fill('check')],
  ['moves every token onto itself', { moveInstructions: [move('send', 'send')] }, Array(N).fill('send')],
  [
    'moves every token out',
    { moveInstructions: [move('send', 'archive')], terminateInstructions: [terminate('each')] },
    ['archive'],
  ],
  [
    'replaces the tokens',
    {
      terminateInstructions: [terminate('send')],
      activateInstructions: [
        { elementId: 'archive', ancestorScopeKey: NO_KEY, ancestorScopeKeys: [], variableInstructions: [] },
      ],
    },
    ['archive'],
  ],
  ['ends the instance', { terminateInstructions: [terminate('each')] }, []],
])('a modification in parts %s', (_, instructions, jobTypes) => {
  const { scene, modify } = mailing();

  expect(modify(instructions).kind).toBe('accepted');

  expect(scene.written('SUSPENDED')).toHaveLength(1);
  expect(scene.written('ELEMENT_TERMINATED', 'send')).toHaveLength(N);
  expect(jobsOf(scene)).toEqual(jobTypes.map((type) => `${type} ACTIVATABLE`));
  while (scene.state.jobs.size > 0)
    for (const { key } of scene.rows('jobs')) scene.send('JOB', 'COMPLETE', key, {});
  scene.assertNothingIsLeft();
});

test('a large modification that fails at its end changes nothing', () => {
  const { scene, modify } = mailing();
  const before = scene.state.tables.dump();

  const response = modify({
    moveInstructions: [move('send', 'check')],
    terminateInstructions: [terminate('each')],
  });

  expect(response.reason).toContain('in a flow scope that it also terminates');
  expect(scene.state.tables.dump()).toEqual(before);
});

test('batch operations migrate and modify a large instance', () => {
  const { scene, key, target, plan } = mailing();
  const items = [
    { itemKey: key, processInstanceKey: key, decisionNumber: 0, messageType: 'NONE', tenantId: '<default>' },
  ];

  for (const operation of [
    { batchOperationType: 'MIGRATE_PROCESS_INSTANCE', ...plan },
    {
      batchOperationType: 'MODIFY_PROCESS_INSTANCE',
      moveInstructions: [{ sourceElementId: 'each', targetElementId: 'archive' }],
    },
  ]) {
    const batchOperationKey = scene.send('BATCH_OPERATION_CREATION', 'CREATE', NO_KEY, operation).record.key;
    scene.send('BATCH_OPERATION_CHUNK', 'CREATE', batchOperationKey, {
      batchOperationKey,
      chunkNumber: 1,
      items,
    });
    scene.send('BATCH_OPERATION_LIFECYCLE_MANAGEMENT', 'START', batchOperationKey, { batchOperationKey });
    scene.receive(batchOperationSteps(scene.state, 25));
  }

  expect(scene.written('EXECUTED')).toHaveLength(2);
  expect(scene.written('RESUMED')).toHaveLength(2);
  expect(scene.rows('jobs')).toMatchObject([{ type: 'archive', processDefinitionKey: target }]);
});
