/**
 * FEEL numbers: a JavaScript number where that is exact, else a Decimal.
 *
 * Invariant: a JavaScript number is a whole number of at most 2^53 - 1 in size, with scale 0,
 * calculated with 34 digits, and never -0.
 * Everything else is a Decimal; `normalize` restores this after every calculation.
 */
import { STEPS } from '../costs.js';
import { UnexpectedFailure } from '../failures.js';
import { DECIMAL_PRECISION, MAX_LITERAL_DIGITS } from '../limits.js';
import { spend } from '../meter.js';
import { Decimal, parseDecimal } from './decimal.js';
import { power as doublePower } from './elementary-functions.js';
import type { RoundingMode } from './rounding.js';

export type FeelNumber = number | Decimal;

const LARGEST = BigInt(Number.MAX_SAFE_INTEGER);

/** The canonical form of a decimal. */
export function normalize(value: Decimal): FeelNumber {
  if (value.scale !== 0 || value.workingPrecision > DECIMAL_PRECISION) return value;
  if (value.unscaled > LARGEST || value.unscaled < -LARGEST) return value;
  return Number(value.unscaled);
}

/**
 * Parses Java's BigDecimal notation. Returns undefined for any other text.
 * @throws LimitExceeded for more digits than a literal may have
 */
export function parseNumber(text: string): FeelNumber | undefined {
  const value = parseDecimal(text);
  return value && normalize(value);
}

export function toDecimal(value: FeelNumber): Decimal {
  return typeof value === 'number' ? Decimal.of(BigInt(value), 0) : value;
}

export function fromBigInt(value: bigint): FeelNumber {
  return value > LARGEST || value < -LARGEST ? Decimal.of(value, 0) : Number(value);
}

export function toDouble(value: FeelNumber): number {
  return typeof value === 'number' ? value : value.toDouble();
}

export function add(left: FeelNumber, right: FeelNumber): FeelNumber {
  if (typeof left === 'number' && typeof right === 'number') {
    const sum = left + right;
    if (Number.isSafeInteger(sum)) return sum;
  }
  return normalize(toDecimal(left).add(toDecimal(right)));
}

export function subtract(left: FeelNumber, right: FeelNumber): FeelNumber {
  if (typeof left === 'number' && typeof right === 'number') {
    const difference = left - right;
    if (Number.isSafeInteger(difference)) return difference;
  }
  return normalize(toDecimal(left).subtract(toDecimal(right)));
}

export function multiply(left: FeelNumber, right: FeelNumber): FeelNumber {
  if (typeof left === 'number' && typeof right === 'number') {
    const product = left * right;
    if (Number.isSafeInteger(product)) return product === 0 ? 0 : product;
  }
  return normalize(toDecimal(left).multiply(toDecimal(right)));
}

/** Divides two numbers. The divisor must not be zero. */
export function divide(left: FeelNumber, right: FeelNumber): FeelNumber {
  if (typeof left === 'number' && typeof right === 'number' && left % right === 0) {
    return left === 0 ? 0 : left / right;
  }
  return normalize(toDecimal(left).divide(toDecimal(right)));
}

/**
 * Returns the remainder, with the sign of the dividend. The divisor must not be zero.
 * @throws UnexpectedFailure if the integer quotient has more digits than the dividend's working precision
 */
export function remainder(dividend: FeelNumber, divisor: FeelNumber): FeelNumber {
  if (typeof dividend === 'number' && typeof divisor === 'number') return (dividend % divisor) + 0;
  return normalize(toDecimal(dividend).remainder(toDecimal(divisor)));
}

/**
 * Raises `left` to the power `right`. An integer exponent is exact to 34 digits; any other exponent is calculated with doubles.
 */
export function power(left: FeelNumber, right: FeelNumber): FeelNumber {
  if (isWhole(right)) return normalize(toDecimal(left).power(toPosition(right)));
  return fromDouble(doublePower(toDouble(left), toDouble(right)));
}

export function negate(value: FeelNumber): FeelNumber {
  if (typeof value === 'number') return value === 0 ? 0 : -value;
  return normalize(value.negate());
}

