// Followers have the leader's state at every position, and go on from there when the leader is lost: random processes, whose
// leaders are lost again and again, all end. GREVY_RANDOM_RUNS sets how many are tried.
// @module-tag long
import { DEFAULT_LIMITS } from '@grevy/engine';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { leftovers, messagesCorrelatedTwice, violationsOf } from '@grevy/test-support/engine/nothing-twice';
import { processArbitrary } from '@grevy/test-support/models/random-block';
import { RandomClient, type Roll } from '@grevy/test-support/engine/random-client';
import { ReplicatedCluster } from './replicated-cluster.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 20);
const STEPS = 25;

/** Every chain is large at once, and most follow-up commands wait on the log. */
const POSTPONING = { limits: { ...DEFAULT_LIMITS, maxCommandsInBatch: 2, largeChainSteps: 0 } };

it.each([
  ['in log order', {}],
  ['with postponed commands', POSTPONING],
])(
  'given leaders that are lost at any moment, then followers take over and every instance ends: %s',
  async (_name, settings) => {
    let failovers = 0;
    let notSent = 0;
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 2 }),
        processArbitrary,
        fc.iterator(fc.nat(999), { minLength: Infinity }),
        (size, process, dice) => {
          const roll: Roll = (below) => (dice.next().value ?? 0) % below;
          const cluster = new ReplicatedCluster(size, roll, undefined, undefined, settings);
          const client = new RandomClient(cluster, process, roll);
          client.deploy();
          for (let step = 0; step < STEPS; step += 1) {
            if (step % 8 === 0) client.create();
            if (step % 5 === 0) cluster.restart(roll(size) + 1);
            client.step();
          }
          client.finish();

          for (const partition of cluster.partitions) {
            expect(partition.differences).toEqual([]);
            expect(leftovers(partition.state.tables.dump())).toEqual([]);
            const { records } = partition;
            const commands = records.filter(
              ({ recordType, sourceRecordPosition, operationReference }) =>
                recordType === 'COMMAND' && sourceRecordPosition === -1 && operationReference !== undefined,
            );
            const processed = new Set(records.map(({ sourceRecordPosition }) => sourceRecordPosition));
            const references = commands.map(({ operationReference }) => operationReference);
            expect(references.toSorted()).toEqual(partition.sentReferences.toSorted());
            expect(commands.filter(({ position }) => !processed.has(position))).toEqual([]);
            failovers += partition.failovers;
            notSent += partition.notSent;
          }
          const journal = cluster.partitions.flatMap(({ records }) => records);
          expect([...violationsOf(journal), ...messagesCorrelatedTwice(journal)]).toEqual([]);
        },
      ),
      { numRuns: RUNS, endOnFailure: true },
    );
    expect(failovers).toBeGreaterThan(RUNS);
    expect(notSent).toBeGreaterThan(0);
  },
);
