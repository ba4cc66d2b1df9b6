/**
 * 64-bit integers such as keys and durations. JavaScript numbers lose digits beyond 2^53, so responses use decimal strings, and
 * requests accept a string, a bigint or a safe integer.
 */
import { formatValue } from './format-value.js';

/** A 64-bit integer as two 32-bit halves, which is the form that the protobuf library encodes. */
export interface Int64Halves {
  readonly low: number;
  readonly high: number;
  readonly unsigned: boolean;
}

const DIGITS = /^\d+$/;
/** The divisor that splits off the lower eight digits of a number. */
const LOWER_DIGITS = 1e8;
const MIN_INT64 = -(2n ** 63n);
const MAX_INT64 = 2n ** 63n - 1n;
const MAX_UINT64 = 2n ** 64n - 1n;

/**
 * Validates a 64-bit integer and splits it into halves. `name` is the field's name, for error messages.
 * @throws TypeError if the value is not an integer, or is a number that may have lost digits
 * @throws RangeError for an integer that has more than 64 bits
 */
export function int64Halves(value: unknown, name: string, unsigned: boolean): Int64Halves {
  // Fast path: most values are keys of the first partitions, which fit into a safe integer.
  const number = typeof value === 'string' && DIGITS.test(value) ? Number(value) : value;
  if (typeof number === 'number' && number >= 0 && Number.isSafeInteger(number)) {
    return { low: number | 0, high: Math.floor(number / 2 ** 32), unsigned };
  }
  const integer = integerOf(value, name);
  const [least, most] = unsigned ? [0n, MAX_UINT64] : [MIN_INT64, MAX_INT64];
  if (integer < least || integer > most) {
    throw new RangeError(`Expected ${name} to be from ${least} to ${most}, but was ${integer}`);
  }
  return {
    low: Number(BigInt.asIntN(32, integer)),
    high: Number(BigInt.asIntN(32, integer >> 32n)),
    unsigned,
  };
}

function integerOf(value: unknown, name: string): bigint {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'string' && /^[+-]?\d+$/.test(value)) return BigInt(value.replace(/^\+/, ''));
  if (typeof value === 'number' && Number.isSafeInteger(value)) return BigInt(value);
  throw new TypeError(
    `Expected ${name} to be an integer (string, bigint, or number up to 2^53), but was ${formatValue(value)}`,
  );
}

/** Returns the decimal text of a 64-bit integer from the protobuf library or from an in-process gateway. */
export function int64Text(value: unknown, unsigned: boolean): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const { low, high } = value as Pick<Int64Halves, 'low' | 'high'>;
  const number = (unsigned ? high >>> 0 : high) * 2 ** 32 + (low >>> 0);
  if (Number.isSafeInteger(number)) return number < LOWER_DIGITS ? String(number) : longText(number);
  const integer = (BigInt(high) << 32n) | BigInt(low >>> 0);
  return (unsigned ? BigInt.asUintN(64, integer) : integer).toString();
}

/** Formats a large integer in two halves. `String` would treat it as a floating-point number, which is several times slower. */
function longText(number: number): string {
  const upper = Math.floor(number / LOWER_DIGITS);
  const lower = number - upper * LOWER_DIGITS;
  return String(upper | 0) + String((LOWER_DIGITS + lower) | 0).slice(1);
}