export function compareNumbers(left: FeelNumber, right: FeelNumber): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  // If the doubles differ, they decide the order, which avoids converting an integer to a Decimal.
  const difference = toDouble(left) - toDouble(right);
  if (difference < 0 || difference > 0) return Math.sign(difference);
  return toDecimal(left).compare(toDecimal(right));
}

/** A text that is the same for equal numbers, whatever their scale. */
export function numberKey(value: FeelNumber): string {
  return typeof value === 'number' ? String(value) : value.keyText();
}

export function isZero(value: FeelNumber): boolean {
  return typeof value === 'number' ? value === 0 : value.unscaled === 0n;
}

export function isNegative(value: FeelNumber): boolean {
  return typeof value === 'number' ? value < 0 : value.unscaled < 0n;
}

/** Whether the value has no fraction, whatever its scale. */
export function isWhole(value: FeelNumber): boolean {
  if (typeof value === 'number' || value.scale <= 0 || value.unscaled === 0n) return true;
  return value.scale < value.precision && value.withScale(0, 'DOWN').compare(value) === 0;
}

export function withScale(value: FeelNumber, scale: number, mode: RoundingMode): FeelNumber {
  if (typeof value === 'number' && scale === 0) return value;
  return normalize(toDecimal(value).withScale(scale, mode));
}

/** Returns all digits of the integer part, or undefined if there are more than a variable may have. */
export function integerText(value: FeelNumber): string | undefined {
  if (typeof value === 'number') return String(value);
  const length = value.precision - value.scale + Number(value.sign < 0);
  return value.sign !== 0 && length > MAX_LITERAL_DIGITS
    ? undefined
    : String(value.withScale(0, 'DOWN').unscaled);
}

/** The magnitude at which `wholePart` saturates. It is beyond the range of every position, date and duration. */
const SATURATION = 1e30;

/** Returns the integer part. It saturates, so a number that is too large never becomes a valid small one. */
export function wholePart(value: FeelNumber): bigint {
  if (typeof value === 'number') return BigInt(value);
  if (Math.abs(value.toDouble()) > SATURATION) return BigInt(value.sign * SATURATION);
  return value.withScale(0, 'DOWN').unscaled;
}

/** Works like `wholePart`, but returns a JavaScript number for use as a position, length, scale or exponent. */
export function toPosition(value: FeelNumber): number {
  return typeof value === 'number' ? value : Number(wholePart(value));
}

/**
 * Converts a double to a decimal by its shortest text. The result has the scale of Java's text for that double, such as `2.0`.
 */
export function fromDouble(value: number): FeelNumber {
  if (!Number.isFinite(value))
    throw new UnexpectedFailure('java.lang.NumberFormatException', 'Infinite or NaN');
  spend(STEPS.double);
  const [digits, exponentText] = shortestDigits(value);
  const [whole = '0', fraction = ''] = digits.split('.');
  const exponent = Number(exponentText);
  const unscaled = BigInt(whole + fraction);
  const scale = fraction.length - exponent;
  // Java writes at least one digit after the point, and uses an exponent from 10^7 on.
  const size = Math.abs(value);
  const plain = size === 0 || (size >= 1e-3 && size < 1e7);
  const wantedScale = plain ? Math.max(scale, 1) : fraction === '' ? scale + 1 : scale;
  return Decimal.of(unscaled * 10n ** BigInt(wantedScale - scale), wantedScale);
}

/** Java's text of a double: at least one digit after the point, `E` notation outside 10^-3 … 10^7. */
export function doubleText(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  if (value === 0) return Object.is(value, -0) ? '-0.0' : '0.0';
  const size = Math.abs(value);
  if (size >= 1e-3 && size < 1e7) {
    const text = String(value);
    return text.includes('.') ? text : `${text}.0`;
  }
  const [digits, exponent] = shortestDigits(value);
  return `${digits.includes('.') ? digits : `${digits}.0`}E${exponent.replace('+', '')}`;
}

/** Returns the mantissa and the exponent of a double, with the same digits as Java prints. */
function shortestDigits(value: number): readonly [string, string] {
  // Java prints the smallest double with two digits (4.9E-324), whereas JavaScript prints one (5e-324).
  const isSmallest = Math.abs(value) === Number.MIN_VALUE;
  const [digits = '0', exponent = '0'] = value.toExponential(isSmallest ? 1 : undefined).split('e');
  return [digits, exponent];
}
