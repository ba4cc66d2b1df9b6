/** String functions with regular expressions. The dialect is Java's; the engine is bounded. */
import { LimitExceeded } from '../failures.js';
import { REGEX_STEPS_PER_STEP } from '../limits.js';
import {
  PatternSyntaxError,
  regexExtract,
  regexMatches,
  RegexBudgetError,
  regexReplace,
  regexSplit,
  ReplacementError,
} from '../regex/index.js';
import type { SpendSteps } from '../regex/pattern.js';
import { FeelError } from '../values/error.js';
import type { FeelValue } from '../values/value.js';
import { builtin, type Builtin } from './builtin.js';

export const PATTERN_FUNCTIONS: readonly Builtin[] = [
  patternFunction('replace', ['input', 'pattern', 'replacement'], ([input, pattern, replacement], spend) =>
    regexReplace(input, pattern, replacement, '', spend),
  ),
  patternFunction(
    'replace',
    ['input', 'pattern', 'replacement', 'flags'],
    ([input, pattern, replacement, flags], spend) => regexReplace(input, pattern, replacement, flags, spend),
  ),
  patternFunction('matches', ['input', 'pattern'], ([input, pattern], spend) =>
    regexMatches(input, pattern, '', spend),
  ),
  patternFunction('matches', ['input', 'pattern', 'flags'], ([input, pattern, flags], spend) =>
    regexMatches(input, pattern, flags, spend),
  ),
  patternFunction('split', ['string', 'delimiter'], ([input, pattern], spend) =>
    regexSplit(input, pattern, spend),
  ),
  patternFunction('extract', ['input', 'pattern'], ([input, pattern], spend) =>
    regexExtract(input, pattern, spend),
  ),
];

type Texts = readonly [first: string, pattern: string, third: string, fourth: string];

/** All arguments must be strings. */
function patternFunction(
  name: string,
  parameters: readonly string[],
  apply: (texts: Texts, spend: SpendSteps) => FeelValue,
): Builtin {
  return builtin(name, parameters, (args, state) => {
    const texts = args.filter((argument) => typeof argument === 'string');
    if (texts.length !== parameters.length) return undefined;
    const [first = '', pattern = '', third = '', fourth = ''] = texts;
    let regexSteps = 0;
    try {
      return apply([first, pattern, third, fourth], (steps) => (regexSteps += steps));
    } catch (error) {
      if (error instanceof RegexBudgetError) throw new LimitExceeded(error.message);
      if (!(error instanceof PatternSyntaxError || error instanceof ReplacementError)) throw error;
      return new FeelError(`Invalid pattern ${name === 'split' ? 'for delimiter ' : ''}'${pattern}'`);
    } finally {
      // Each search has a limit of its own, but a loop could repeat it a million times.
      state.spend(Math.floor(regexSteps / REGEX_STEPS_PER_STEP));
    }
  });
}
