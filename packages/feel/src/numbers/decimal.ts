/**
 * Decimal numbers with a scale, in the arithmetic of IEEE 754-2008 as `java.math.BigDecimal` implements it.
 *
 * Invariant: value = unscaled × 10^-scale. The scale is part of the value's text (`1.50`), not of its size.
 * Values are immutable. Calculations that may become long are bounded by MAX_NUMBER_DIGITS.
 */
import { BYTES, STEPS } from '../costs.js';
import { LimitExceeded, UnexpectedFailure } from '../failures.js';
import { DECIMAL_PRECISION, MAX_LITERAL_DIGITS, MAX_NUMBER_DIGITS } from '../limits.js';
import { chargeString, spend } from '../meter.js';
import { roundQuotient, type RoundingMode } from './rounding.js';

const MAX_SCALE = 2_147_483_647;
const POWERS_OF_TEN: bigint[] = [1n];
const CACHED_POWERS = 128;
for (let index = 1; index <= CACHED_POWERS; index++) {
  POWERS_OF_TEN.push((POWERS_OF_TEN[index - 1] ?? 1n) * 10n);
}

/** Returns 10^exponent. Throws LimitExceeded if the result would exceed MAX_NUMBER_DIGITS. */
export function powerOfTen(exponent: number): bigint {
  const cached = POWERS_OF_TEN[exponent];
  if (cached !== undefined) return cached;
  if (exponent > MAX_NUMBER_DIGITS) {
    throw new LimitExceeded(`A number would need more than ${MAX_NUMBER_DIGITS} digits`);
  }
  spend(stepsOfDigits(exponent));
  return 10n ** BigInt(exponent);
}

const PRECISION_BOUND = powerOfTen(DECIMAL_PRECISION);

function magnitude(value: bigint): bigint {
  return value < 0n ? -value : value;
}

/** Number of decimal digits of an integer; 1 for zero. */
export function digitCount(value: bigint): number {
  const { length } = magnitude(value).toString();
  spend(stepsOfDigits(length));
  return length;
}

/** Returns the cost of an operation on a number with this many digits. Multiplying, dividing and printing take quadratic time. */
function stepsOfDigits(digits: number): number {
  return STEPS.decimal + digits / 16 + digits ** 2 / 4096;
}

const ORDINARY_BOUND = powerOfTen(2 * DECIMAL_PRECISION);

export class Decimal {
  #cachedDouble: number | undefined;
  /**
   * The number of digits for which operations on this number are charged to the evaluation budget. It is zero unless the number
   * is unusually long.
   */
  readonly #chargedDigits: number;

  private constructor(
    readonly unscaled: bigint,
    readonly scale: number,
    /**
     * The significant digits to which a calculation is rounded if this number is its left operand. The result inherits this
     * precision.
     */
    readonly workingPrecision: number,
    /**
     * Whether the number was parsed from text, rather than calculated. Such a number keeps all its digits when it is stored in a
     * variable.
     */
    readonly isVerbatim = false,
  ) {
    this.#chargedDigits = magnitude(unscaled) < ORDINARY_BOUND ? 0 : digitCount(unscaled);
    spend(1);
  }

  /** The estimated memory of this number. */
  get bytes(): number {
    return BYTES.decimal + this.#chargedDigits / 2;
  }

  /** The number unscaled × 10^-scale. Throws when the scale leaves the 32-bit range. */
  static of(unscaled: bigint, scale: number, workingPrecision = DECIMAL_PRECISION): Decimal {
    if (scale > MAX_SCALE) throw new UnexpectedFailure('java.lang.ArithmeticException', 'Underflow');
    if (scale < -MAX_SCALE) throw new UnexpectedFailure('java.lang.ArithmeticException', 'Overflow');
    return new Decimal(unscaled, scale, workingPrecision);
  }

  /** Creates the number of a literal. If it has more digits than the default precision, calculations keep all of them. */
  static exact(unscaled: bigint, scale: number): Decimal {
    const size = magnitude(unscaled);
    return new Decimal(unscaled, scale, size < PRECISION_BOUND ? DECIMAL_PRECISION : digitCount(size), true);
  }

