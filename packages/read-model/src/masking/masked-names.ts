/** The names of the variables and fields whose values the API does not show. */
import { patternOfMaskedNames } from '@grevy/protocol';
import { PLACEHOLDER } from '@grevy/protocol/masked-placeholder';
import { splitAtFields } from './json-tokens.js';

/** The placeholder for a hidden value within a text. */
export const HIDDEN_TEXT: string = PLACEHOLDER;

/** The placeholder for a whole hidden value, as JSON text. */
export const HIDDEN = JSON.stringify(HIDDEN_TEXT);

/** Matches names against the masked names, ignoring case. In a masked name, `*` matches any characters. */
export class MaskedNames {
  constructor(
    readonly names: readonly string[],
    readonly pattern = patternOfMaskedNames(names),
  ) {}

  /** Rebuilds the matcher from the source of its pattern, which is all that a query carries. */
  static ofPattern(source: string): MaskedNames {
    return new MaskedNames([], new RegExp(source, 'i'));
  }

  /**
   * For each pattern of masked names, its longest literal run of ASCII letters, digits and underscores, such as `card` for
   * `*card*`. Every matching name contains that run. It may be empty.
   */
  get plainParts(): readonly string[] {
    return this.pattern.source.split('|').map((name) =>
      name
        .replace(/\\u[\da-f]{4}|\\./g, ' ')
        .split(/\W/)
        .reduce((one, other) => (other.length > one.length ? other : one)),
    );
  }

  has(name: string): boolean {
    return this.pattern.test(name);
  }

  /**
   * Whether the name is masked in such a way that its value is also hidden where it is repeated, for example in another variable.
   */
  hidesRepetitions(name: string): boolean {
    const match = this.pattern.exec(name);
    return match !== null && match[1] === undefined;
  }

  /**
   * Whether the values of any masked name must also be hidden where they are repeated, for example in another variable. In
   * `pattern`, such names come first, and all other names follow in a capture group. There are no such names if the pattern
   * begins with that group.
   */
  get hidesAnyRepetitions(): boolean {
    return !this.pattern.source.startsWith('^(?:(');
  }

  /**
   * Returns the values of a variable that must also be hidden wherever else they appear. That is its whole value if its name is
   * masked, or else the values of its masked fields.
   */
  valuesIn(name: string, json: string): readonly string[] {
    return valuesUnder(name, json, (each) => this.hidesRepetitions(each));
  }

  /**
   * Returns all masked values in a variable. In contrast, `valuesIn` returns only the values that must also be hidden wherever
   * they are repeated.
   */
  allValuesIn(name: string, json: string): readonly string[] {
    return valuesUnder(name, json, (each) => this.has(each));
  }

  /**
   * Replaces the masked fields of a JSON text with a placeholder, and leaves the other fields visible. The whole object is
   * deliberately not hidden. Otherwise anybody could hide an object from other users by adding a masked field to it.
   */
  hideFieldsIn(json: string): string {
    return splitAtFields(json, (field) => this.has(field)).around.join(HIDDEN);
  }
}

function valuesUnder(name: string, json: string, isSelected: (name: string) => boolean): readonly string[] {
  return isSelected(name) ? [json] : splitAtFields(json, isSelected).fields;
}
