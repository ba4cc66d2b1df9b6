// Grows one thing at a time by a factor of ten, in the engine alone. CPU time and log should grow by the same factor.
// SIZE sets the smaller size.
import { NO_KEY } from '@grevy/protocol';
import { cpuMsDuring } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { BenchPartition } from './bench-partition.mjs';
import {
  AWAITS_MESSAGE,
  AWAITS_SIGNAL,
  catching,
  chain,
  condition,
  extension,
  flow,
  forEachItem,
  loop,
  MESSAGE,
  modelOf,
  ONE_TASK,
  OUTPUT,
  task,
  times,
} from './dimension-models.mjs';

const SIZE = sizeOf('SIZE', 1_000);

const deploy = (partition, content) => partition.deploy('p.bpmn', modelOf(content));
const create = (partition, variables = {}) => partition.create('p', JSON.stringify(variables));
const withItems = (partition, count, others) => create(partition, { items: times(count, Number), ...others });
const publish = (partition, correlationKey, timeToLive = 0) =>
  partition.send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'm', correlationKey, timeToLive });

/** Activates and completes one job after the other, until there is none. */
function work(partition, variablesOf = (index) => ({ result: index + 1 })) {
  for (let index = 0; index < partition.jobs.length; index += 1) {
    const request = { type: 'work', worker: 'w', timeout: 60_000, maxJobsToActivate: 1, variables: ['item'] };
    partition.send('JOB_BATCH', 'ACTIVATE', NO_KEY, request);
    partition.send('JOB', 'COMPLETE', partition.jobs[index], {
      variables: JSON.stringify(variablesOf(index)),
    });
  }
}

/** Starts one instance over so many items, and works it off. */
const overItems = (content) => (partition, count) => {
  deploy(partition, content);
  withItems(partition, count);
  work(partition);
};

/** Collects the keys of the element instances with this id. */
function instancesOf(partition, elementId) {
  const keys = [];
  partition.onRecord = ({ intent, key, value }) => {
    if (intent === 'ELEMENT_ACTIVATED' && value.elementId === elementId) keys.push(key);
  };
  return keys;
}

