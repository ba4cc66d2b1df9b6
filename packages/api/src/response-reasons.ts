/**
 * Extracts error codes and reasons from a service's response that is quoted in an error message. The response may be quoted as
 * JSON, or as an object printed by the worker's programming language.
 */

export interface Reasons {
  /** The error codes, such as `E1042`. Unlike other numbers in a message, they distinguish causes. */
  readonly codes: readonly string[];
  readonly texts: readonly string[];
}

/**
 * Matches a value inside braces or brackets, with its key if it has one. Quotes may be escaped, as in JSON nested in a string. A
 * truncated value does not match, because each incident's message is cut off at a different place.
 */
const ENTRY =
  /(?<=[{[,])\s*(?:\\?["']?([\w@-]+)\\?["']?\s*[:=]\s*(?:\[\s*)?)?(?:(\\?["'])((?:(?!\2)(?:[^\\]|\\.))*)\2|(\d+))(?=\s*[,}\]])/g;
const CODE_KEY = /^(?:(?:err|error|fault|reason|result|decline|sub)[_-]?)?code$|^errno$/i;
const CODE = /^[a-z_.-]*\d{1,5}$/i;
const REASON_KEY =
  /(?:message|msg|error|reason|state|status|result|outcome)s?$|^(?:error|fault|decline)[_-]?(?:code|description|details?|string|text|type)$|^(?:code|details?|title|type|cause|field|param)$/i;
/**
 * Matches a constant such as `CARD_EXPIRED`. A value under an unknown key counts as an error reason only if it is such a constant
 * or a phrase.
 */
const CONSTANT = /^[a-z]+(?:_[a-z]+)+$/i;
const CAPITALIZED = /^\p{Lu}\p{L}+$/u;
const SENTENCE = /\p{L}{2} \p{Ll}{2}/u;

export function reasonsIn(message: string): Reasons {
  const start = message.search(/[{[]/);
  const entries = [...(start < 0 ? [] : message.slice(start).matchAll(ENTRY))].map(
    ([, key = '', , text, number = '']) => ({ key, text: (text ?? number).replace(/\\+(["'/])/g, '$1') }),
  );
  const codes = entries.filter(({ key, text }) => CODE_KEY.test(key) && CODE.test(text));
  const named = entries.filter(({ key }) => REASON_KEY.test(key) || CODE_KEY.test(key));
  // Fields with unknown names often just repeat the request. They are used only if no well-known field, such as `message`,
  // explains the failure in words.
  const worded = named.some(({ text }) => isWorded(text)) ? [] : entries.filter(({ text }) => isWorded(text));
  // If nothing else explains the failure, a single word such as `Rejected` may do so.
  const others =
    named.length + worded.length > 0 ? worded : entries.filter(({ text }) => CAPITALIZED.test(text));
  return {
    codes: codes.map(({ text }) => text),
    texts: [...named, ...others].map(({ text }) => text),
  };
}

function isWorded(text: string): boolean {
  return CONSTANT.test(text) || SENTENCE.test(text);
}
