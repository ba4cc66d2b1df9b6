/** How a form writes values: into variables, and with `string()`. */
import { STEPS } from '../costs.js';
import { type JsonResult, numberJson, toJson, type WriteOptions } from '../json/write-json.js';
import { spend } from '../meter.js';
import { NANOS_PER_DAY } from '../temporal/clock.js';
import { DaysTimeDuration, FeelDateTime, FeelTime, isTemporal, type Temporal } from '../temporal/index.js';
import { deeper } from '../values/depth.js';
import { joinTexts } from '../values/join-texts.js';
import { quotedText } from '../values/text.js';
import { FeelContext, type FeelValue, isList, isNumber } from '../values/value.js';

/**
 * Works like `toJson`, but writes times as in RFC 3339 (with seconds, and an offset instead of a zone), and durations with days.
 */
export function formValueToJson(value: FeelValue, options: WriteOptions = {}): JsonResult {
  return toJson(value, { temporalText, ...options });
}

function temporalText(value: Temporal): string {
  switch (value.kind) {
    case 'date and time':
      return FeelDateTime.ofOffset(value.local, value.offsetSeconds).feelText();
    case 'time':
      return FeelTime.of(value.local, value.offsetSeconds).feelText();
    case 'days and time duration':
      return durationText(value);
    default:
      return value.feelText();
  }
}

/** Formats a duration. Unlike `feelText`, it keeps the fractions of a second. */
function durationText(duration: DaysTimeDuration): string {
  if (duration.nanoseconds < 0n) return `-${durationText(duration.negated())}`;
  if (duration.days === 0n) return duration.isoText();
  const rest = DaysTimeDuration.ofNanoseconds(duration.nanoseconds % BigInt(NANOS_PER_DAY));
  return `P${String(duration.days)}D${rest.isZero() ? '' : rest.isoText().slice(1)}`;
}

/**
 * Implements `string(value)` for forms. A number is written as it would be stored, so `1.50` loses its zero and `1 / 3` has 16
 * digits.
 */
export function formString(value: FeelValue): string | null {
  return value === null || typeof value === 'string' ? value : write(value, 0);
}

function write(value: FeelValue, depth: number): string {
  if (typeof value === 'string') {
    spend(value.length);
    return `"${value.replace(/["\\]/g, '\\$&')}"`;
  }
  if (isNumber(value) || isTemporal(value)) spend(STEPS.double);
  if (isNumber(value)) return numberJson(value, String);
  if (value instanceof DaysTimeDuration) return durationText(value);
  if (isList(value)) return `[${joinTexts(value, (item) => write(item, deeper(depth)))}]`;
  if (!(value instanceof FeelContext)) return quotedText(value);
  const entryText = ([key, item]: readonly [string, FeelValue]): string =>
    `${/^\w*$/.test(key) ? key : write(key, depth)}: ${write(item, deeper(depth))}`;
  return `{${joinTexts(value.entries(), entryText)}}`;
}
