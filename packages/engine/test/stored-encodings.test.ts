// Releases up to 1.7 deployed models in UTF-16 without a byte order mark, which a deployment rejects today.
import { NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { exportedState, importState, sendImport } from '@grevy/test-support/engine/moved-state';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';

const DMN = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="graph" name="Graph" namespace="n">
  <decision id="one" name="One"><literalExpression id="l"><text>"ä"</text></literalExpression></decision>
</definitions>`;
const BPMN = modelToXml('process p\nstart: startEvent').replace(/^<\?xml[^>]*>/, '');

const FILES = Object.entries({ 'p.bpmn': BPMN, 'a.dmn': DMN }).map(([resourceName, xml]) => ({
  resourceName,
  resource: Buffer.from(`\ufeff<?xml version="1.0" encoding="UTF-16"?>${xml}`, 'utf16le'),
}));
const withoutMark = (file) => ({ ...file, resource: file.resource.subarray(2) });

/** Deploys the files with their marks, and then replays a log in which they have none. */
function clusterOfOlderRelease(): TestCluster {
  const cluster = new TestCluster(1);
  const driver = cluster.partition(1);
  driver.deploy(FILES);
  for (const [index, record] of driver.records.entries()) {
    if ('resource' in record.value) driver.records[index] = { ...record, value: withoutMark(record.value) };
  }
  driver.restart();
  return cluster;
}

function expectToRun(driver: EngineDriver): void {
  expect(driver.create('p')).toMatchObject({ record: { intent: 'CREATED' } });
  expect(driver.send('DECISION_EVALUATION', 'EVALUATE', NO_KEY, { decisionId: 'one' })).toMatchObject({
    record: { value: { decisionOutput: '"ä"' } },
  });
}

it.each(FILES)('rejects a new $resourceName without its mark', (file) => {
  expect(new EngineDriver().deploy([withoutMark(file)])).toMatchObject({ kind: 'rejected' });
});

it('runs the stored models after a replay', () => {
  expectToRun(clusterOfOlderRelease().partition(1));
});

it('imports the stored models', () => {
  const target = new TestCluster(1);
  const moved = exportedState(clusterOfOlderRelease());
  importState(target, moved);
  sendImport(target, 1, 'RELEASE');
  expectToRun(target.partition(1));
});
