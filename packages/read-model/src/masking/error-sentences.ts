/**
 * Keeps a connector's error messages readable although they are in a masked field.
 * For example, a service may respond with `{"errors":{"iban":["is not valid"]}}`. The message is shown even if `iban` is masked.
 * Masked values that such a message quotes are still hidden. The code calls these messages "sentences".
 */
import {
  MAX_COMPARED_SENTENCE_VALUES,
  MAX_MASKED_WORD_LENGTH,
  MAX_SHOWN_SENTENCE_LENGTH,
} from '../limits.js';
import { isStructure, scalarsIn, splitAtFields, STRUCTURE_TOKEN, unescaped } from './json-tokens.js';
import { HIDDEN, HIDDEN_TEXT, type MaskedNames } from './masked-names.js';

const CONNECTOR_ERROR = '"type":"io.camunda.connector.api.error.';
const LIST_OF_ERRORS = /error|violation|modelstate/i;
const WORD = /[\p{L}\p{N}]+/gu;

/**
 * An error message from a connector's error, both as it is stored and with its masked values hidden. Both forms are JSON strings.
 */
export type ShownSentence = readonly [stored: string, shown: string];

export function isConnectorError(json: string): boolean {
  return json.startsWith('{') && json.includes(CONNECTOR_ERROR);
}

/**
 * Extracts the error messages that lie in masked fields from a connector's error. `rest` is the error's JSON with null in their
 * places.
 */
export function splitAtSentences(
  json: string,
  names: MaskedNames,
): { readonly sentences: readonly string[]; readonly rest: string } {
  const sentences: string[] = [];
  // The stack of open objects and lists, each with the location of its current value.
  const open: Place[] = [];
  const rest = json.replace(STRUCTURE_TOKEN, (token, escaped?: string, colon?: string) => {
    if (isStructure(token)) open.push({ ...(open.at(-1) ?? ROOT), isInList: token === '[' });
    else if (token === '}' || token === ']') open.pop();
    else if (colon !== undefined)
      open[open.length - 1] = placeIn(open.at(-2) ?? ROOT, unescaped(escaped ?? ''), names);
    else if (
      escaped !== undefined &&
      token.length === escaped.length + 2 &&
      isSentence(unescaped(escaped), open.at(-1) ?? ROOT)
    ) {
      sentences.push(token);
      return 'null';
    }
    return token;
  });
  return { sentences, rest };
}

/** The location of a value in the error, as derived from the property names on its path. */
interface Place {
  readonly isInBody: boolean;
  readonly isMasked: boolean;
  readonly isBelowErrors: boolean;
  readonly isInList: boolean;
}

const ROOT: Place = { isInBody: false, isMasked: false, isBelowErrors: false, isInList: false };

function placeIn(outer: Place, name: string, names: MaskedNames): Place {
  // If the property `response` or `body` is itself masked, its whole content stays hidden, including any error messages in it.
  if (!outer.isInBody)
    return {
      ...ROOT,
      isInBody: name === 'body' && !outer.isMasked && !names.has(name),
      isMasked: outer.isMasked || names.has(name),
    };
  return {
    isInBody: true,
    isMasked: outer.isMasked || names.has(name),
    isBelowErrors: outer.isBelowErrors || (LIST_OF_ERRORS.test(name) && !names.has(name)),
    isInList: false,
  };
}

/**
 * Whether a string in a masked field looks like an error message in prose, which may be shown. Other strings stay hidden, because
 * they may be personal data from the called service, such as a name or an address.
 */
function isSentence(text: string, { isInBody, isMasked, isBelowErrors, isInList }: Place): boolean {
  if (!isInBody || !isMasked || text.length > MAX_SHOWN_SENTENCE_LENGTH || !/\S\s+\S/.test(text))
    return false;
  if (isBelowErrors) return /\p{Ll}{2}/u.test(text);
  return isInList && /(?:^|\s)\p{Ll}{2,}(?:[\s.,!]|$)/u.test(text);
}

/**
 * Finds the places where error messages quote known variable values.
 * @param knownValues the values as JSON text
 * @returns for each message, the quoted parts and the message with those parts hidden. It is undefined if there are too many
 * messages and values to compare.
 */
export function repetitionsIn(
  sentences: readonly string[],
  knownValues: readonly string[],
): readonly { readonly parts: readonly string[]; readonly sentence: ShownSentence }[] | undefined {
  const values = [...new Set(knownValues.flatMap(scalarsIn).map(withoutSpacing))].filter(
    (each) => each !== '',
  );
  if (sentences.length * values.length > MAX_COMPARED_SENTENCE_VALUES) return undefined;
  return sentences.map((stored) => {
    const text = unescaped(stored.slice(1, -1));
    const parts: string[] = [];
    let shown = '';
    let copiedUntil = 0;
    for (const [from, until] of spansIn(text, values)) {
      parts.push(JSON.stringify(text.slice(from, until)));
      if (from >= copiedUntil) shown += text.slice(copiedUntil, from) + HIDDEN_TEXT;
      copiedUntil = Math.max(copiedUntil, until);
    }
    return { parts, sentence: [stored, JSON.stringify(shown + text.slice(copiedUntil))] };
  });
}

function withoutSpacing(text: string): string {
  return (text.match(WORD) ?? []).join('').toLowerCase();
}

/**
 * Returns the start and end offsets of each place where the text quotes one of the values, in ascending order. A short value
 * matches only whole words.
 */
function spansIn(text: string, values: readonly string[]): readonly (readonly [number, number])[] {
  // Maps each code unit of `compared` to the start and the end of its character in the original text.
  const places: (readonly [number, number])[] = [];
  let compared = '';
  for (const { 0: character, index } of text.matchAll(/[\p{L}\p{N}]/gu)) {
    compared += character.toLowerCase();
    while (places.length < compared.length) places.push([index, index + character.length]);
  }
  const spans: (readonly [number, number])[] = [];
  for (const value of values) {
    for (let at = compared.indexOf(value); at >= 0; at = compared.indexOf(value, at + 1)) {
      const [from = 0, until = 0] = [places[at]?.[0], places[at + value.length - 1]?.[1]];
      const isInsideWord = places[at - 1]?.[1] === from || places[at + value.length]?.[0] === until;
      if (value.length > MAX_MASKED_WORD_LENGTH || !isInsideWord) spans.push([from, until]);
    }
  }
  return spans.sort((one, other) => one[0] - other[0]);
}

/**
 * Masks the fields of a connector's error that have a masked name. Error messages that are keys of `shown` are not hidden, but
 * replaced with their value in `shown`. A masked field that contains such a message keeps its JSON structure.
 */
export function withSentences(json: string, names: MaskedNames, shown: ReadonlyMap<string, string>): string {
  const own = new Set(splitAtSentences(json, names).sentences.filter((each) => shown.has(each)));
  const { fields, around } = splitAtFields(json, (name) => names.has(name));
  const shownField = (field: string): string => {
    if (![...field.matchAll(STRUCTURE_TOKEN)].some(([token]) => own.has(token))) return HIDDEN;
    return field.replace(STRUCTURE_TOKEN, (token, _escaped, colon?: string) => {
      if (colon !== undefined || /^[[\]{}]$/.test(token)) return token;
      return (own.has(token) ? shown.get(token) : undefined) ?? HIDDEN;
    });
  };
  return around.reduce((text, after, index) => text + shownField(fields[index - 1] ?? '') + after);
}
