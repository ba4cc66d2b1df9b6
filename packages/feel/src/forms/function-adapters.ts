/** Wrappers that make the built-in functions of processes accept what those of form-js accept. */
import { spend } from '../meter.js';
import { FeelLocalTime, FeelTime } from '../temporal/index.js';
import { FeelError } from '../values/error.js';
import { FeelFunction, type FeelFunctionDefinition, FeelRange, type FeelValue } from '../values/value.js';
import { comparable, formOrder } from './comparison.js';
import { numberText } from './conversions.js';
import { codePointsOf } from './own-functions.js';
import { readDateTime, readDuration, readTime } from './temporal-formats.js';

export type Invoke = FeelFunctionDefinition['invoke'];

export const ADAPTERS: ReadonlyMap<string, (invoke: Invoke) => Invoke> = new Map([
  ['date', alsoReading((text) => readDateTime(text)?.date)],
  ['date and time', alsoReading(readDateTime)],
  ['time', (invoke: Invoke) => acceptingTime(alsoReading(readTime)(invoke))],
  ['duration', alsoReading(readDuration)],
  ['before', comparingPoints(-1)],
  ['after', comparingPoints(1)],
  ['includes', aligningBounds],
  ['overlaps', aligningBounds],
  ['number', readingFields],
  ['replace', replacingAsJavaScript],
  ['split', splittingIntoCharacters],
  ['sort', toleratingNull],
]);

function alsoReading(read: (text: string) => FeelValue | undefined): (invoke: Invoke) => Invoke {
  return (invoke) => (args, state) => {
    const result = invoke(args, state);
    const [text] = args;
    return result instanceof FeelError && args.length === 1 && typeof text === 'string'
      ? (read(text) ?? result)
      : result;
  };
}

function acceptingTime(invoke: Invoke): Invoke {
  return (args, state) => {
    const [from] = args;
    return args.length === 1 && (from instanceof FeelTime || from instanceof FeelLocalTime)
      ? from
      : invoke(args, state);
  };
}

/** Wraps `sort` so that a row with an empty field does not make the sorting fail. */
function toleratingNull(sort: Invoke): Invoke {
  return ([list = null, precedes = null], state) => {
    if (!(precedes instanceof FeelFunction)) return sort([list, precedes], state);
    const invoke: Invoke = (pair) => precedes.invoke(pair, state) ?? false;
    return sort([list, new FeelFunction({ parameters: precedes.parameters, invoke })], state);
  };
}

/** Wraps a range function so that it compares two points as `<` and `>` do in forms. This orders the values of date pickers. */
function comparingPoints(direction: -1 | 1): (invoke: Invoke) => Invoke {
  return (invoke) => (args, state) => {
    const result = formOrder(args[0] ?? null, args[1] ?? null);
    return result === undefined ? aligningBounds(invoke)(args, state) : result * direction > 0;
  };
}

/**
 * Wraps a range function so that its arguments are converted to the same type before they are compared. For example,
 * `includes([date(first)..date(last)], now())` compares dates with a date and time.
 */
function aligningBounds(invoke: Invoke): Invoke {
  const aligned = (value: FeelValue, other: FeelValue): FeelValue => {
    const point = other instanceof FeelRange ? other.start.value : other;
    if (!(value instanceof FeelRange)) return comparable(value, point);
    const { start, end } = value;
    return new FeelRange(
      { ...start, value: comparable(start.value, point) },
      { ...end, value: comparable(end.value, point) },
    );
  };
  return ([left = null, right = null], state) => invoke([aligned(left, right), aligned(right, left)], state);
}

function readingFields(number: Invoke): Invoke {
  return ([from = null, ...separators], state) =>
    number([typeof from === 'string' ? numberText(from) : from, ...separators], state);
}

/** Wraps `replace` so that a backslash, or a `$` that names no group, is literal text, as in `replace(price, "USD", "$")`. */
function replacingAsJavaScript(replace: Invoke): Invoke {
  return (args, state) => {
    const replacement = args[2];
    if (typeof replacement !== 'string') return replace(args, state);
    spend(replacement.length);
    const inJava = replacement.replace(
      /\$<(\w+)>|\$[$&]|\$(?!\d)|\\/g,
      (token, group: string | undefined) => {
        if (group !== undefined) return `\${${group}}`;
        return token === '$&' ? '$0' : `\\${token.charAt(0)}`;
      },
    );
    return replace(args.with(2, inJava), state);
  };
}

function splittingIntoCharacters(split: Invoke): Invoke {
  return (args, state) =>
    typeof args[0] === 'string' && args[1] === '' ? codePointsOf(args[0]) : split(args, state);
}
