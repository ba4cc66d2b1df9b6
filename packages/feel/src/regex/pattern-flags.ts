/** Flags of a pattern, named as in `java.util.regex.Pattern`; the letter is the one of inline flags `(?imsudxU)`. */
export interface PatternFlags {
  /** The flag `i`: ASCII letters match in both cases. */
  readonly caseInsensitive: boolean;
  /** The flag `m`: `^` and `$` match at line ends. */
  readonly multiline: boolean;
  /** The flag `s`: the dot matches line ends. */
  readonly dotAll: boolean;
  /** The flag `u`: case-insensitive matching applies to all Unicode letters. */
  readonly unicodeCase: boolean;
  /** The flag `d`: only a line feed ends a line. */
  readonly unixLines: boolean;
  /** The flag `x`: white space and `#` comments are ignored. */
  readonly comments: boolean;
  /** The flag `U`: `\w \d \s \b` and the POSIX classes follow Unicode. It implies the flag `u`. */
  readonly unicodeClasses: boolean;
}

export const NO_FLAGS: PatternFlags = {
  caseInsensitive: false,
  multiline: false,
  dotAll: false,
  unicodeCase: false,
  unixLines: false,
  comments: false,
  unicodeClasses: false,
};

/** Parses the flags argument of `matches` and `replace`. Only s, m, i and x are recognized; other characters are ignored. */
export function flagsOfArgument(text: string): PatternFlags {
  return {
    ...NO_FLAGS,
    dotAll: text.includes('s'),
    multiline: text.includes('m'),
    caseInsensitive: text.includes('i'),
    comments: text.includes('x'),
  };
}

/** Returns the flags with the one for this inline letter switched on or off. Returns undefined for an unknown letter. */
export function withInlineFlag(flags: PatternFlags, letter: string, on: boolean): PatternFlags | undefined {
  switch (letter) {
    case 'i':
      return { ...flags, caseInsensitive: on };
    case 'm':
      return { ...flags, multiline: on };
    case 's':
      return { ...flags, dotAll: on };
    case 'u':
      return { ...flags, unicodeCase: on };
    case 'd':
      return { ...flags, unixLines: on };
    case 'x':
      return { ...flags, comments: on };
    case 'U':
      return { ...flags, unicodeClasses: on, unicodeCase: on };
    default:
      return undefined;
  }
}

/** The letters of the flags that are on. */
export function lettersOf(flags: PatternFlags): string {
  return (
    (flags.caseInsensitive ? 'i' : '') +
    (flags.multiline ? 'm' : '') +
    (flags.dotAll ? 's' : '') +
    (flags.unicodeCase ? 'u' : '') +
    (flags.unixLines ? 'd' : '') +
    (flags.comments ? 'x' : '') +
    (flags.unicodeClasses ? 'U' : '')
  );
}
