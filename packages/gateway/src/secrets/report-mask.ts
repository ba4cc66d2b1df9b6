/**
 * Puts the references back where a worker repeats the values of its job's secrets, as one does that returns its variables or
 * quotes a request in an error (ADR 225).
 */
import { type JobResultValue, type JsonDocument, NO_JOB_RESULT, secretReferenceOf } from '@grevy/protocol';
import { MIN_MASKED_SECRET_LENGTH, MIN_MASKED_SECRET_PART_LENGTH } from '../limits.js';
import { parseVariables } from '../variables.js';
import type { NamedValue } from './secret-source.js';
import { spellingsOf, splitAt } from './spellings.js';

/** A string of canonical JSON text, be it a key or a value. */
const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

const BASIC_CREDENTIALS = /\bBasic [\w+/=-]+/gi;

interface Spelling {
  readonly text: string;
  readonly reference: string;
  /** Whether the value is long enough not to be part of other data by chance. */
  readonly isLong: boolean;
}

export type Mask = Pick<ReportMask, 'message' | 'string' | 'variables' | 'result'>;

export class ReportMask {
  /** The longest goes first, because it may contain another. */
  readonly #spellings: readonly Spelling[];
  readonly #longSpellings: readonly Spelling[];
  readonly #shortSpellings: readonly Spelling[];

  constructor(values: Iterable<NamedValue>) {
    this.#spellings = [...values]
      .filter(([, value]) => value.length >= MIN_MASKED_SECRET_LENGTH)
      .flatMap(([name, value]) =>
        spellingsOf(value).map((text) => ({
          text,
          reference: secretReferenceOf(name),
          isLong: value.length >= MIN_MASKED_SECRET_PART_LENGTH,
        })),
      )
      .sort((one, other) => other.text.length - one.text.length);
    this.#longSpellings = this.#spellings.filter(({ isLong }) => isLong);
    this.#shortSpellings = this.#spellings.filter(({ isLong }) => !isLong);
  }

  message(text: string): string {
    return masked(text, this.#spellings);
  }

  /** For data, where a short value that is part of a string is taken for chance, except in Basic credentials. */
  string(text: string): string {
    if (this.#spellings.length === 0) return text;
    const whole = this.#spellings.find((spelling) => spelling.text === text);
    if (whole !== undefined) return whole.reference;
    return masked(text, this.#longSpellings, (piece) =>
      piece.replace(BASIC_CREDENTIALS, (credentials) => masked(credentials, this.#shortSpellings)),
    );
  }

  variables(document: JsonDocument): JsonDocument {
    if (this.#spellings.length === 0) return document;
    const text = document.replace(JSON_STRING, (literal, offset: number) => {
      const string = JSON.parse(literal) as string;
      const isKey = document[offset + literal.length] === ':';
      return JSON.stringify(isKey ? masked(string, this.#longSpellings) : this.string(string));
    });
    return parseVariables(text);
  }

  result(result: JobResultValue): JobResultValue {
    if (this.#spellings.length === 0 || result === NO_JOB_RESULT) return result;
    const activateElements = result.activateElements.map((each) => ({
      ...each,
      variables: this.variables(each.variables),
    }));
    return { ...result, activateElements };
  }
}

/** A reference that has been put in is not searched again, since it may contain a shorter value. */
function masked(
  text: string,
  spellings: readonly Spelling[],
  maskRest = (piece: string) => piece,
  index = 0,
): string {
  for (let at = index; ; at += 1) {
    const spelling = spellings[at];
    if (spelling === undefined) return maskRest(text);
    const pieces = splitAt(text, spelling.text);
    if (pieces.length > 1)
      return pieces.map((piece) => masked(piece, spellings, maskRest, at + 1)).join(spelling.reference);
  }
}

export const NO_MASK = new ReportMask([]);
