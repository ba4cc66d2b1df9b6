import { expect, test } from 'vitest';
import { TupleChunks } from '../../../src/state/table/tuple-chunks.js';

test.each([true, false])(
  'a chunk leaves the memory only after its checkpoint has succeeded: %s',
  (hasSucceeded) => {
    const chunks = new TupleChunks(1, 4);
    const [first, last] = [chunks.create(), chunks.create()];
    expect(chunks.evict(first)).toBe(false);

    chunks.freeze([first, last], new Float64Array(2));
    expect(chunks.evict(first)).toBe(false);

    chunks.endCheckpoint(hasSucceeded);
    expect([chunks.evict(first), chunks.evict(last)]).toEqual([hasSucceeded, false]);
  },
);
