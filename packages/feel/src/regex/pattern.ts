/** Compiles regular expressions, and caches the compiled patterns. */
import { STEPS } from '../costs.js';
import { MeteredCache } from '../metered-cache.js';
import { MAX_CACHED_PATTERNS, MAX_PATTERN_LENGTH } from './limits.js';
import { Matcher, type Groups } from './matcher.js';
import { lettersOf, NO_FLAGS, type PatternFlags } from './pattern-flags.js';
import { parsePattern } from './pattern-parser.js';
import { compileProgram, type Program } from './program.js';

/** Takes the steps of a search from a budget; may throw when that is exhausted. */
export type SpendSteps = (steps: number) => void;

export class Pattern {
  private constructor(
    readonly text: string,
    private readonly program: Program,
  ) {}

  /**
   * Compiles a pattern, or returns it from the cache.
   * @throws PatternSyntaxError if the pattern is invalid
   */
  static compile(text: string, flags: PatternFlags = NO_FLAGS): Pattern {
    const key = cacheKey(text, flags);
    const steps = Math.min(text.length, MAX_PATTERN_LENGTH) * STEPS.patternCharacter;
    return PAID_PATTERNS.get(key, steps, () => Pattern.#cached(key, text, flags));
  }

  static #cached(key: string, text: string, flags: PatternFlags): Pattern {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const pattern = new Pattern(text, compileProgram(parsePattern(text, flags)));
    if (cache.size >= MAX_CACHED_PATTERNS) forgetOldest();
    cache.set(key, pattern);
    return pattern;
  }

  get groupCount(): number {
    return this.program.groupCount;
  }

  groupNumber(name: string): number | undefined {
    return this.program.groupNames.get(name);
  }

  /**
   * Yields all matches from left to right. After an empty match, the search resumes one UTF-16 unit later.
   *
   * @param spend is called with the steps of each search, including a failed search, so that the caller can charge its own budget
   * @throws RegexBudgetError when all searches together exceed the budget.
   */
  *matchesIn(text: string, spend?: SpendSteps): Generator<Groups, void> {
    const matcher = new Matcher(this.program, this.text, text);
    for (let from = 0; from <= text.length;) {
      const stepsBefore = matcher.steps;
      let groups: Groups | undefined;
      try {
        groups = matcher.find(from);
      } finally {
        spend?.(matcher.steps - stepsBefore);
      }
      if (groups === undefined) return;
      yield groups;
      const [start = 0, end = 0] = groups;
      from = end === start ? end + 1 : end;
    }
  }
}

/** The compiled patterns, in the order of their first use. */
const cache = new Map<string, Pattern>();
const PAID_PATTERNS = new MeteredCache<Pattern>(MAX_CACHED_PATTERNS);

function cacheKey(text: string, flags: PatternFlags): string {
  return lettersOf(flags) + '/' + text;
}

function forgetOldest(): void {
  for (const key of cache.keys()) {
    cache.delete(key);
    return;
  }
}
