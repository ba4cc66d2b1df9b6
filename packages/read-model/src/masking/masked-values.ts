/**
 * The values of the masked variables of one process instance, so that they can be recognized where they are repeated: in
 * the message of an incident, in a correlation key, or in another variable.
 */
import { scalarsIn } from './json-tokens.js';
import { HIDDEN, HIDDEN_TEXT, type MaskedNames } from './masked-names.js';
import { type Span, TextFinder } from './text-finder.js';

export class MaskedValues {
  readonly #masked: TextFinder;
  readonly #readIndependentTexts: () => readonly string[];
  #independent: TextFinder | undefined;

  /**
   * @param jsonTexts whole values, or their beginnings
   * @param readIndependentTexts gives the texts that contain such a value without being a copy of it (ADR 149). They take longer to
   * read than the values, so they are read only when a text contains a value.
   */
  constructor(jsonTexts: readonly string[], readIndependentTexts: () => readonly string[] = () => []) {
    this.#masked = new TextFinder(jsonTexts.flatMap(scalarsIn), { findsCutStrings: true });
    this.#readIndependentTexts = readIndependentTexts;
  }

  /** The text with a placeholder wherever it repeats one of the values. */
  hideIn(text: string): string {
    let hidden = '';
    let copiedUntil = 0;
    for (const [from, until] of this.#copiesIn(text)) {
      // A value that overlaps the previous one shares its placeholder.
      if (from >= copiedUntil) hidden += text.slice(copiedUntil, from) + HIDDEN_TEXT;
      copiedUntil = until;
    }
    return hidden + text.slice(copiedUntil);
  }

  /** Whether a JSON text repeats one of the values in a string or a number. */
  areIn(json: string): boolean {
    return !this.#masked.isEmpty && scalarsIn(json).some((each) => this.#copiesIn(each).next().done !== true);
  }

  /** A JSON text without its masked fields, or the placeholder if the rest repeats one of the values. */
  hideInJson(json: string, names: MaskedNames): string {
    const rest = names.hideFieldsIn(json);
    return this.areIn(rest) ? HIDDEN : rest;
  }

  *#copiesIn(text: string): Generator<Span> {
    if (!this.#masked.isIn(text)) return;
    this.#independent ??= new TextFinder([HIDDEN_TEXT, ...this.#readIndependentTexts()]);
    const independent = this.#independent.spansIn(text);
    let around: Span | undefined = [0, 0];
    for (const [from, until] of this.#masked.spansIn(text)) {
      while (around !== undefined && around[1] < until) around = independent.next().value;
      if (around === undefined || around[0] > from) yield [from, until];
    }
  }
}

export const NO_VALUES = new MaskedValues([]);

class UnknownValues extends MaskedValues {
  override hideIn(text: string): string {
    return text === '' ? text : HIDDEN_TEXT;
  }

  override areIn(): boolean {
    return true;
  }
}

/** For an instance whose values could not be read: any text may repeat one. */
export const UNKNOWN_VALUES: MaskedValues = new UnknownValues([]);
