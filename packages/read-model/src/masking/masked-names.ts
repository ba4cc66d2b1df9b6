/** The names of the variables and fields whose values the API does not show. */
import { patternOfMaskedNames } from '@grevy/protocol';
import { PLACEHOLDER } from '@grevy/protocol/masked-placeholder';
import { splitAtFields } from './json-tokens.js';

/** What stands in place of a value within a text. */
export const HIDDEN_TEXT: string = PLACEHOLDER;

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

  /** Whether the name is masked, and by an entry that hides repetitions too. */
  hidesRepetitions(name: string): boolean {
    const match = this.pattern.exec(name);
    return match !== null && match[1] === undefined;
  }

  /** False if every entry hides by name only. The group of those entries comes last in the pattern. */
  get hidesAnyRepetitions(): boolean {
    return !this.pattern.source.startsWith('^(?:(');
  }

  /** The values whose repetitions are hidden: the whole value of a masked variable, or else those of its masked fields. */
  valuesIn(name: string, json: string): readonly string[] {
    return valuesUnder(name, json, (each) => this.hidesRepetitions(each));
  }

  /** As `valuesIn`, but with the values that are hidden by name only. */
  allValuesIn(name: string, json: string): readonly string[] {
    return valuesUnder(name, json, (each) => this.has(each));
  }

  /** The other fields stay, or a caller could hide a whole object by adding one field to it. */
  hideFieldsIn(json: string): string {
    return splitAtFields(json, (field) => this.has(field)).around.join(HIDDEN);
  }
}

function valuesUnder(name: string, json: string, isSelected: (name: string) => boolean): readonly string[] {
  return isSelected(name) ? [json] : splitAtFields(json, isSelected).fields;
}
