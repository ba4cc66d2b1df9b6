// A modification may terminate elements of other instances, and the audit log names each of them.
import { afterAll, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ADMIN, startAuthorizedApi } from './authorized-api.js';

const server = await startAuthorizedApi({ partitionCount: 1 });
afterAll(() => server.stop());
const post = async (path, body) => (await send(server, 'POST', path, { body, headers: ADMIN })).body;

async function waiting(id) {
  await deployed(
    server,
    modelToXml(`process ${id}\n s: startEvent\n t: serviceTask type=${id}\n f: s -> t`),
    `${id}.bpmn`,
    ADMIN,
  );
  await post('/process-instances', { processDefinitionId: id });
  return (await post('/jobs/activation', { type: id, timeout: 60_000, maxJobsToActivate: 1 })).jobs[0];
}

it('has one entry for each changed instance, and none for those of a rejected modification', async () => {
  const [own, task, whole] = [await waiting('own'), await waiting('task'), await waiting('whole')];
  const terminate = (...keys) =>
    post(`/process-instances/${own.processInstanceKey}/modification`, {
      terminateInstructions: keys.map((elementInstanceKey) => ({ elementInstanceKey })),
    });
  const entries = async () =>
    (await post('/audit-logs/search', { filter: { operationType: 'MODIFY' } })).items
      .map((each) => `${each.processDefinitionId} ${each.processInstanceKey} ${each.actorId} ${each.result}`)
      .sort();

  await terminate(task.elementInstanceKey, '2251799813699999');
  await terminate(
    own.elementInstanceKey,
    task.elementInstanceKey,
    task.processInstanceKey,
    whole.processInstanceKey,
  );

  await expect
    .poll(entries, { timeout: 30_000 })
    .toEqual([
      `own ${own.processInstanceKey} admin FAIL`,
      `own ${own.processInstanceKey} admin SUCCESS`,
      `task ${task.processInstanceKey} admin SUCCESS`,
      `whole ${whole.processInstanceKey} admin SUCCESS`,
    ]);
});
