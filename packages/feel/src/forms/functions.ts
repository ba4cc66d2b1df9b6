/** The built-in functions of forms: those of processes with converted arguments, and a few of their own. */
import { type Builtin, builtin } from '../builtins/builtin.js';
import { BUILTINS } from '../builtins/registry.js';
import { STEPS } from '../costs.js';
import type { EvaluationState } from '../evaluation.js';
import { UnexpectedFailure } from '../failures.js';
import { chargeList, spend } from '../meter.js';
import { toPosition } from '../numbers/number.js';
import { FeelLocalTime, FeelTime } from '../temporal/index.js';
import { contextOf } from '../values/context.js';
import { equal } from '../values/equality.js';
import { FeelError } from '../values/error.js';
import {
  FeelContext,
  FeelFunction,
  type FeelFunctionDefinition,
  type FeelList,
  FeelRange,
  type FeelValue,
  isList,
  isNumber,
} from '../values/value.js';
import { comparable } from './comparison.js';
import { asItem, asList, asNumber } from './conversions.js';
import { readDateTime, readDuration, readTime } from './temporal-formats.js';
import { formString } from './texts.js';

/** These take the place of a built-in with the same parameters. */
const OWN_FUNCTIONS: readonly Builtin[] = [
  builtin('string', ['from'], ([value = null]) => formString(value)),
  builtin('number', ['from'], ([text]) => (typeof text === 'string' ? asNumber(text) : undefined)),
  builtin('string length', ['string'], ([text]) =>
    typeof text === 'string' ? codePointsOf(text).length : undefined,
  ),
  builtin('substring', ['string', 'start position'], substring),
  builtin('substring', ['string', 'start position', 'length'], substring),
  builtin('list replace', ['list', 'position', 'newItem'], listReplace),
  builtin('list replace', ['list', 'match', 'newItem'], listReplace),
  builtin('is', ['value1', 'value2'], ([left = null, right = null]) =>
    equal(left, right, { report: () => undefined }),
  ),
  builtin('get entries', ['m'], ([context]) =>
    context instanceof FeelContext ? entriesInOrder(context) : undefined,
  ),
];

type Invoke = FeelFunctionDefinition['invoke'];

/** These wrap each signature of a built-in. */
const ADAPTERS: ReadonlyMap<string, (invoke: Invoke) => Invoke> = new Map([
  ['date', alsoReading((text) => readDateTime(text)?.date)],
  ['date and time', alsoReading(readDateTime)],
  ['time', (invoke: Invoke) => acceptingTime(alsoReading(readTime)(invoke))],
  ['duration', alsoReading(readDuration)],
  ['before', comparingPoints],
  ['after', comparingPoints],
  ['sort', toleratingNull],
]);

/** Processes have the misspelt parameter `scala` of their reference. */
const RESPELT_FUNCTIONS = BUILTINS.filter(({ parameters }) => parameters.includes('scala')).map(
  (definition): Builtin => ({ ...definition, parameters: ['n', 'scale'] }),
);

const FUNCTIONS = [...OWN_FUNCTIONS, ...BUILTINS, ...RESPELT_FUNCTIONS].map((definition): Builtin => {
  const invoke = ADAPTERS.get(definition.name)?.(definition.invoke) ?? definition.invoke;
  return { ...definition, invoke: convertingLists(definition.parameters, failingAlone(invoke)) };
});

export function findFormFunction(
  name: string,
  fits: (candidate: FeelFunctionDefinition) => boolean,
): FeelFunctionDefinition | undefined {
  return FUNCTIONS.find((candidate) => candidate.name === name && fits(candidate));
}

/** `count("a")` is 1, and `upper case(["a"])` is `"A"`. */
function convertingLists(parameters: readonly string[], invoke: Invoke): Invoke {
  const takesList = parameters.map((name) => name === 'list' || name === 'entries');
  return (given, state) => {
    const args = given.map((value, index) => (takesList[index] === true ? asList(value) : value));
    const result = invoke(args, state);
    if (!(result instanceof FeelError)) return result;
    const items = args.map((value, index) => (takesList[index] === true ? value : asItem(value)));
    return items.some((item, index) => item !== args[index]) ? invoke(items, state) : result;
  };
}

/** `modulo(1, 0)` is null, whereas in a process it fails the whole expression. */
function failingAlone(invoke: Invoke): Invoke {
  return (args, state) => {
    try {
      return invoke(args, state);
    } catch (error) {
      if (!(error instanceof UnexpectedFailure)) throw error;
      spend(STEPS.exception);
      return new FeelError(error.message);
    }
  };
}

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

function comparingPoints(invoke: Invoke): Invoke {
  return ([left = null, right = null], state) =>
    invoke(
      left instanceof FeelRange || right instanceof FeelRange
        ? [left, right]
        : [comparable(left, right), comparable(right, left)],
      state,
    );
}

/** A row with an empty field does not fail the sorting. */
function toleratingNull(sort: Invoke): Invoke {
  return ([list = null, precedes = null], state) => {
    if (!(precedes instanceof FeelFunction)) return sort([list, precedes], state);
    const invoke: Invoke = (pair) => precedes.invoke(pair, state) ?? false;
    return sort([list, new FeelFunction({ parameters: precedes.parameters, invoke })], state);
  };
}

function codePointsOf(text: string): readonly string[] {
  spend(text.length * STEPS.scannedCharacter);
  chargeList(text.length);
  return Array.from(text);
}

/** The part that lies outside of the text is left out. */
function substring([text, start, length = Number.MAX_SAFE_INTEGER]: FeelList): FeelValue | undefined {
  if (typeof text !== 'string' || !isNumber(start) || !isNumber(length)) return undefined;
  const position = toPosition(start);
  if (position === 0) return '';
  const rest = codePointsOf(text).slice(position > 0 ? position - 1 : position);
  return rest.slice(0, Math.max(toPosition(length), 0)).join('');
}

function listReplace(
  [list, selector, newItem = null]: FeelList,
  state: EvaluationState,
): FeelValue | undefined {
  if (!isList(list)) return undefined;
  if (selector instanceof FeelFunction) {
    spend(list.length);
    return list.map((item) => (selector.invoke([item, newItem], state) === true ? newItem : item));
  }
  const position = isNumber(selector) ? toPosition(selector) : 0;
  if (position === 0 || Math.abs(position) > list.length) return undefined;
  return list.with(position > 0 ? position - 1 : position, newItem);
}

/** Options that are made from a context appear in the order in which they were written. */
function entriesInOrder(context: FeelContext): FeelList {
  return [...context.entries()].map(([key, value]) => contextOf(Object.entries({ key, value })));
}
