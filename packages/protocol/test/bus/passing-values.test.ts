/** Values by number, which leave nothing behind when they go. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PassingValues } from '../../src/index.js';

describe('values that come and go', () => {
  it('given any additions and removals, then it holds what a map would hold, in the same order', async () => {
    const steps = fc.array(fc.record({ adds: fc.boolean(), id: fc.integer({ min: 0, max: 20 }) }));
    await fc.assert(
      fc.property(steps, (all) => {
        const values = new PassingValues<string>();
        const expected = new Map<number, string>();
        all.forEach(({ adds, id }, step) => {
          if (adds && !expected.has(id)) {
            values.add(id, `value ${step}`);
            expected.set(id, `value ${step}`);
          } else {
            expect(values.take(id)).toBe(expected.get(id));
            expected.delete(id);
          }
        });
        expect(values.size).toBe(expected.size);
        expect(values.ids().map((id) => [id, values.get(id)])).toEqual([...expected]);
        expect([...Array(21).keys()].filter((id) => values.has(id))).toEqual(
          [...expected.keys()].sort((left, right) => left - right),
        );
      }),
    );
  });
});
