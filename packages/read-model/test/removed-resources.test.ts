// Deleted resources, and those of an aborted import, leave the searches.
import { NO_KEY } from '@grevy/protocol';
import { exportedState, importState, sendImport } from '@grevy/test-support/engine/moved-state';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { expect, test } from 'vitest';

const ORDER = modelToXml(
  'process order\n  start: startEvent\n  pay: serviceTask type=pay\n  f: start -> pay',
);
const RATE = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rates" name="Rates" namespace="n">
  <decision id="rate" name="Rate"><literalExpression><text>1</text></literalExpression></decision></definitions>`;
const file = (resourceName: string, text: string) => ({
  resourceName,
  resource: new TextEncoder().encode(text),
});

test('a deleted decision is no longer found', () => {
  const scenario = new Scenario();
  scenario.engine.deploy([file('rate.dmn', RATE)]);
  const { key } = scenario.engine.records.find(({ valueType }) => valueType === 'DECISION_REQUIREMENTS');
  expect(scenario.search('decision-definitions').items).toHaveLength(1);

  scenario.engine.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: key });

  expect(scenario.search('decision-definitions').items).toEqual([]);
});

test('an aborted import leaves no definition and no instance', () => {
  const [source, target] = [new TestCluster(1), new TestCluster(1)];
  source.partition(1).deploy([file('order.bpmn', ORDER)]);
  source.partition(1).create('order', '{"total":1}');
  const scenario = new Scenario();
  const counts = () => {
    scenario.catchUp(target.journal);
    return ['definitions', 'processInstances', 'jobs', 'variables'].map(
      (table) => scenario.database.prepare(`SELECT count(*) AS n FROM ${table}`).get().n,
    );
  };
  expect(importState(target, exportedState(source))).toEqual([]);
  expect(counts()).toEqual([1, 1, 1, 1]);

  sendImport(target, 1, 'ABORT');

  expect(counts()).toEqual([0, 0, 0, 0]);
});
