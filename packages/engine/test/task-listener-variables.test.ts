// The variables of a change wait for the listeners of a user task (spec 31 §5).
import { NO_KEY } from '@grevy/protocol';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, it } from 'vitest';

function review(listener: string) {
  const scene = new InstanceScene([
    `process p\n start: startEvent\n review: userTask native=true taskListeners=${listener}:check\n f: start -> review`,
  ]);
  scene.start('p', { total: 1, note: 'old' });
  const [[, { value: task }]] = scene.state.userTasks.native.entries();
  return { scene, task };
}

it('gives a listener only those waiting variables that its worker fetches', () => {
  const { scene, task } = review('completing');
  scene.send('USER_TASK', 'COMPLETE', task.userTaskKey, { variables: '{"note":"new","salary":9}' });

  const poll = { type: 'check', timeout: 1, maxJobsToActivate: 1, variables: ['total', 'note'] };
  const [job] = scene.send('JOB_BATCH', 'ACTIVATE', NO_KEY, poll).record.value.jobs;

  expect(JSON.parse(job.variables)).toEqual({ total: 1, note: 'new' });
});

it('sets the variables of an update whose client has been lost in a failover', () => {
  const { scene, task } = review('updating');
  scene.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
    scopeKey: task.elementInstanceKey,
    variables: '{"total":2}',
  });
  scene.restart();
  const earlier = scene.responses.length;

  scene.send('JOB', 'COMPLETE', scene.rows('jobs')[0].key, {});

  expect(scene.state.localVariable(task.processInstanceKey, 'total').value).toBe('2');
  expect(scene.responses.slice(earlier)).toMatchObject([{ record: { valueType: 'JOB' } }]);
});
