/** The types of the tables in which an older record format replaces the names that were appended to an enumeration. */

/** The names of a list that come after `Last`. */
export type After<Names, Last> = Names extends readonly [infer First, ...infer Rest]
  ? First extends Last
    ? Rest[number] & string
    : After<Rest, Last>
  : never;

/** A table that maps each name after `Last` to the closest older name. `Last` is the last name that the record format knows. */
export type Nearest<Names extends readonly string[], Last extends Names[number]> = Readonly<
  Record<After<Names, Last>, Exclude<Names[number], After<Names, Last>>>
>;

export type Replacements<Name extends string = string> = Readonly<Partial<Record<string, Name>>>;
