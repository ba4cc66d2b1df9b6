/**
 * The values of the masked variables of one process instance, so that they can be recognized where they are repeated: in
 * the message of an incident, in a correlation key, or in another variable.
 */
import { MIN_MASKED_VALUE_LENGTH } from '../limits.js';
import { isConnectorError, type ShownSentence, withSentences } from './error-sentences.js';
import { withoutCopies } from './hidden-copies.js';
import { isStructure, propertyNamesIn, scalarsIn } from './json-tokens.js';
import { HIDDEN, HIDDEN_TEXT, type MaskedNames } from './masked-names.js';
import { type Span, TextFinder } from './text-finder.js';

/**
 * Matches a property name that consists only of letters. Such a name is part of the data's schema, and equals a masked value only
 * by chance.
 */
const ORDINARY_NAME = /^[\p{L}_-]*$/u;

export class MaskedValues {
  readonly #jsonTexts: readonly string[];
  readonly #masked: TextFinder;
  readonly #readIndependentTexts: () => readonly string[];
  readonly #sentences: ReadonlyMap<string, string>;
  #independent: TextFinder | undefined;
  #structures: ReturnType<typeof structuresAmong> | undefined;

  /**
   * Creates the matcher for the masked values of one instance.
   * @param jsonTexts the masked values, which may be truncated
   * @param readIndependentTexts returns texts that are not secret even if they contain a masked value, such as the model's
   * constants (ADR 149). It is slow, so it is called only after a match.
   * @param sentences the messages of connector errors that stay visible although their field name is masked
   */
  constructor(
    jsonTexts: readonly string[],
    readIndependentTexts: () => readonly string[] = () => [],
    sentences: readonly ShownSentence[] = [],
  ) {
    this.#sentences = new Map(sentences);
    this.#masked = new TextFinder(jsonTexts.flatMap(scalarsIn), { findsCutStrings: true });
    this.#jsonTexts = jsonTexts;
    this.#readIndependentTexts = readIndependentTexts;
  }

  /** Returns the text with a placeholder wherever it repeats a masked value. */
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

  /** Whether a JSON text repeats one of the values in a string, a number or the name of a property. */
  areIn(json: string): boolean {
    return !this.#masked.isEmpty && (this.#areInScalars(json) || this.#areInNames(json));
  }

  /** Returns a JSON text with its masked fields hidden, and with a placeholder wherever the rest repeats a masked value. */
  hideInJson(json: string, names: MaskedNames): string {
    const hasSentences = this.#sentences.size > 0 && isConnectorError(json);
    const rest = hasSentences ? withSentences(json, names, this.#sentences) : names.hideFieldsIn(json);
    if (!this.areIn(rest)) return rest;
    const { texts, lengths, values } = (this.#structures ??= structuresAmong(this.#jsonTexts));
    // Short values are normally not hidden, because they may equal a masked value by chance. But a JSON text that shares a value
    // with a masked object or list may be an edited copy of it. In that case its short values are hidden too.
    const repeatsStructure = scalarsIn(rest).some((each) => each !== '' && values.commonStart(each) === each);
    return withoutCopies(rest, {
      hideIn: (text) => this.hideIn(text),
      areIn: (part) => this.#areInScalars(part),
      isMaskedStructure: (part) => lengths.has(part.length) && texts.has(part),
      mayBeCopy: (scalar) => repeatsStructure && isUnrecognizable(scalar),
    });
  }

  #areInScalars(json: string): boolean {
    return scalarsIn(json).some((each) => this.#copiesIn(each).next().done !== true);
  }

  #areInNames(json: string): boolean {
    if (!this.#masked.mayBeIn(json)) return false;
    return propertyNamesIn(json).some((name) => !ORDINARY_NAME.test(name) && this.#areInScalars(`"${name}"`));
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

function structuresAmong(jsonTexts: readonly string[]) {
  // Empty objects and lists are left out, because they equal other data by chance.
  const texts = jsonTexts.filter((json) => isStructure(json) && json.length > 2);
  return {
    texts: new Set(texts),
    lengths: new Set(texts.map(({ length }) => length)),
    values: new TextFinder(texts.flatMap(scalarsIn)),
  };
}

function isUnrecognizable(scalar: string): boolean {
  if (scalar === 'true' || scalar === 'false') return true;
  return scalarsIn(scalar).some(({ length }) => length < MIN_MASKED_VALUE_LENGTH);
}

export const NO_VALUES = new MaskedValues([]);

class UnknownValues extends MaskedValues {
  override hideIn(text: string): string {
    return text === '' ? text : HIDDEN_TEXT;
  }

  override hideInJson(): string {
    return HIDDEN;
  }

  override areIn(): boolean {
    return true;
  }
}

/**
 * Used in place of an instance's masked values if they could not be read. It treats every text as a possible copy of a masked
 * value.
 */
export const UNKNOWN_VALUES: MaskedValues = new UnknownValues([]);
