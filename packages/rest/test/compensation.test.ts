import { afterAll, beforeAll, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

const MODEL = `
process trip
  start: startEvent
  book: task
  booked: boundaryEvent attachedTo=book compensatedBy=unbook
  unbook: serviceTask type=unbook forCompensation=true
  undo: intermediateThrowEvent compensate=* listeners=end:audit
  f1: start -> book
  f2: book -> undo`;

let api: EmbeddedApi;
beforeAll(async () => {
  api = await startEmbeddedApi();
  await deployed(api, modelToXml(MODEL));
});
afterAll(() => api.stop());

const post = (path: string, body: unknown) => send(api, 'POST', path, { body });

it('a compensation throw event says that it waits for its handlers, for as long as they run', async () => {
  const { processInstanceKey } = (await post('/process-instances', { processDefinitionId: 'trip' })).body;
  const reasons = async () =>
    (await send(api, 'GET', `/grevy/process-instances/${processInstanceKey}/waiting-reasons`)).body.items;
  await expect.poll(reasons).toMatchObject([
    { elementId: 'unbook', reason: { kind: 'JOB' } },
    { elementId: 'undo', reason: { kind: 'COMPENSATION' } },
  ]);

  const { jobs } = (await post('/jobs/activation', { type: 'unbook', timeout: 60_000, maxJobsToActivate: 1 }))
    .body;
  await post(`/jobs/${jobs[0].jobKey}/completion`, {});

  await expect
    .poll(reasons)
    .toMatchObject([{ elementId: 'undo', reason: { kind: 'JOB', jobType: 'audit' } }]);
});
