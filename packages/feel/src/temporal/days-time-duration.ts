/**
 * A duration in days and time: an exact count of nanoseconds (`java.time.Duration`).
 *
 * Invariant: the whole seconds fit a signed 64-bit integer; operations beyond that throw `TemporalRangeError`.
 */
import { powerOfTen } from '../numbers/decimal.js';
import { TemporalRangeError } from './temporal-range-error.js';

export const NANOS_PER_SECOND_EXACT = 1_000_000_000n;
const MAX_NANOS = 2n ** 63n * NANOS_PER_SECOND_EXACT - 1n;
const MIN_NANOS = -(2n ** 63n) * NANOS_PER_SECOND_EXACT;
const NANOS_PER_MILLI = 1_000_000n;

export class DaysTimeDuration {
  readonly kind = 'days and time duration';

  private constructor(readonly nanoseconds: bigint) {}

  /**
   * Creates a duration from nanoseconds.
   * @throws TemporalRangeError if its seconds do not fit in 64 bits
   */
  static ofNanoseconds(nanoseconds: bigint): DaysTimeDuration {
    if (nanoseconds > MAX_NANOS || nanoseconds < MIN_NANOS) throw TemporalRangeError.longOverflow();
    return new DaysTimeDuration(nanoseconds);
  }

  /** Creates a duration from a whole number of seconds. */
  static ofSeconds(seconds: number): DaysTimeDuration {
    return DaysTimeDuration.ofNanoseconds(BigInt(seconds) * NANOS_PER_SECOND_EXACT);
  }

  plus(other: DaysTimeDuration): DaysTimeDuration {
    return DaysTimeDuration.ofNanoseconds(this.nanoseconds + other.nanoseconds);
  }

  minus(other: DaysTimeDuration): DaysTimeDuration {
    return DaysTimeDuration.ofNanoseconds(this.nanoseconds - other.nanoseconds);
  }

  negated(): DaysTimeDuration {
    return DaysTimeDuration.ofNanoseconds(-this.nanoseconds);
  }

  abs(): DaysTimeDuration {
    return this.nanoseconds < 0n ? this.negated() : this;
  }

  isZero(): boolean {
    return this.nanoseconds === 0n;
  }

  times(factor: bigint): DaysTimeDuration {
    return DaysTimeDuration.ofNanoseconds(this.nanoseconds * factor);
  }

  /** Divides by the non-zero number `unscaled / 10^scale`, and truncates the result to milliseconds. */
  dividedByNumber(unscaled: bigint, scale: number): DaysTimeDuration {
    const millis = divideByDecimal(this.wholeMilliseconds(), unscaled, scale);
    return DaysTimeDuration.ofNanoseconds(millis * NANOS_PER_MILLI);
  }

  /** Divides by another duration, which must not be zero. Both are truncated to milliseconds, and the result to an integer. */
  dividedBy(other: DaysTimeDuration): bigint {
    const divisor = other.wholeMilliseconds();
    const dividend = this.wholeMilliseconds();
    if (divisor === 0n) throw TemporalRangeError.divisionByZero();
    return dividend / divisor;
  }

  compareTo(other: DaysTimeDuration): number {
    if (this.nanoseconds === other.nanoseconds) return 0;
    return this.nanoseconds < other.nanoseconds ? -1 : 1;
  }

  equals(other: DaysTimeDuration): boolean {
    return this.nanoseconds === other.nanoseconds;
  }

  /** Whole seconds, rounded down. */
  get wholeSeconds(): bigint {
    const truncated = this.nanoseconds / NANOS_PER_SECOND_EXACT;
    return this.nanoseconds < 0n && truncated * NANOS_PER_SECOND_EXACT !== this.nanoseconds
      ? truncated - 1n
      : truncated;
  }

  get days(): bigint {
    return this.wholeSeconds / 86_400n;
  }

  /** The hours that remain after whole days are removed. Like `minutes` and `seconds`, it has the duration's sign. */
  get hours(): bigint {
    return (this.wholeSeconds / 3600n) % 24n;
  }

  get minutes(): bigint {
    return (this.wholeSeconds / 60n) % 60n;
  }

  get seconds(): bigint {
    return this.wholeSeconds % 60n;
  }

  /** Returns the FEEL text, which shows days separately and rounds down to whole seconds (`P1DT12H`, `-PT1S`, `P0D`). */
  feelText(): string {
    const { wholeSeconds } = this;
    if (wholeSeconds === 0n) return 'P0D';
    const negative = wholeSeconds < 0n;
    const size = negative ? -wholeSeconds : wholeSeconds;
    const days = size / 86_400n;
    const time = clockParts((size / 3600n) % 24n, (size / 60n) % 60n, partText(size % 60n, 'S'));
    return `${negative ? '-' : ''}P${partText(days, 'D')}${time === '' ? '' : `T${time}`}`;
  }

  /** Returns the `java.time` text, in which hours, minutes and seconds each have a sign (`PT36H`, `PT-1H-30M`, `PT0S`). */
  isoText(): string {
    if (this.isZero()) return 'PT0S';
    const nanosPerMinute = 60n * NANOS_PER_SECOND_EXACT;
    const totalMinutes = this.nanoseconds / nanosPerMinute;
    const rest = this.nanoseconds % nanosPerMinute;
    return `PT${clockParts(totalMinutes / 60n, totalMinutes % 60n, secondsWithFraction(rest))}`;
  }

  /** Returns the duration truncated to whole milliseconds. */
  wholeMilliseconds(): bigint {
    const millis = this.nanoseconds / NANOS_PER_MILLI;
    if (millis !== BigInt.asIntN(64, millis)) throw TemporalRangeError.longOverflow();
    return millis;
  }
}

/** Returns `dividend / (unscaled / 10^scale)`, truncated to an integer. */
export function divideByDecimal(dividend: bigint, unscaled: bigint, scale: number): bigint {
  return scale >= 0 ? (dividend * powerOfTen(scale)) / unscaled : dividend / (unscaled * powerOfTen(-scale));
}

function partText(value: bigint, unit: string): string {
  return value === 0n ? '' : `${String(value)}${unit}`;
}

function clockParts(hours: bigint, minutes: bigint, secondsText: string): string {
  return partText(hours, 'H') + partText(minutes, 'M') + secondsText;
}

function secondsWithFraction(nanoseconds: bigint): string {
  if (nanoseconds === 0n) return '';
  const size = nanoseconds < 0n ? -nanoseconds : nanoseconds;
  const fraction = String(size % NANOS_PER_SECOND_EXACT)
    .padStart(9, '0')
    .replace(/0+$/, '');
  const whole = String(size / NANOS_PER_SECOND_EXACT);
  return `${nanoseconds < 0n ? '-' : ''}${whole}${fraction === '' ? '' : `.${fraction}`}S`;
}
