import * as fc from 'fast-check';
import { expect } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { SlotArray } from '../../../src/state/table/slot-map.js';

const CAPACITY = 64;

propertyTest(
  'given any changes, then an array of slots holds what a map holds, in ascending order',
  { quick: 20, full: 200 },
  async (numRuns) => {
    const change = fc.record({ slot: fc.nat(CAPACITY - 1), isDeleted: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 300, size: 'max' }), (changes) => {
        const slots = new SlotArray<{ step: number }>(CAPACITY);
        const model = new Map<number, { step: number }>();

        changes.forEach(({ slot, isDeleted }, step) => {
          for (const each of [slots, model]) {
            if (isDeleted) each.delete(slot);
            else each.set(slot, { step });
          }
        });

        expect(slots.size).toBe(model.size);
        expect([...slots.keys()].map((slot) => [slot, slots.get(slot)])).toEqual(
          [...model].sort(([a], [b]) => a - b),
        );
      }),
      { seed: 1, numRuns },
    );
  },
);
