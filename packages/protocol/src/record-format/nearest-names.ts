/**
 * Types for the tables that replace newer enumeration values with older ones when a record is shown in an older record format.
 */

/** The names of a list that come after `Last`. */
export type After<Names, Last> = Names extends readonly [infer First, ...infer Rest]
  ? First extends Last
    ? Rest[number] & string
    : After<Rest, Last>
  : never;

/**
 * A table that replaces the enumeration values which an older record format does not know. `Last` is the last value that the
 * format knows, and each later value is mapped to the most similar known one.
 */
export type Nearest<Names extends readonly string[], Last extends Names[number]> = Readonly<
  Record<After<Names, Last>, Exclude<Names[number], After<Names, Last>>>
>;

export type Replacements<Name extends string = string> = Readonly<Partial<Record<string, Name>>>;
