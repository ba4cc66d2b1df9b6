// A start instruction at a join waits for the branches that other instructions run (spec 10 §3.3).
import { NO_KEY } from '@grevy/protocol';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { describe, expect, it } from 'vitest';

const branches = (gateway: string) => `fork: parallelGateway
  a: serviceTask type=a
  box: subProcess {
    begin: startEvent
    b: serviceTask type=b
    f1: begin -> b
  }
  join: ${gateway}
  pay: serviceTask type=pay
  f2: fork -> a
  f3: fork -> box
  fromA: a -> join
  fromB: box -> join
  f4: join -> pay`;

const LOOP = `again: exclusiveGateway default=out
  end: endEvent
  retry: serviceTask type=retry
  f5: pay -> again
  out: again -> end
  f6: again -> retry if "=false"
  f7: retry -> fork`;

function startedAt(elements: string, ids: string) {
  const scene = new InstanceScene([`process p\n ${elements}\n start: startEvent onMessage=m`]);
  const startInstructions = ids.split(' ').map((elementId) => ({ elementId }));
  const { record } = scene.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
    bpmnProcessId: 'p',
    startInstructions,
  });
  return {
    scene,
    createdIds: record.value.startInstructions.map(({ elementId }) => elementId).join(' '),
    jobTypes: () =>
      scene
        .rows('jobs')
        .map(({ type }) => type)
        .sort(),
  };
}

describe.each(['parallelGateway', 'inclusiveGateway'])('a %s', (gateway) => {
  tableTest([
    ['a join', 'a fromB', ['a']],
    ['join b', 'fromA b', ['b']],
    ['join a join', 'fromB a fromB', ['a']],
    ['a b join', 'a b from[AB]', ['a', 'b']],
    ['join fork', 'from[AB] fork', ['a', 'b']],
  ])('fires once for the instructions "%s", which CREATED lists as "%s"', (ids, listed, types) => {
    const { scene, createdIds, jobTypes } = startedAt(branches(gateway), ids);
    expect([createdIds, jobTypes()]).toEqual([expect.stringMatching(`^${listed}$`), types]);

    for (const { key } of scene.rows('jobs')) scene.send('JOB', 'COMPLETE', key, {});

    expect(jobTypes()).toEqual(['pay']);
    expect(
      scene.written('SEQUENCE_FLOW_TAKEN').filter(({ elementId }) => /^from/.test(elementId)),
    ).toHaveLength(2);
    scene.send('JOB', 'COMPLETE', scene.rows('jobs')[0].key, {});
    scene.assertNothingIsLeft();
  });

  it('does not wait for a token that could only come in the next pass of a loop', () => {
    const { createdIds, jobTypes } = startedAt(`${branches(gateway)}\n${LOOP}`, 'join retry');

    expect([createdIds, jobTypes()]).toEqual(['join retry', ['pay', 'retry']]);
  });
});

it('waits in a sub-process for a branch that lies on a loop', () => {
  const body = `first: startEvent\n f0: first -> fork\n ${branches('inclusiveGateway')}\n${LOOP}`;
  const { scene, jobTypes } = startedAt(`sub: subProcess {\n${body}\n}`, 'join a');
  expect(jobTypes()).toEqual(['a']);
  expect(scene.written('SEQUENCE_FLOW_TAKEN')).toMatchObject([
    { elementId: 'fromB', flowScopeKey: scene.rows('elementInstances')[1].key },
  ]);
});

it('does not wait for another instruction in an ad-hoc sub-process, which runs by itself', () => {
  const { createdIds, jobTypes } = startedAt(
    `tools: adHocSubProcess {\n${branches('parallelGateway')}\n}`,
    'join a',
  );

  expect([createdIds, jobTypes()]).toEqual(['join a', ['a', 'pay']]);
});
