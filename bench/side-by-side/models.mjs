// The models of the side-by-side benchmark, with the variables of their instances. A task has the job type `work`, unless its model lists others.
import { randomUUID } from 'node:crypto';
import {
  halfAKilobyte,
  randomAmount,
  randomCustomer,
  randomFields,
  randomNote,
  randomOrder,
} from '../harness/random-values.mjs';

export const JOB_TYPE = 'work';
/** An instance has ended when the job of this task is completed. */
export const LAST_TASK = 'last';
/** After this task, an instance waits for the message. */
export const PAYMENT_TASK = 'pay';
export const MESSAGE_NAME = 'paid';

const ORDER_TASKS = ['check', 'reserve', PAYMENT_TASK, 'ship', LAST_TASK];

const task = (id, type = JOB_TYPE) =>
  `<bpmn:serviceTask id="${id}"><bpmn:extensionElements><zeebe:taskDefinition type="${type}"/></bpmn:extensionElements></bpmn:serviceTask>`;

const flows = (...ids) =>
  ids
    .slice(1)
    .map((id, i) => `<bpmn:sequenceFlow id="${ids[i]}_${id}" sourceRef="${ids[i]}" targetRef="${id}"/>`)
    .join('\n');

const definitions = (content) => `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" id="definitions" targetNamespace="http://grevy.test">
${content}
</bpmn:definitions>`;

const oneTask = (id) =>
  definitions(`<bpmn:process id="${id}" isExecutable="true">
  <bpmn:startEvent id="start"/>${task(LAST_TASK)}<bpmn:endEvent id="end"/>
  ${flows('start', LAST_TASK, 'end')}
</bpmn:process>`);

const FIVE_TASK_IDS = ['check', 'reserve', 'pack', 'ship', LAST_TASK];
const fiveTasks = (id) =>
  definitions(`<bpmn:process id="${id}" isExecutable="true">
  <bpmn:startEvent id="start"/>${FIVE_TASK_IDS.map((each) => task(each)).join('\n')}<bpmn:endEvent id="end"/>
  ${flows('start', ...FIVE_TASK_IDS, 'end')}
</bpmn:process>`);

const TEN_TASK_IDS = [...Array.from({ length: 9 }, (_, i) => `step${i + 1}`), LAST_TASK];
const tenTasks = (id) =>
  definitions(`<bpmn:process id="${id}" isExecutable="true">
  <bpmn:startEvent id="start"/>${TEN_TASK_IDS.map((each) => task(each, each)).join('\n')}<bpmn:endEvent id="end"/>
  ${flows('start', ...TEN_TASK_IDS, 'end')}
</bpmn:process>`);

/** Each task has its own worker, which takes `workMs` and returns three variables. */
export const TEN_TASKS = {
  resources: { 'ten-tasks.bpmn': tenTasks('ten-tasks') },
  jobTypes: TEN_TASK_IDS,
  variablesOf: halfAKilobyte,
  resultOf: () => JSON.stringify(randomFields(3)),
  workMs: 30,
};

const REALISTIC = definitions(`<bpmn:message id="payment" name="${MESSAGE_NAME}">
  <bpmn:extensionElements><zeebe:subscription correlationKey="=orderId"/></bpmn:extensionElements>
</bpmn:message>
<bpmn:process id="realistic" isExecutable="true">
  <bpmn:startEvent id="start"/>
  ${ORDER_TASKS.map((each) => task(each)).join('\n')}
  <bpmn:businessRuleTask id="rate">
    <bpmn:extensionElements><zeebe:calledDecision decisionId="risk" resultVariable="risk"/></bpmn:extensionElements>
  </bpmn:businessRuleTask>
  <bpmn:exclusiveGateway id="isSafe" default="isSafe_declined"/>
  <bpmn:intermediateCatchEvent id="paid"><bpmn:messageEventDefinition messageRef="payment"/></bpmn:intermediateCatchEvent>
  <bpmn:endEvent id="declined"/><bpmn:endEvent id="end"/>
  ${flows('start', 'check', 'rate', 'isSafe', 'declined')}
  <bpmn:sequenceFlow id="isSafe_reserve" sourceRef="isSafe" targetRef="reserve">
    <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">=risk = "low"</bpmn:conditionExpression>
  </bpmn:sequenceFlow>
  ${flows('reserve', PAYMENT_TASK, 'paid', 'ship', LAST_TASK, 'end')}
</bpmn:process>`);

