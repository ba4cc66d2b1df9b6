// No JOB event follows the resolution of an incident, so the projection of incidents has to release the job.
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { expect, it } from 'vitest';

it('a job is no longer blocked after its incident is resolved', () => {
  const scenario = new Scenario();
  const { engine } = scenario;
  scenario.deploy('process order\n start: startEvent\n pay: serviceTask type=pay\n f: start -> pay');
  const processInstanceKey = scenario.create('order');
  const reasons = () =>
    scenario.ask('waiting-reasons', { processInstanceKey }).map(({ reason }) => reason.kind);
  const jobKey = scenario.activate('pay');
  engine.send('JOB', 'FAIL', jobKey, { retries: 0 });
  engine.send('JOB', 'UPDATE_RETRIES', jobKey, { retries: 1 });
  expect(reasons()).toEqual(['INCIDENT']);
  engine.send('INCIDENT', 'RESOLVE', engine.state.incidentOfJob(jobKey), {});
  expect(reasons()).toEqual(['JOB']);
});
