/**
 * The limits of regular expressions. A pattern that is too long, is nested too deeply or has too large a repetition count throws
 * a `PatternSyntaxError`. Too many steps or backtracking points, or too long a result, throw a `RegexBudgetError`.
 */

/** The maximum length of a pattern, in characters. */
export const MAX_PATTERN_LENGTH = 10_000;

/** The maximum nesting depth of groups and character classes. */
export const MAX_PATTERN_NESTING = 200;

/** The largest count in a repetition such as `{n}`. Zeebe has the same limit. */
export const MAX_REPETITIONS = 2 ** 31 - 1;

/** The maximum steps of one search, about a tenth of a second, so that no pattern can hang its caller. */
export const MAX_STEPS = 5_000_000;

/** In a long text, a search may exceed `MAX_STEPS` and take up to this many steps per character. */
export const MAX_STEPS_PER_CHARACTER = 32;

/** The maximum number of backtracking points that one search may keep at a time. */
export const MAX_OPEN_CHOICES = 1_000_000;

/** The maximum length of the result of a replacement, in characters. */
export const MAX_RESULT_LENGTH = 10_000_000;

/** The maximum length of a grapheme cluster, in UTF-16 units. A longer cluster is split. */
export const MAX_GRAPHEME_LENGTH = 256;

/** The cost of finding one grapheme cluster, in steps. */
export const GRAPHEME_STEPS = 32;

/** The maximum number of combining marks that a word boundary skips to find their base letter. */
export const MAX_COMBINING_MARKS = 64;

/** The maximum number of compiled patterns in the cache. */
export const MAX_CACHED_PATTERNS = 256;
