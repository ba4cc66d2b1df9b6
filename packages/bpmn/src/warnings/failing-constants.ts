/**
 * Finds constant expressions whose result is invalid where it is used, such as the timer `="PT7D"`. They deploy, and then fail in
 * every instance (spec 10 §5.5, §5.6).
 */
import {
  compile,
  isList,
  isNumber,
  parseNumber,
  resultType,
  toDouble,
  type FeelRuntime,
  type FeelValue,
  type ResultType,
} from '@grevy/feel';
import { instanceCalls } from '@grevy/feel/syntax';
import { isFeel } from '../expression/expression-compiler.js';
import { BPMN_LIMITS } from '../limits.js';
import { JOB_PRIORITY_RANGE, jobPriorityOf } from '../model/job-priority.js';
import type { TimerDefinition } from '../model/timer-definition.js';
import { CYCLE_FUNCTION } from '../timer/cycle-function.js';
import { parseDateTime } from '../timer/date-time.js';
import { timerOf } from '../timer/timer.js';
import { MAX_PRIORITY } from '../validation/design/user-task.js';

interface Expectation {
  /** Describes the expected value. A message puts this text after the word "expected". */
  readonly words: string;
  readonly isMet: (value: FeelValue) => boolean;
  /**
   * Whether an attribute's value is checked even if it is plain text and not an expression. This is set for attributes whose
   * plain values the deployment does not validate. Text that looks like a number is checked as a number.
   */
  readonly judgesStaticText?: true;
}

const FUNCTIONS = new Map([['cycle', CYCLE_FUNCTION]]);
/** An arbitrary time for the evaluation. A result that depends on the clock is checked only for its type and format. */
const SOME_INSTANT_MS = Date.UTC(2026, 0, 15, 12);

const EXPECTATIONS = {
  boolean: { words: 'true or false', isMet: hasType('BOOLEAN') },
  string: { words: 'a string', isMet: hasType('STRING') },
  list: { words: 'a list', isMet: isList },
  strings: {
    words: 'a list of strings',
    isMet: (value) => isList(value) && [...value].every(hasType('STRING')),
  },
  identifier: { words: 'a string or a number', isMet: hasType('STRING', 'NUMBER') },
  assignee: { words: 'a string', isMet: hasType('STRING', 'NULL') },
  'business-id': { words: 'a string or null', isMet: hasType('STRING', 'NULL') },
  'job-type': {
    words: 'a string that is not empty',
    isMet: (value) => typeof value === 'string' && value.trim() !== '',
  },
  retries: { words: 'a number', isMet: isNumber, judgesStaticText: true },
  priority: { words: `an integer from 0 to ${MAX_PRIORITY}`, isMet: isPriority },
  'job-priority': { words: JOB_PRIORITY_RANGE, isMet: (value) => jobPriorityOf(value) !== undefined },
  'task-date': {
    words: 'a date and time such as "2026-03-02T15:35:00+02:00"',
    isMet: (value) =>
      typeof value === 'string'
        ? value === '' || parseDateTime(value).ok
        : hasType('DATE_TIME', 'NULL')(value),
  },
  'time-to-live': {
    words: 'a duration such as "PT1H" or a number of milliseconds, and not a negative one',
    isMet: (value) =>
      isNumber(value) ? toDouble(value) >= 0 : isTimer('duration')(value) && !String(value).startsWith('-'),
    judgesStaticText: true,
  },
  'timer-duration': { words: 'a duration such as "P7D" or "PT15M"', isMet: isTimer('duration') },
  'timer-date': { words: 'a date and time such as "2026-03-02T15:35:00+02:00"', isMet: isTimer('date') },
  'timer-cycle': { words: 'a cycle such as "R3/PT1H" or "0 0 9 * * MON"', isMet: isTimer('cycle') },
} satisfies Record<string, Expectation>;

/** The kind of result that the engine expects from an expression, depending on where it is used. */
export type ExpectedResult = keyof typeof EXPECTATIONS | 'any';

/** Returns the reason why a text always fails, or undefined if it may work or depends on the instance. */
export function failureOfConstant(text: string, expected: ExpectedResult): string | undefined {
  if (expected === 'any' || text.length > BPMN_LIMITS.maxJudgedConstantLength) return undefined;
  const { words, isMet, judgesStaticText }: Expectation = EXPECTATIONS[expected];
  if (!isFeel(text) && judgesStaticText !== true) return undefined;
  const value = isFeel(text) ? constantValueOf(text.slice(1)) : (parseNumber(text) ?? text);
  if (value === undefined || isMet(value)) return undefined;
  return `expected ${words}, but it gives ${valueText(value)}`;
}

/** Returns the value of a constant expression, or undefined if the expression is not constant or takes too many steps. */
function constantValueOf(expression: string): FeelValue | undefined {
  const compiled = compile(expression);
  if (!compiled.ok || compiled.expression.freeNames.length > 0) return undefined;
  if (instanceCalls(expression, 'expression').length > 0) return undefined;
  const asked = new Set<'clock' | 'random'>();
  const runtime: FeelRuntime = {
    get nowMs() {
      asked.add('clock');
      return SOME_INSTANT_MS;
    },
    random() {
      asked.add('random');
      return 0;
    },
    zone: 'UTC',
    functions: FUNCTIONS,
    budget: {
      steps: expression.length * BPMN_LIMITS.constantStepsPerCharacter,
      surcharge: BPMN_LIMITS.evaluationSurcharge,
    },
  };
  const evaluation = compiled.expression.evaluate(() => undefined, runtime);
  if (!evaluation.ok || asked.has('random')) return undefined;
  // An expression that reads the clock was evaluated at an arbitrary time, so its result may differ at run time. An `if` or a
  // filter may choose another value, and a number may fall into the valid range. In these cases the result is not checked.
  const mayChange = /\bif\b|\[/.test(expression) || isNumber(evaluation.value);
  return asked.has('clock') && mayChange ? undefined : evaluation.value;
}

function hasType(...types: readonly ResultType[]): (value: FeelValue) => boolean {
  return (value) => types.includes(resultType(value));
}

function isTimer(kind: TimerDefinition['kind']): (value: FeelValue) => boolean {
  return (value) => timerOf(kind, value, '', 'UTC').ok;
}

function isPriority(value: FeelValue): boolean {
  const priority = isNumber(value) ? toDouble(value) : NaN;
  return Number.isInteger(priority) && priority >= 0 && priority <= MAX_PRIORITY;
}

function valueText(value: FeelValue): string {
  if (typeof value === 'string') return `the string "${value}"`;
  if (value === null || typeof value === 'boolean' || isNumber(value)) return String(value);
  return `a value of type ${resultType(value)}`;
}
