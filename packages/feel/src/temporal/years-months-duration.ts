/**
 * A duration in years and months: a count of months (`java.time.Period`, normalised).
 *
 * Invariant: the whole years fit a signed 32-bit integer; operations beyond that throw `TemporalRangeError`.
 */
import { divideByDecimal } from './days-time-duration.js';
import { TemporalRangeError } from './temporal-range-error.js';

export class YearsMonthsDuration {
  readonly kind = 'years and months duration';

  private constructor(
    readonly totalMonths: number,
    private readonly written?: { readonly years: number; readonly months: number },
  ) {}

  /**
   * Creates a duration that remembers its parts as written, such as 0 years and 14 months.
   * @throws TemporalRangeError if the number of years does not fit in 32 bits.
   */
  static ofParts(years: number, months: number): YearsMonthsDuration {
    const { totalMonths } = YearsMonthsDuration.ofMonths(years * 12 + months);
    return new YearsMonthsDuration(totalMonths, { years, months });
  }

  /**
   * Creates a duration from a number of months.
   * @throws TemporalRangeError if the number of years does not fit in 32 bits
   */
  static ofMonths(totalMonths: number): YearsMonthsDuration {
    toInt32Exactly(Math.trunc(totalMonths / 12));
    return new YearsMonthsDuration(totalMonths === 0 ? 0 : totalMonths);
  }

  get years(): number {
    return Math.trunc(this.totalMonths / 12) + 0;
  }

  /** The months that remain after whole years are removed, with the duration's sign. */
  get months(): number {
    return (this.totalMonths % 12) + 0;
  }

  plus(other: YearsMonthsDuration): YearsMonthsDuration {
    return YearsMonthsDuration.ofMonths(this.totalMonths + other.totalMonths);
  }

  minus(other: YearsMonthsDuration): YearsMonthsDuration {
    return YearsMonthsDuration.ofMonths(this.totalMonths - other.totalMonths);
  }

  negated(): YearsMonthsDuration {
    return YearsMonthsDuration.ofMonths(-this.totalMonths);
  }

  abs(): YearsMonthsDuration {
    return this.totalMonths < 0 ? this.negated() : this;
  }

  isZero(): boolean {
    return this.totalMonths === 0;
  }

  /** Multiplies by an integer. The years and the months are each checked for 32-bit overflow. */
  times(factor: bigint): YearsMonthsDuration {
    const times = Number(factor);
    return YearsMonthsDuration.ofMonths(
      toInt32Exactly(this.years * times) * 12 + toInt32Exactly(this.months * times),
    );
  }

  /** Divides by the non-zero number `unscaled / 10^scale`, and truncates the result to months. */
  dividedByNumber(unscaled: bigint, scale: number): YearsMonthsDuration {
    const months = divideByDecimal(BigInt(this.totalMonths), unscaled, scale);
    return YearsMonthsDuration.ofMonths(Number(months));
  }

  /** Divides by another duration, which must not be zero, and truncates the result to an integer. */
  dividedBy(other: YearsMonthsDuration): bigint {
    return BigInt(this.totalMonths) / BigInt(other.totalMonths);
  }

  compareTo(other: YearsMonthsDuration): number {
    return Math.sign(this.totalMonths - other.totalMonths);
  }

  equals(other: YearsMonthsDuration): boolean {
    return this.totalMonths === other.totalMonths;
  }

  /** Returns the FEEL text, which has one sign in front (`-P1Y2M`), and is `P0Y` for zero. */
  feelText(): string {
    if (this.isZero()) return 'P0Y';
    // As in Zeebe, the absolute value of the smallest 32-bit integer overflows to that same negative number.
    const years = Math.abs(this.years) | 0;
    return `${this.totalMonths < 0 ? '-' : ''}P${partText(years, 'Y')}${partText(Math.abs(this.months), 'M')}`;
  }

  /** Returns the `java.time` text, in which each part has its sign (`P-1Y-2M`), and which is `P0D` for zero. */
  isoText(): string {
    return isoTextOf(this.years, this.months);
  }

  /** Returns the `java.time` text with the years and months as they were written, without normalizing them. */
  writtenText(): string {
    const { years, months } = this.written ?? this;
    return isoTextOf(years, months);
  }
}

function isoTextOf(years: number, months: number): string {
  return years === 0 && months === 0 ? 'P0D' : `P${partText(years, 'Y')}${partText(months, 'M')}`;
}

function partText(value: number, unit: string): string {
  return value === 0 ? '' : `${String(value)}${unit}`;
}

function toInt32Exactly(value: number): number {
  if (value < -(2 ** 31) || value >= 2 ** 31) throw TemporalRangeError.integerOverflow();
  return value;
}
