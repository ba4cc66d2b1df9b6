// A compiled path must be invisible: records and state are compared with those that the life cycle alone gives.
import { isDeepStrictEqual } from 'node:util';
import { NO_KEY } from '@grevy/protocol';
import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { EngineDriver } from './support/engine-driver.js';
import { modelToXml } from './support/model-language.js';
import { processArbitrary } from './support/random-block.js';
import { RandomClient } from './support/random-client.js';
import { TestCluster } from './support/test-cluster.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 20);

const MODEL = `
process p
  start: startEvent
  note: manualTask
  choice: exclusiveGateway
  milestone: intermediateThrowEvent
  done: endEvent
  fork: parallelGateway
  left: task
  right: task
  join: parallelGateway
  work: serviceTask type=work
  f0: start -> note
  f1: note -> choice
  f2: choice -> milestone if "=way = 1"
  f3: milestone -> done
  f4: choice -> fork if "=way = 2"
  f5: fork -> left
  f6: fork -> right
  f7: left -> join
  f8: right -> join
  f9: join -> work
`;

function deployed(limits = {}): EngineDriver {
  const driver = new EngineDriver();
  driver.deploy([{ resourceName: 'p.bpmn', resource: new TextEncoder().encode(modelToXml(MODEL)) }]);
  // The deployment itself would not fit the smallest batches.
  Object.assign(driver.engine.environment.limits, limits);
  return driver;
}

/** @param run calls `prepare` with its driver before it starts instances, and returns that driver */
function expectSameAsLifeCycle(run: (prepare: (driver: EngineDriver) => EngineDriver) => EngineDriver): void {
  const compiled = run((driver) => driver);
  const interpreted = run((driver) => {
    driver.state.processModels.pathsOf = () => new Map();
    return driver;
  });
  const different = interpreted.records.findIndex(
    (record, index) => !isDeepStrictEqual(record, compiled.records[index]),
  );
  expect(compiled.records[different]).toEqual(interpreted.records[different]);
  expect(compiled.records).toHaveLength(interpreted.records.length);
  const state = compiled.state.tables.dump();
  expect(isDeepStrictEqual(state, interpreted.state.tables.dump())).toBe(true);
  expect(isDeepStrictEqual(state, compiled.replayed().state.tables.dump())).toBe(true);
}

describe('a compiled path', () => {
  it.each([
    ['none of its elements', 1, ['p']],
    ['elements whose commands alternate with others, and those that wait', 2, ['p', 'left', 'right', 'work']],
    ['a gateway that has an incident', 3, ['p', 'choice']],
  ])('keeps state for %s', (_, way, elementIds) => {
    const driver = deployed();
    const insert = vi.spyOn(driver.state.elementInstances, 'insert');
    driver.create('p', `{"way":${way}}`);
    expect(insert.mock.calls.map(([, { value }]) => value.elementId).sort()).toEqual(elementIds.toSorted());
  });

  it.each([
    ...Array.from({ length: 13 }, (_, index) => ({ maxCommandsInBatch: index + 1 })),
    ...Array.from({ length: 13 }, (_, index) => ({ maxBatchBytes: 2_000 + 900 * index })),
  ])('ends its batches where the life cycle does, with %o', (limits) => {
    expectSameAsLifeCycle((prepare) => {
      const driver = prepare(deployed(limits));
      for (const way of [1, 2, 3]) driver.create('p', `{"way":${way}}`);
      return driver;
    });
  });

  it.each(['note', 'choice', 'milestone', 'join', 'done'])(
    'follows the instructions of clients for %s',
    (elementId) => {
      expectSameAsLifeCycle((prepare) => {
        const driver = prepare(deployed());
        const create = (instructions) =>
          driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
            bpmnProcessId: 'p',
            variables: '{"way":1}',
            ...instructions,
          });
        const { processInstanceKey } = create({ variables: '{"way":2}' }).record.value;
        const variableInstructions = [{ elementId, variables: '{"way":1}' }];
        const responses = [
          create({ startInstructions: [{ elementId }] }),
          create({
            runtimeInstructions: [{ type: 'TERMINATE_PROCESS_INSTANCE', afterElementId: elementId }],
          }),
          driver.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', processInstanceKey, {
            processInstanceKey,
            activateInstructions: [
              { elementId, ancestorScopeKey: NO_KEY, variableInstructions, ancestorScopeKeys: [] },
            ],
          }),
        ];
        expect(responses.map(({ kind }) => kind)).toEqual(['accepted', 'accepted', 'accepted']);
        return driver;
      });
    },
  );

  it('changes nothing in random processes', { timeout: 60_000 + RUNS * 1_000 }, () => {
    const dice = fc.array(fc.nat(999), { minLength: 199, maxLength: 199 });
    fc.assert(
      fc.property(
        processArbitrary,
        dice,
        fc.integer({ min: 1, max: 120 }),
        (process, rolls, maxCommandsInBatch) => {
          expectSameAsLifeCycle((prepare) => {
            let count = 0;
            const cluster = new TestCluster(1, { maxCommandsInBatch }, () => [0]);
            const driver = prepare(cluster.partitions[0]);
            const client = new RandomClient(
              cluster,
              process,
              (below) => rolls[count++ % rolls.length] % below,
            );
            expect(client.deploy()).toMatchObject({ kind: 'accepted' });
            for (let step = 0; step < 30; step += 1) {
              if (step % 10 === 0) client.create();
              client.step();
              cluster.passRound();
            }
            return driver;
          });
        },
      ),
      { numRuns: RUNS, endOnFailure: true },
    );
  });
});
