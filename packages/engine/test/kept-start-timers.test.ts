// A new version of an unchanged file continues the start timers of its predecessor (spec 12 §12.11.2).
import { NO_KEY } from '@grevy/protocol';
import { replayedState } from '@grevy/test-support/engine/replay';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';

const DAY_MS = 86_400_000;
const PAST = 'timeDate=2020-01-01T00:00:00Z';
const BOUND =
  'process leave\n s: startEvent\n t: userTask native=true formId=f binding=deployment\n a: s -> t';

function sceneOf(timer: string) {
  const cluster = new TestCluster(3);
  const first = cluster.partition(1);
  const send = (valueType, intent, value) => {
    const { reason, record } = first.send(valueType, intent, NO_KEY, value);
    expect(reason).toBeUndefined();
    cluster.deliver();
    cluster.advance(0);
    for (const each of cluster.partitions)
      expect(replayedState(each).tables.dump()).toEqual(each.state.tables.dump());
    return record.value;
  };
  let edition = 0;
  const release = (more = '', tenantId = '<default>') => {
    const resources = Object.entries({
      'p.bpmn': modelToXml(`process p\n start: startEvent ${timer}${more}`),
      'leave.bpmn': modelToXml(BOUND),
      'f.form': JSON.stringify({ id: 'f', edition: edition++ }),
    }).map(([resourceName, text]) => ({ resourceName, resource: new TextEncoder().encode(text) }));
    return send('DEPLOYMENT', 'CREATE', { resources, tenantId }).processesMetadata[0].processDefinitionKey;
  };
  const runs = () =>
    cluster.partitions
      .flatMap(({ records }) => records)
      .filter(({ valueType, intent }) => valueType === 'TIMER' && intent === 'TRIGGERED').length;
  return { cluster, send, release, runs };
}

it.each([
  [PAST, 1],
  ['timeCycle=R/P7D', 1],
  ['timeCycle=R2/P1D', 2],
  [`timeDate='=now() + duration("P3D")'`, 1],
])('runs %s %i times in eight days of releases and deletions', (timer, expected) => {
  const { cluster, send, release, runs } = sceneOf(timer);
  release();
  for (let round = 0; round < 4; round += 1) {
    const resourceKey = release();
    cluster.advance(2 * DAY_MS);
    if (round % 2 === 0) send('RESOURCE_DELETION', 'DELETE', { resourceKey });
  }
  expect(runs()).toBe(expected);
});

it('starts again for another tenant, and for a changed file', () => {
  const { release, runs } = sceneOf(PAST);
  release();
  release('', 'north');
  release('', 'north');
  expect(runs()).toBe(2);
  release('\n other: startEvent');
  expect(runs()).toBe(3);
});

it('keeps a pause, and the rhythm behind it', () => {
  const { cluster, send, release, runs } = sceneOf('timeCycle=R/P7D');
  release();
  send('SCHEDULE', 'PAUSE', { bpmnProcessId: 'p' });
  cluster.advance(10 * DAY_MS);
  release();
  send('SCHEDULE', 'RESUME', { bpmnProcessId: 'p' });
  expect(runs()).toBe(0);
  cluster.advance(4 * DAY_MS);
  expect(runs()).toBe(1);
});

it('schedules a parked timer with its remaining repetitions', () => {
  const { cluster, send, release, runs } = sceneOf('timeCycle="=camunda.vars.env.CYCLE"');
  send('CLUSTER_VARIABLE', 'CREATE', { name: 'CYCLE', value: '"R2/P1D"' });
  release();
  send('CLUSTER_VARIABLE', 'UPDATE', { name: 'CYCLE', value: '"R/P"' });
  cluster.advance(DAY_MS);
  send('CLUSTER_VARIABLE', 'UPDATE', { name: 'CYCLE', value: '"R2/P1D"' });
  release();
  for (let day = 0; day < 3; day += 1) cluster.advance(DAY_MS);
  expect(runs()).toBe(2);
});
