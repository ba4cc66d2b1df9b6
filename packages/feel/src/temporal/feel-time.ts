/** A time of day with an offset from UTC and perhaps the zone it came from. */
import { feelClockText, hourOf, isoClockText, minuteOf, NANOS_PER_SECOND, secondOf } from './clock.js';
import { DaysTimeDuration } from './days-time-duration.js';
import { FeelLocalTime, wrapToDay } from './feel-local-time.js';
import { offsetText } from './zone-offset.js';
import type { Zone, ZoneOrOffset } from './zone.js';

export class FeelTime {
  readonly kind = 'time';

  private constructor(
    readonly nanoOfDay: number,
    readonly offsetSeconds: number,
    readonly zone: Zone | undefined,
  ) {}

  static of(local: FeelLocalTime, offsetSeconds: number, zone?: Zone): FeelTime {
    return new FeelTime(local.nanoOfDay, offsetSeconds, zone);
  }

  /** Attaches a zone to a local time. Since there is no date, the zone's standard offset is used. */
  static inZone(local: FeelLocalTime, zone: ZoneOrOffset): FeelTime {
    if (typeof zone === 'number') return FeelTime.of(local, zone);
    return FeelTime.of(local, zone.rules.standardOffset(), zone);
  }

  get local(): FeelLocalTime {
    return FeelLocalTime.ofNanoOfDay(this.nanoOfDay);
  }

  get hour(): number {
    return hourOf(this.nanoOfDay);
  }

  get minute(): number {
    return minuteOf(this.nanoOfDay);
  }

  get second(): number {
    return secondOf(this.nanoOfDay);
  }

  get offset(): DaysTimeDuration {
    return DaysTimeDuration.ofSeconds(this.offsetSeconds);
  }

  /** Adds a duration, wrapping around at midnight. The offset and the zone are kept. */
  plus(duration: DaysTimeDuration): FeelTime {
    return new FeelTime(wrapToDay(this.nanoOfDay, duration.nanoseconds), this.offsetSeconds, this.zone);
  }

  until(end: FeelTime): DaysTimeDuration {
    return DaysTimeDuration.ofNanoseconds(BigInt(end.#utcNanoOfDay - this.#utcNanoOfDay));
  }

  /** Compares the times in UTC. They do not wrap around at midnight, so a UTC time may be below 0 or above 24 hours. */
  compareTo(other: FeelTime): number {
    return Math.sign(this.#utcNanoOfDay - other.#utcNanoOfDay);
  }

  /** Returns whether local time, offset and zone are all equal, so `10:00Z` does not equal `11:00+01:00`. */
  equals(other: FeelTime): boolean {
    return (
      this.nanoOfDay === other.nanoOfDay &&
      this.offsetSeconds === other.offsetSeconds &&
      this.zone?.id === other.zone?.id
    );
  }

  /** Returns the text of `java.time.OffsetTime`, which omits the zone. */
  isoText(): string {
    return isoClockText(this.nanoOfDay) + offsetText(this.offsetSeconds);
  }

  feelText(): string {
    const suffix = this.zone === undefined ? offsetText(this.offsetSeconds) : `@${this.zone.id}`;
    return feelClockText(this.nanoOfDay) + suffix;
  }

  /** Formats the time as Zeebe's messages show it when it is a bound of a range. */
  operandText(): string {
    const zone = this.zone === undefined ? 'None' : `Some(${this.zone.id})`;
    return `ZonedTime(${isoClockText(this.nanoOfDay)},${offsetText(this.offsetSeconds)},${zone})`;
  }

  get #utcNanoOfDay(): number {
    return this.nanoOfDay - this.offsetSeconds * NANOS_PER_SECOND;
  }
}