/** Each brings every instance to its end. */
const CASES = {
  'items, parallel': overItems(task('work', loop(OUTPUT)) + flow('start', 'work')),
  'items, sequential': overItems(task('work', loop(OUTPUT, true)) + flow('start', 'work')),
  'items of an ad-hoc sub-process'(partition, count) {
    deploy(
      partition,
      `<adHocSubProcess id="agent">${extension(`<zeebe:adHoc activeElementsCollection="=[&quot;work&quot;]" ${OUTPUT} />`)}
      ${task('work')}</adHocSubProcess>${flow('start', 'agent')}`,
    );
    const keys = instancesOf(partition, 'agent');
    create(partition);
    for (let index = 1; index < count; index += 1) {
      partition.send('AD_HOC_SUB_PROCESS_INSTRUCTION', 'ACTIVATE', NO_KEY, {
        adHocSubProcessInstanceKey: keys[0],
        activateElements: [{ elementId: 'work' }],
      });
    }
    work(partition);
  },
  ...Object.fromEntries(
    ['parallel', 'inclusive'].map((kind) => [
      `tokens at ${kind} joins`,
      // Every round of the loop leaves one token at a task before the join, and one at the join.
      (partition, count) => {
        deploy(
          partition,
          `<exclusiveGateway id="again" /><parallelGateway id="fork" /><${kind}Gateway id="join" />${task('work')}
          <scriptTask id="count">${extension('<zeebe:script expression="=n - 1" resultVariable="n" />')}</scriptTask>
          <exclusiveGateway id="more" default="more_end" /><endEvent id="end" />
          <sequenceFlow id="back" sourceRef="more" targetRef="again"><conditionExpression>=n > 0</conditionExpression></sequenceFlow>
          ${chain('start', 'again', 'fork', 'count', 'more', 'end')}${chain('fork', 'work', 'join')}${flow('fork', 'join')}`,
        );
        create(partition, { n: count });
        work(partition);
      },
    ]),
  ),
  ...Object.fromEntries(
    ['parallel', 'inclusive'].map((kind) => [
      `branches of ${kind} joins`,
      (partition, count) => {
        const branches = times(count / 5, (index) => task(`t${index}`) + chain('fork', `t${index}`, 'join'));
        deploy(
          partition,
          `<parallelGateway id="fork" /><${kind}Gateway id="join" />${branches.join('')}${flow('start', 'fork')}`,
        );
        create(partition);
        work(partition);
      },
    ]),
  ),
  'variables in a scope'(partition, count) {
    deploy(partition, task('work', loop()) + flow('start', 'work'));
    withItems(partition, count);
    work(partition, (index) => ({ [`v${index}`]: index }));
  },
  'subscriptions with one key'(partition, count) {
    deploy(partition, AWAITS_MESSAGE);
    times(count, () => create(partition, { key: 'k' }));
    times(count, () => publish(partition, 'k'));
  },
  'subscriptions in one instance'(partition, count) {
    deploy(partition, forEachItem(catching('wait', MESSAGE) + flow('inner', 'wait')));
    withItems(partition, count, { key: 'k' });
    times(count, () => publish(partition, 'k'));
  },
  'buffered messages with one key'(partition, count) {
    deploy(partition, AWAITS_MESSAGE);
    times(count, () => publish(partition, 'k', 3_600_000));
    times(count, () => create(partition, { key: 'k' }));
  },
  'subscriptions of one signal'(partition, count) {
    deploy(partition, AWAITS_SIGNAL);
    times(count, () => create(partition));
    partition.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 's' });
  },
  'versions of a process'(partition, count) {
    times(count / 2, (index) => deploy(partition, `<task id="t${index}" />`));
    times(count / 2, (index) =>
      partition.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
        bpmnProcessId: 'p',
        version: index + 1,
      }),
    );
  },
  'jobs of a type'(partition, count) {
    deploy(partition, ONE_TASK);
    times(count, () => create(partition));
    work(partition);
  },
  'depth of calls'(partition, count) {
    const call = '<zeebe:calledElement processId="p" propagateAllChildVariables="false" />';
    const input = '<zeebe:ioMapping><zeebe:input source="=n - 1" target="n" /></zeebe:ioMapping>';
    deploy(
      partition,
      `<exclusiveGateway id="more" default="more_work" />${task('work')}<callActivity id="call">${extension(call + input)}</callActivity>
      <sequenceFlow id="down" sourceRef="more" targetRef="call"><conditionExpression>=n > 0</conditionExpression></sequenceFlow>
      ${task('first')}${chain('start', 'first', 'more', 'work')}`,
    );
    times(10, () => create(partition, { n: Math.min(count / 11, 999) | 0 }));
    work(partition);
  },
  'conditional events, each with its own variable'(partition, count) {
    deploy(partition, forEachItem(catching('wait', condition('item &lt; 0')) + flow('inner', 'wait')));
    const keys = instancesOf(partition, 'each');
    withItems(partition, count);
    for (const scopeKey of keys.slice(1)) {
      partition.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
        scopeKey,
        updateSemantics: 'LOCAL',
        variables: '{"item":-1}',
      });
    }
  },
  compensation: overItems(
    forEachItem(
      `${task('work')}<boundaryEvent id="undo" attachedToRef="work"><compensateEventDefinition /></boundaryEvent>
      <task id="handler" isForCompensation="true" />${flow('inner', 'work')}<association id="a" sourceRef="undo" targetRef="handler" />`,
    ) + `<endEvent id="throw"><compensateEventDefinition /></endEvent>${flow('each', 'throw')}`,
  ),
  'children that are terminated'(partition, count) {
    deploy(partition, forEachItem(task('work') + flow('inner', 'work')));
    const keys = instancesOf(partition, 'p');
    withItems(partition, count);
    partition.send('PROCESS_INSTANCE', 'CANCEL', keys[0], {});
  },
};

function measure(run, count) {
  const partition = new BenchPartition();
  const cpuMs = cpuMsDuring(() => run(partition, count));
  const isUnfinished = partition.state.elementInstances.size > 0 || partition.records < count;
  if (isUnfinished) throw new Error('Expected every instance to run to its end');
  return { cpuMs, logBytes: partition.logBytes };
}

const results = selected(Object.entries(CASES)).map(([name, run]) => {
  try {
    // The first run compiles the code.
    const [, small, large] = [SIZE, SIZE, SIZE * 10].map((count) => measure(run, count));
    const factor = (field) => round(large[field] / small[field], 1);
    return {
      name,
      cpuMs: Math.round(large.cpuMs),
      cpuFactor: factor('cpuMs'),
      logFactor: factor('logBytes'),
    };
  } catch (error) {
    process.exitCode = 1;
    return { name, error: error.message };
  }
});

print({ sizes: [SIZE, SIZE * 10], results });
