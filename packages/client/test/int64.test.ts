import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { int64Halves, int64Text } from '../src/int64.js';

const valueOf = ({ low, high }: { low: number; high: number }): bigint =>
  (BigInt(high) << 32n) | BigInt(low >>> 0);

describe('64-bit integers of requests', () => {
  it('keep every digit, as text and as bigint', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (integer) => {
        expect(valueOf(int64Halves(integer, 'key', false))).toBe(integer);
        expect(int64Halves(String(integer), 'key', false)).toEqual(int64Halves(integer, 'key', false));
      }),
    );
  });

  it.each([2 ** 53, 1.5, Number.NaN, '1e3', '', '0x10', ' 1', null, {}])('refuse %j', (value) => {
    expect(() => int64Halves(value, 'CancelProcessInstance.processInstanceKey', false)).toThrow(
      /^Expected CancelProcessInstance\.processInstanceKey to be an integer/,
    );
  });

  it('refuse what has more than 64 bits', () => {
    expect(() => int64Halves('9223372036854775808', 'key', false)).toThrow(
      'Expected key to be from -9223372036854775808 to 9223372036854775807, but was 9223372036854775808',
    );
    expect(() => int64Halves(-1, 'operationReference', true)).toThrow(RangeError);
  });
});

describe('64-bit integers of answers', () => {
  it('keep every digit, zeros in the middle too', async () => {
    const any = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });
    const exact = fc.bigInt({ min: 0n, max: 2n ** 53n });
    const edges = [10n ** 8n - 1n, 10n ** 8n, 10n ** 8n + 1n, 9n * 10n ** 15n - 1n, 2n ** 53n - 1n];
    await fc.assert(
      fc.property(fc.oneof(any, exact), (integer) => {
        expect(int64Text(int64Halves(integer, 'key', false), false)).toBe(String(integer));
      }),
      { seed: 1, numRuns: 1_000, examples: edges.map((edge): [bigint] => [edge]) },
    );
  });
});

it.each([
  [-(2n ** 63n), false],
  [2n ** 63n - 1n, false],
  [2n ** 64n - 1n, true],
  [0n, true],
  [-5, false],
])('%s stays exact (unsigned: %s)', (integer, unsigned) => {
  expect(int64Text(int64Halves(integer, 'key', unsigned), unsigned)).toBe(String(integer));
});
