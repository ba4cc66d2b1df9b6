/**
 * Puts the references back where a worker repeats the values of its job's secrets, as one does that returns its variables or
 * quotes a request in an error (ADR 225). A value in another form, such as base64, is not found.
 */
import { type JobResultValue, type JsonDocument, NO_JOB_RESULT, secretReferenceOf } from '@grevy/protocol';
import { MIN_MASKED_SECRET_LENGTH, MIN_MASKED_SECRET_PART_LENGTH } from '../limits.js';
import { parseVariables } from '../variables.js';

/** A string of canonical JSON text, be it a key or a value. */
const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

interface Spelling {
  readonly value: string;
  readonly reference: string;
}

export class ReportMask {
  /** The longest goes first, because it may contain another. */
  readonly #spellings: readonly Spelling[];
  readonly #longSpellings: readonly Spelling[];

  /** @param values by the name of the secret */
  constructor(values: ReadonlyMap<string, string>) {
    this.#spellings = [...values]
      .filter(([, value]) => value.length >= MIN_MASKED_SECRET_LENGTH)
      // An error message often quotes the variables as JSON.
      .flatMap(([name, value]) =>
        [...new Set([value, JSON.stringify(value).slice(1, -1)])].map((spelled) => ({
          value: spelled,
          reference: secretReferenceOf(name),
        })),
      )
      .sort((one, other) => other.value.length - one.value.length);
    this.#longSpellings = this.#spellings.filter(
      ({ value }) => value.length >= MIN_MASKED_SECRET_PART_LENGTH,
    );
  }

  message(text: string): string {
    return masked(text, this.#spellings);
  }

  /** For data, where a short value that is part of a string is taken for chance. */
  string(text: string): string {
    return (
      this.#spellings.find(({ value }) => value === text)?.reference ?? masked(text, this.#longSpellings)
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
function masked(text: string, [first, ...others]: readonly Spelling[]): string {
  if (first === undefined) return text;
  return text
    .split(first.value)
    .map((piece) => masked(piece, others))
    .join(first.reference);
}

export const NO_MASK = new ReportMask(new Map());
