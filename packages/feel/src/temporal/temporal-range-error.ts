/**
 * The error for a temporal result that is out of range, which fails the whole expression (spec 14 §10.6). The message names the
 * Java exception that Zeebe throws, because users read it in incidents.
 */
import { MAX_EPOCH_DAY, MIN_EPOCH_DAY } from './calendar.js';

export class TemporalRangeError extends Error {
  override readonly name = 'TemporalRangeError';

  /** Returns the error for a duration whose seconds or milliseconds do not fit in 64 bits. */
  static longOverflow(): TemporalRangeError {
    return new TemporalRangeError('java.lang.ArithmeticException: long overflow');
  }

  /** Returns the error for a years and months duration whose years do not fit in 32 bits. */
  static integerOverflow(): TemporalRangeError {
    return new TemporalRangeError('java.lang.ArithmeticException: integer overflow');
  }

  static divisionByZero(): TemporalRangeError {
    return new TemporalRangeError('java.lang.ArithmeticException: / by zero');
  }

  static epochDay(value: number | bigint): TemporalRangeError {
    return new TemporalRangeError(
      `java.time.DateTimeException: Invalid value for EpochDay (valid values ${String(MIN_EPOCH_DAY)} - ${String(MAX_EPOCH_DAY)}): ${String(value)}`,
    );
  }

  static year(value: number): TemporalRangeError {
    return new TemporalRangeError(
      `java.time.DateTimeException: Invalid value for Year (valid values -999999999 - 999999999): ${String(value)}`,
    );
  }

  static zone(detail: string): TemporalRangeError {
    return new TemporalRangeError(detail);
  }
}
