/** The names of the variables and fields whose values the API does not show. */
import { patternOfMaskedNames } from '@grevy/protocol';
import { splitAtFields } from './json-tokens.js';

/** What stands in place of a value within a text. */
export const HIDDEN_TEXT = '(hidden)';

/** What stands in place of a whole value, as JSON text. */
export const HIDDEN = JSON.stringify(HIDDEN_TEXT);

/** In any case; `*` stands for any characters. */
export class MaskedNames {
  constructor(
    readonly names: readonly string[],
    readonly pattern = patternOfMaskedNames(names),
  ) {}

  /** Queries carry only the source of the pattern. */
  static ofPattern(source: string): MaskedNames {
    return new MaskedNames([], new RegExp(source, 'i'));
  }

  /** Every masked name contains one of these texts, which consist of ASCII letters, digits and underscores, or are empty. */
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

  /** The whole value of a masked variable, or else the values of its masked fields. */
  valuesIn(name: string, json: string): readonly string[] {
    return this.has(name) ? [json] : splitAtFields(json, (field) => this.has(field)).fields;
  }

  /** The other fields stay, or a caller could hide a whole object by adding one field to it. */
  hideFieldsIn(json: string): string {
    return splitAtFields(json, (field) => this.has(field)).around.join(HIDDEN);
  }
}
