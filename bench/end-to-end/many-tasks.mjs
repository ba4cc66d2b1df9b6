// The work of instances with many tasks, which a worker of this process does: ten in a row, or one for each of many items.

const ROW = Array.from({ length: 10 }, (_, index) => `step${index + 1}`);
const LAST = [ROW.at(-1), 'afterItems'];

const flow = (source, target) =>
  `<bpmn:sequenceFlow id="${source}_${target}" sourceRef="${source}" targetRef="${target}" />`;
const task = (id, loop = '') =>
  `<bpmn:serviceTask id="${id}"><bpmn:extensionElements><zeebe:taskDefinition type="step" /></bpmn:extensionElements>${loop}</bpmn:serviceTask>`;
const EACH_ITEM =
  '<bpmn:multiInstanceLoopCharacteristics><bpmn:extensionElements><zeebe:loopCharacteristics inputCollection="=for i in 1..count return i" /></bpmn:extensionElements></bpmn:multiInstanceLoopCharacteristics>';

const MODEL = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <bpmn:process id="row" isExecutable="true">
    <bpmn:startEvent id="rowStart" />${ROW.map((id) => task(id)).join('')}
    ${ROW.map((id, index) => flow(ROW[index - 1] ?? 'rowStart', id)).join('')}
  </bpmn:process>
  <bpmn:process id="items" isExecutable="true">
    <bpmn:startEvent id="itemsStart" />${task('item', EACH_ITEM)}${task('afterItems')}
    ${flow('itemsStart', 'item')}${flow('item', 'afterItems')}
  </bpmn:process>
</bpmn:definitions>`;

export async function deployManyTasks(client) {
  await client.deployResource({
    resources: [{ name: 'many-tasks.bpmn', content: Buffer.from(MODEL) }],
    tenantId: '',
  });
}

/**
 * Runs `count` instances of a process, at most `inFlight` at a time, with a worker that has jobs pushed to it.
 * @param bpmnProcessId `row`, or `items` with the variable `count`
 * @returns seconds until the last task of each is done
 */
export async function runManyTasks(client, bpmnProcessId, { count, inFlight, variables }) {
  let created = 0;
  let ended = 0;
  const create = () => {
    created += 1;
    return client.createProcessInstance({ bpmnProcessId, version: -1, variables });
  };
  const began = performance.now();
  const worker = client.openWorker({
    type: 'step',
    stream: true,
    maxJobsActive: 1_000,
    handler: async ({ key, elementId }) => {
      await client.completeJob({ jobKey: key, variables: '{}' });
      if (!LAST.includes(elementId)) return;
      ended += 1;
      if (created < count) await create();
    },
  });
  await Promise.all(Array.from({ length: Math.min(inFlight, count) }, create));
  while (ended < count) await new Promise((resolve) => setTimeout(resolve, 1));
  const seconds = (performance.now() - began) / 1_000;
  await worker.close();
  return seconds;
}