  /** Significant digits of the unscaled value. */
  get precision(): number {
    return digitCount(this.unscaled);
  }

  get sign(): -1 | 0 | 1 {
    return this.unscaled === 0n ? 0 : this.unscaled < 0n ? -1 : 1;
  }

  /**
   * Returns the nearest double. The conversion is monotonic, so two decimals with different doubles are ordered like those
   * doubles.
   */
  toDouble(): number {
    // Charge only a small cost to the evaluation budget. The double is nearly always cached, or the calculation that produced
    // this number has already paid for the conversion.
    spend(STEPS.comparison);
    return (this.#cachedDouble ??= Number(`${this.unscaled}e${-this.scale}`));
  }

  /** Rounds half-even to at most `digits` significant digits. */
  #round(digits: number): Decimal {
    let { unscaled, scale } = this;
    if (magnitude(unscaled) < powerOfTen(digits)) return this;
    for (;;) {
      const excess = digitCount(unscaled) - digits;
      if (excess <= 0) return this.#with(unscaled, scale);
      unscaled = roundQuotient(unscaled, powerOfTen(excess), 'HALF_EVEN');
      scale -= excess;
    }
  }

  /** Creates a calculation's result, which inherits this number's working precision. */
  #with(unscaled: bigint, scale: number): Decimal {
    return Decimal.of(unscaled, scale, this.workingPrecision);
  }

  withScale(scale: number, mode: RoundingMode): Decimal {
    const shift = scale - this.scale;
    if (shift === 0) return this;
    if (this.unscaled === 0n) return this.#with(0n, scale);
    if (shift > 0) return this.#with(this.unscaled * powerOfTen(shift), scale);
    // If the number is much smaller than the last decimal place that is kept, only its sign affects the rounding. That avoids
    // computing a huge power of ten.
    if (-shift > this.precision + 1) return this.#with(roundQuotient(BigInt(this.sign), 100n, mode), scale);
    return this.#with(roundQuotient(this.unscaled, powerOfTen(-shift), mode), scale);
  }

  /** Removes zeros at the end as long as the scale stays above `preferredScale`. */
  #stripZeros(preferredScale: number): Decimal {
    let { unscaled, scale } = this;
    while (scale > preferredScale && unscaled % 10n === 0n && (unscaled >= 10n || unscaled <= -10n)) {
      spend(STEPS.decimal + this.#chargedDigits / 32);
      unscaled /= 10n;
      scale--;
    }
    return this.#with(unscaled, scale);
  }

  get #opposite(): Decimal {
    return new Decimal(-this.unscaled, this.scale, this.workingPrecision, this.isVerbatim);
  }

  get #size(): Decimal {
    return this.sign < 0 ? this.#opposite : this;
  }

  /** Negates the number, and rounds the result like that of any other calculation. */
  negate(): Decimal {
    return this.#opposite.#round(this.workingPrecision);
  }

  add(other: Decimal): Decimal {
    const precision = this.workingPrecision;
    if (this.unscaled === 0n || other.unscaled === 0n) return this.#addWithZero(other, precision);
    const [left, right] = align(this, other, precision);
    const scale = Math.max(left.scale, right.scale);
    const sum =
      left.unscaled * powerOfTen(scale - left.scale) + right.unscaled * powerOfTen(scale - right.scale);
    return this.#with(sum, scale).#round(precision);
  }

  #addWithZero(other: Decimal, precision: number): Decimal {
    const preferredScale = Math.max(this.scale, other.scale);
    const term = this.unscaled === 0n ? other : this;
    if (term.unscaled === 0n) return this.#with(0n, preferredScale);
    const rounded = this.#with(term.unscaled, term.scale).#round(precision);
    if (rounded.scale > preferredScale) return rounded.#stripZeros(preferredScale);
    const spareDigits = precision - rounded.precision;
    return rounded.withScale(Math.min(preferredScale, rounded.scale + spareDigits), 'UNNECESSARY');
  }

  subtract(other: Decimal): Decimal {
    return this.add(other.#opposite);
  }

  multiply(other: Decimal): Decimal {
    return this.#multiplyTo(other, this.workingPrecision);
  }

  #multiplyTo(other: Decimal, precision: number): Decimal {
    return this.#with(this.unscaled * other.unscaled, this.scale + other.scale).#round(precision);
  }

  /** Divides this number at its working precision. The divisor must not be zero. */
  divide(divisor: Decimal): Decimal {
    return this.#divideTo(divisor, this.workingPrecision);
  }

  #divideTo(divisor: Decimal, precision: number): Decimal {
    const preferredScale = this.scale - divisor.scale;
    if (this.unscaled === 0n)
      return this.#with(0n, Math.max(-MAX_SCALE, Math.min(MAX_SCALE, preferredScale)));
    // Raise the dividend so that the integer quotient has at least `precision` digits.
    const raise = precision + divisor.precision - this.precision + 1;
    const dividend = raise > 0 ? this.unscaled * powerOfTen(raise) : this.unscaled;
    const divisorUnscaled = raise < 0 ? divisor.unscaled * powerOfTen(-raise) : divisor.unscaled;
    const quotient = dividend / divisorUnscaled;
    const scale = preferredScale + raise;
    if (quotient * divisorUnscaled === dividend) {
      const exact = this.#with(quotient, scale);
      const rounded = exact.#round(precision);
      return rounded.compare(exact) === 0 ? rounded.#stripZeros(preferredScale) : rounded;
    }
    // The quotient is truncated, so a final digit 1 is appended to stand for the remainder. Otherwise a value just above a tie
    // would be rounded as if it were exactly a tie.
    const sticky = dividend < 0n === divisorUnscaled < 0n ? 1n : -1n;
    return this.#with(quotient * 10n + sticky, scale + 1).#round(precision);
  }

  /**
   * Returns the remainder of an integer division. The divisor must not be zero.
   * @throws UnexpectedFailure if the quotient has more digits than this number's working precision
   */
  remainder(divisor: Decimal): Decimal {
    if (this.#size.compare(divisor.#size) < 0) return this;
    const scale = Math.max(this.scale, divisor.scale);
    spend(stepsOfDigits(this.#chargedDigits));
    const dividendUnscaled = this.unscaled * powerOfTen(scale - this.scale);
    const divisorUnscaled = divisor.unscaled * powerOfTen(scale - divisor.scale);
    const preferredScale = Math.min(this.scale - divisor.scale, 0);
    const wholeQuotient = Decimal.of(dividendUnscaled / divisorUnscaled, 0);
    if (wholeQuotient.#round(this.workingPrecision).compare(wholeQuotient) !== 0) {
      throw new UnexpectedFailure('java.lang.ArithmeticException', 'Division impossible');
    }
    const quotient = wholeQuotient.#stripZeros(preferredScale);
    const rest = dividendUnscaled % divisorUnscaled;
    const restScale = Math.max(this.scale, quotient.scale + divisor.scale);
    return this.#with(rest, scale).withScale(restScale, 'UNNECESSARY');
  }

  /** Raises the number to an integer power with the algorithm of ANSI X3.274-1996, at this number's working precision. */
  power(exponent: number): Decimal {
    const one = this.#with(1n, 0);
    if (Math.abs(exponent) > 999_999_999) {
      throw new UnexpectedFailure('java.lang.ArithmeticException', 'Invalid operation');
    }
    if (exponent === 0) return one;
    const precision = this.workingPrecision;
    const size = Math.abs(exponent);
    const working = precision + String(size).length + 1;
    let result = one;
    for (const bit of size.toString(2)) {
      result = result.#multiplyTo(result, working);
      if (bit === '1') result = result.#multiplyTo(this, working);
    }
    if (exponent < 0) {
      if (result.unscaled === 0n)
        throw new UnexpectedFailure('java.lang.ArithmeticException', 'Division by zero');
      result = one.#divideTo(result, working);
    }
    return result.#round(precision);
  }

  compare(other: Decimal): number {
    const left = this.toDouble();
    const right = other.toDouble();
    if (left < right) return -1;
    if (left > right) return 1;
    if (this.sign !== other.sign || this.unscaled === 0n) return this.sign - other.sign;
    // The doubles are equal, but the numbers may still differ hugely, if both overflow to infinity or underflow to zero. So
    // compare their exponents first, because bringing such numbers to the same scale would be expensive.
    const byExponent = this.precision - this.scale - (other.precision - other.scale);
    if (byExponent !== 0) return byExponent > 0 === this.sign > 0 ? 1 : -1;
    const scale = Math.max(this.scale, other.scale);
    const difference =
      this.unscaled * powerOfTen(scale - this.scale) - other.unscaled * powerOfTen(scale - other.scale);
    return difference === 0n ? 0 : difference < 0n ? -1 : 1;
  }

  /**
   * Returns a key that is the same for equal numbers. An integer is written plainly unless it ends in more than 34 zeros. Other
   * numbers are written with an exponent, and without trailing zeros.
   */
  keyText(): string {
    const { unscaled, scale } = this.#stripZeros(-MAX_SCALE);
    if (unscaled === 0n) return '0';
    chargeString(this.#chargedDigits);
    const isShort = scale <= 0 && scale >= -DECIMAL_PRECISION;
    return isShort ? String(unscaled * powerOfTen(-scale)) : `${unscaled}e${-scale}`;
  }

  /**
   * Formats the number as Java does: plainly for a scale ≥ 0 and an exponent ≥ -6, and otherwise in scientific notation (`1E-7`,
   * `1.5E+3`).
   */
  toString(): string {
    const digits = magnitude(this.unscaled).toString();
    spend(stepsOfDigits(digits.length));
    const sign = this.unscaled < 0n ? '-' : '';
    const { scale } = this;
    if (scale === 0) return sign + digits;
    const exponent = digits.length - 1 - scale;
    if (scale > 0 && exponent >= -6) {
      const padded = digits.padStart(scale + 1, '0');
      return `${sign}${padded.slice(0, -scale)}.${padded.slice(-scale)}`;
    }
    const fraction = digits.length > 1 ? `.${digits.slice(1)}` : '';
    const mantissa = `${sign}${digits.charAt(0)}${fraction}`;
    return exponent === 0 ? mantissa : `${mantissa}E${exponent > 0 ? '+' : ''}${exponent}`;
  }
}

/**
 * Prepares two terms for addition. A term so small that it affects only the rounding is replaced by a one-digit number, so that
 * aligning the scales stays cheap.
 */
function align(left: Decimal, right: Decimal, precision: number): [Decimal, Decimal] {
  const [big, small] = left.scale < right.scale ? [left, right] : [right, left];
  const resultScale = big.scale + precision - big.precision;
  const smallHighDigit = small.scale - small.precision + 1;
  if (smallHighDigit <= big.scale + 2 || smallHighDigit <= resultScale + 2) return [left, right];
  const stand = Decimal.of(BigInt(small.sign), Math.max(big.scale, resultScale) + 3);
  return big === left ? [big, stand] : [stand, big];
}

const NUMBER_TEXT = /^([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;

/** Parses Java's BigDecimal notation, with an optional sign and exponent but no blanks. Returns undefined for any other text. */
export function parseDecimal(text: string): Decimal | undefined {
  const match = NUMBER_TEXT.exec(text);
  if (match === null) return undefined;
  const [, sign = '', whole = '', fraction = '', exponentText = '0'] = match;
  if (whole === '' && fraction === '') return undefined;
  if (whole.length + fraction.length > MAX_LITERAL_DIGITS) {
    throw new LimitExceeded(`A number has more than ${MAX_LITERAL_DIGITS} digits`);
  }
  if (exponentText.replace(/^[+-]?0*/, '').length > 10) return undefined;
  const scale = fraction.length - Number(exponentText);
  if (Math.abs(scale) > MAX_SCALE) return undefined;
  spend(STEPS.double);
  const unscaled = BigInt(whole + fraction);
  return Decimal.exact(sign === '-' ? -unscaled : unscaled, scale);
}