const rule = (risk, test) =>
  `<rule id="${risk}"><inputEntry id="${risk}Amount"><text>${test}</text></inputEntry><outputEntry id="${risk}Risk"><text>"${risk}"</text></outputEntry></rule>`;

const RISK = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="risks" name="Risks" namespace="http://grevy.test">
  <decision id="risk" name="Risk">
    <decisionTable id="table" hitPolicy="FIRST">
      <input id="input"><inputExpression id="amount" typeRef="number"><text>amount</text></inputExpression></input>
      <output id="output" name="risk" typeRef="string"/>
      ${rule('high', '&gt; 10000')}${rule('medium', '&gt; 5000')}${rule('low', '-')}
    </decisionTable>
  </decision>
</definitions>`;

const itemOf = (sku, i) => ({
  sku: `sku-${sku}`,
  name: `Article number ${i} of the catalogue`,
  quantity: i % 5,
  price: 10.5 + i,
  tags: ['new', 'sale'],
});
/** The history indexes only the beginning of a value, so the later items can repeat, which keeps the client cheap. */
const LATER_ITEMS = JSON.stringify(Array.from({ length: 41 }, (_, i) => itemOf(1001 + i, i + 1))).slice(1);

function orderOf() {
  const order = {
    orderId: randomUUID(),
    amount: randomAmount(),
    customer: randomCustomer(),
    note: randomNote(),
  };
  return `${JSON.stringify(order).slice(0, -1)},"items":[${JSON.stringify(itemOf(randomUUID(), 0))},${LATER_ITEMS}}`;
}

/** Twelve variables, whose names no other start has. */
const otherNames = () =>
  JSON.stringify(Object.fromEntries(Object.values(randomFields(12)).map((word) => [`v${word}`, word])));

const LARGE_TEXT = Array.from({ length: 230 }, randomNote).join(' ');

/** A model that shows the cost of one shape of variables. `resultOf` gives the JSON with which each job is completed. */
function shape(id, modelOf, roundInstances, variablesOf, resultOf) {
  const counts = { warmUpInstances: 3 * roundInstances, roundInstances, singleInstances: 500 };
  return { [id]: { resources: { [`${id}.bpmn`]: modelOf(id) }, variablesOf, resultOf, ...counts } };
}

/** These models run only if MODELS names them. */
export const SHAPES = {
  ...shape('thirteen-variables', oneTask, 8_000, randomOrder),
  ...shape('large-variable', oneTask, 1_000, () => `{"text":"${randomUUID()} ${LARGE_TEXT}"}`),
  ...shape('many-variables', oneTask, 300, () => JSON.stringify(randomFields(500))),
  ...shape('other-names', oneTask, 4_000, otherNames),
  ...shape('overwritten', fiveTasks, 1_000, randomOrder, randomOrder),
};

/**
 * By the ID of the process. `variablesOf` gives the JSON of a new instance, with random values. A warm-up has a fixed
 * number of instances, because V8 compiles by the number of calls: a cluster needs about 24,000 with one task.
 * `singleInstances` run one at a time, and make about 5,000 commits.
 */
export const MODELS = {
  'one-task': {
    resources: { 'one-task.bpmn': oneTask('one-task') },
    variablesOf: halfAKilobyte,
    warmUpInstances: 24_000,
    roundInstances: 8_000,
    singleInstances: 2_500,
  },
  'five-tasks': {
    resources: { 'five-tasks.bpmn': fiveTasks('five-tasks') },
    variablesOf: orderOf,
    warmUpInstances: 4_000,
    roundInstances: 1_500,
    singleInstances: 500,
  },
  realistic: {
    resources: { 'risk.dmn': RISK, 'order.bpmn': REALISTIC },
    variablesOf: orderOf,
    warmUpInstances: 4_000,
    roundInstances: 1_500,
    singleInstances: 500,
  },
  ...SHAPES,
};
