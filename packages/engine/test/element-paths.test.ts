// The paths that locate an element or an incident among scopes and called processes (spec 03 §13.1).
import { recordToJson } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { MAX_ELEMENT_PATH_LENGTH } from '../src/limits.js';
import { MigrationScene } from './support/migration-scene.js';

const caller = (firstId: string) => `process order
  start: startEvent
  box: subProcess {
    inner: startEvent
    ship: callActivity calls=shipping
    ${firstId}: callActivity calls=shipping
    f2: inner -> ship
    f3: ship -> ${firstId}
  }
  f1: start -> box`;
const SHIPPING =
  'process shipping\n  begin: startEvent\n  pack: serviceTask type="=missing"\n  f: begin -> pack';

const pathsOf = ({ value }) => [
  value.elementInstancePath,
  value.processDefinitionPath,
  value.callingElementPath,
];
const last = (records, intent: string, elementId: string) =>
  records.findLast((record) => record.intent === intent && record.value.elementId === elementId);

function started() {
  const scene = new MigrationScene();
  scene.deploy(SHIPPING, caller('bill'));
  const order = scene.create('order');
  const { records, state } = scene.cluster.partition(1);
  const keysOf = (...ids: string[]) => ids.flatMap((id) => scene.active(id));
  const definitionOf = (id: string) => state.latestProcess(id, '<default>').value.processDefinitionKey;
  const keys = [keysOf('order', 'box', 'ship'), keysOf('shipping', 'pack')];
  return { scene, order, records, state, keys, definitionOf };
}

it('locates an element and its incident in the scopes of all calling processes', () => {
  const { records, keys, definitionOf } = started();
  const paths = [keys, ['order', 'shipping'].map(definitionOf), [1]];

  expect(pathsOf(last(records, 'ELEMENT_ACTIVATING', 'pack'))).toEqual(paths);
  expect(pathsOf(last(records, 'CREATED', 'pack'))).toEqual(paths);
  expect(pathsOf(last(records, 'ELEMENT_ACTIVATED', 'ship'))).toEqual([[], [], []]);
});

it('follows a migration of the calling process', () => {
  const { scene, order, records, keys, definitionOf } = started();
  scene.deploy(caller('track'));
  expect(scene.migrate(order, 'order').reason).toBeUndefined();
  scene.cluster.partition(1).send('PROCESS_INSTANCE', 'CANCEL', order, {});

  expect(pathsOf(last(records, 'ELEMENT_MIGRATED', 'ship'))).toEqual([
    [keys[0]],
    [definitionOf('order')],
    [],
  ]);
  expect(pathsOf(last(records, 'RESOLVED', 'pack'))).toEqual([
    keys,
    ['order', 'shipping'].map(definitionOf),
    [0],
  ]);
});

it('keeps the paths out of the state and out of the format 8.3', () => {
  const { records, state } = started();
  const stored = [...state.elementInstances.entries(), ...state.incidents.entries()];

  expect(stored.flatMap(([, entry]) => pathsOf(entry).flat())).toEqual([]);
  expect(recordToJson(last(records, 'CREATED', 'pack'))).not.toContain('Path');
});

function run(driver: EngineDriver, model: string, processId: string) {
  driver.deploy([{ resourceName: 'p.bpmn', resource: Buffer.from(modelToXml(model)) }]);
  driver.create(processId, JSON.stringify({ name: processId }));
  return driver.records.filter(({ intent }) => intent === 'ELEMENT_ACTIVATING');
}

it('leaves the paths of a very deep element empty', () => {
  const driver = new EngineDriver({ limits: { maxCallDepth: MAX_ELEMENT_PATH_LENGTH / 2 + 2 } });
  const model = 'process p\n  s: startEvent\n  c: callActivity calls="=name"\n  f: s -> c';
  const lengths = run(driver, model, 'p').map(({ value }) => value.elementInstancePath.flat().length);

  expect(Math.max(...lengths)).toBe(MAX_ELEMENT_PATH_LENGTH);
  expect(lengths.at(-1)).toBe(0);
});
