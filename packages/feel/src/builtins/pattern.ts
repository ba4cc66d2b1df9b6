/** The string functions that use regular expressions. Patterns have Java's syntax, and matching is limited in time and memory. */
import { BYTES, STEPS } from '../costs.js';
import { LimitExceeded } from '../failures.js';
import { hold, spend } from '../meter.js';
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
  patternFunction('replace', ['input', 'pattern', 'replacement'], ([input, pattern, replacement], onSearch) =>
    regexReplace(input, pattern, replacement, '', onSearch),
  ),
  patternFunction(
    'replace',
    ['input', 'pattern', 'replacement', 'flags'],
    ([input, pattern, replacement, flags], onSearch) =>
      regexReplace(input, pattern, replacement, flags, onSearch),
  ),
  patternFunction('matches', ['input', 'pattern'], ([input, pattern], onSearch) =>
    regexMatches(input, pattern, '', onSearch),
  ),
  patternFunction('matches', ['input', 'pattern', 'flags'], ([input, pattern, flags], onSearch) =>
    regexMatches(input, pattern, flags, onSearch),
  ),
  patternFunction('split', ['string', 'delimiter'], ([input, pattern], onSearch) =>
    regexSplit(input, pattern, onSearch),
  ),
  patternFunction('extract', ['input', 'pattern'], ([input, pattern], onSearch) =>
    regexExtract(input, pattern, onSearch),
  ),
];

type Texts = readonly [first: string, pattern: string, third: string, fourth: string];

/** Defines a built-in function that uses a regular expression. All of its arguments must be strings. */
function patternFunction(
  name: string,
  parameters: readonly string[],
  apply: (texts: Texts, onSearch: SpendSteps) => FeelValue,
): Builtin {
  return builtin(name, parameters, (args) => {
    const texts = args.filter((argument) => typeof argument === 'string');
    if (texts.length !== parameters.length) return undefined;
    const [first = '', pattern = '', third = '', fourth = ''] = texts;
    try {
      return apply([first, pattern, third, fourth], (steps) => {
        spend(STEPS.regexSearch + steps * STEPS.regexStep + pattern.length * STEPS.copiedCharacter);
        hold(2 * BYTES.string);
      });
    } catch (error) {
      if (error instanceof RegexBudgetError) throw new LimitExceeded(error.message);
      if (!(error instanceof PatternSyntaxError || error instanceof ReplacementError)) throw error;
      spend(STEPS.exception);
      return new FeelError(`Invalid pattern ${name === 'split' ? 'for delimiter ' : ''}'${pattern}'`);
    }
  });
}
