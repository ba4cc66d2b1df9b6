// The cost of the bundled `grevy/testing` in a unit test: the first start with the import, further starts, and TESTS tests that
// each deploy a process, complete ten tasks and let three days pass.
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';

const TESTS = sizeOf('TESTS', 1_000);
const STARTS = Math.min(TESTS, 100);
const TASKS = 10;

const tasks = Array.from({ length: TASKS }, (_, index) => `task${index}`);
const ids = ['start', ...tasks, 'wait', 'end'];
const flows = ids
  .slice(1)
  .map((id, index) => `<bpmn:sequenceFlow id="f${index}" sourceRef="${ids[index]}" targetRef="${id}" />`);
const content = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <bpmn:process id="order" isExecutable="true">
    <bpmn:startEvent id="start" />
    ${tasks.map((id) => `<bpmn:serviceTask id="${id}"><bpmn:extensionElements><zeebe:taskDefinition type="work" /></bpmn:extensionElements></bpmn:serviceTask>`).join('\n    ')}
    <bpmn:intermediateCatchEvent id="wait"><bpmn:timerEventDefinition><bpmn:timeDuration>P3D</bpmn:timeDuration></bpmn:timerEventDefinition></bpmn:intermediateCatchEvent>
    <bpmn:endEvent id="end" />
    ${flows.join('\n    ')}
  </bpmn:process>
</bpmn:definitions>`;

async function timed(run) {
  const startedMs = performance.now();
  await run();
  return performance.now() - startedMs;
}

let TestEngine;
const startCpuMs = cpuTimer();
const firstStartMs = await timed(async () => {
  ({ TestEngine } = await import('../../packages/grevy/dist/testing/index.js'));
  await (await TestEngine.start()).close();
});

const firstStartCpuMs = startCpuMs();

const startsMs = [];
for (let start = 0; start < STARTS; start += 1) {
  let engine;
  startsMs.push(
    await timed(async () => {
      engine = await TestEngine.start();
    }),
  );
  await engine.close();
}

async function test() {
  const engine = await TestEngine.start();
  await engine.deploy({ name: 'order.bpmn', content });
  engine.jobs('work').complete({ done: true });
  const order = await engine.start('order', { total: 10 });
  await engine.advance('P3D');
  if (order.state !== 'completed') throw new Error(`The instance is ${order.state}`);
  await engine.close();
}

const testsMs = [];
const testsCpuMs = cpuTimer();
const allTestsMs = await timed(async () => {
  for (let count = 0; count < TESTS; count += 1) testsMs.push(await timed(test));
});

const testCpuMs = testsCpuMs() / TESTS;

print({
  firstStartWithImportMs: round(firstStartMs),
  firstStartCpuMs: round(firstStartCpuMs),
  startMedianMs: round(median(startsMs)),
  testMedianMs: round(median(testsMs)),
  testCpuMs: round(testCpuMs),
  tests: TESTS,
  allTestsSeconds: round(allTestsMs / 1_000),
});
