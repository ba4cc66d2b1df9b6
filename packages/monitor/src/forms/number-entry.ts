/** Reads a number as people type or paste it. An entry that could mean two numbers is rejected, never guessed (ADR 139). */
import { localeOfPage, texts } from '../texts/texts.js';
import { invalidEntry, isLongNumber, losesDigits } from './form-values.js';

export interface NumberRules {
  /**
   * The decimal separators of the page's language and of the browser's locale. Numbers are shown with the first one. If the
   * two differ, nobody can tell which of them the person uses.
   */
  readonly separators: readonly [string, string];
  readonly decimalDigits?: number | undefined;
  readonly serializeToString?: boolean | undefined;
  /** The field's prefix and suffix, such as `€`. An entry may repeat them, but may not have another currency or unit. */
  readonly units?: readonly string[];
}

/** Matches the invisible Unicode characters that spreadsheets and web pages put around numbers and dates. */
export const INVISIBLE = /[\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g;
const MINUS_SIGNS = /[\u2010-\u2015\u2212\uff0d]/g;
const SPACES = /[\u00a0\u2007\u2009\u202f]/g;
const APOSTROPHES = /[\u2018\u2019\u02bc]/g;

const NUMBER = /^([+-]?) *([\d.,' ]+?)(?:e([+-]?\d{1,3}))?$/i;
/** Matches digits that are grouped in thousands, or in lakhs as in India, with a single kind of separator. */
const GROUPED = /^[1-9](?:\d{0,2}([.,' ])\d{3}(?:\1\d{3})*|\d?,(?:\d\d,)+\d{3})$/;
const TWO_READINGS = /^([1-9]\d{0,2})([.,])(\d{3})$/;
const SMALLEST_INTEGER = -(2n ** 63n);
const LARGEST_INTEGER = 2n ** 63n - 1n;

/**
 * Parses the text of a number field.
 * @returns null, a number, a `LongNumber`, a string if `serializeToString` is set, or an `InvalidEntry`
 */
export function readNumber(entered: string, rules: NumberRules): unknown {
  const invalid = (problem: string) => invalidEntry([entered], problem);
  const text = normalized(entered);
  if (text === '') return null;
  const unit = rules.units?.map(normalized).find((each) => isUnitOf(text, each));
  const [, sign, digits, exponent] = NUMBER.exec(text.replace(unit ?? '', '').trim()) ?? [];
  if (sign === undefined || digits === undefined) return invalid(notANumber(rules));
  const minus = sign === '-' ? '-' : '';
  const [, before, separator = '', after] = (exponent === undefined && TWO_READINGS.exec(digits)) || [];
  let parts = partsOf(digits);
  if (before !== undefined && after !== undefined && !rules.separators.every((own) => own === separator)) {
    // An entry such as `1,234` is ambiguous. It is read as 1234 only if the separator is not a decimal separator in the user's
    // locale, and the field allows fewer than three decimal places.
    const isGrouped = !rules.separators.includes(separator) && (rules.decimalDigits ?? 3) < 3;
    if (!isGrouped) {
      const [own, other] = rules.separators;
      const fraction = `${minus}${before}${own}${after}${own === other ? '' : '0'}`;
      return invalid(texts.form.entry.ambiguousNumber(`${minus}${before}${after}`, fraction));
    }
    parts = [before + after, ''];
  }
  if (parts === undefined) return invalid(notANumber(rules));
  const [whole, fraction] = exponent === undefined ? parts : shifted(parts, Number(exponent));
  const decimal = `${minus}${whole || '0'}${fraction === '' ? '' : '.'}${fraction}`;
  if (rules.serializeToString === true) return decimal;
  return numberOf(decimal) ?? invalid(texts.form.entry.tooManyDigits);
}

/** The value of a number field in decimal notation with a point; empty if it has none. */
export function decimalOf(value: unknown): string {
  if (isLongNumber(value)) return value.__digits;
  if (typeof value !== 'number' && typeof value !== 'string') return '';
  const [, minus, whole = '', fraction = '', exponent] =
    /^(-?)(\d*)\.?(\d*)e([+-]?\d{1,3})$/i.exec(String(value)) ?? [];
  if (exponent === undefined) return String(value);
  return `${minus}${shifted([whole, fraction], Number(exponent)).filter(Boolean).join('.')}`;
}

export function localSeparators(): NumberRules['separators'] {
  return [decimalSeparatorOf(localeOfPage()), decimalSeparatorOf(navigator.language)];
}

export function localNumberText(decimal: string): string {
  return decimal.replace('.', localSeparators()[0]);
}

function decimalSeparatorOf(locale: string): string {
  return new Intl.NumberFormat(locale).format(0.5).includes(',') ? ',' : '.';
}

function normalized(text: string): string {
  return text
    .replace(INVISIBLE, '')
    .replace(MINUS_SIGNS, '-')
    .replace(SPACES, ' ')
    .replace(APOSTROPHES, "'")
    .trim();
}

/**
 * Whether the entry begins or ends with this unit. A unit that contains digits, such as `.00`, never matches, because it could be
 * part of the number.
 */
function isUnitOf(text: string, unit: string): boolean {
  if (!/^[^\d]*[\p{L}\p{Sc}%°][^\d]*$/u.test(unit) || /^[+-]|[+-]$/.test(unit)) return false;
  return text.endsWith(unit) || text.replace(/^[+-] */, '').startsWith(unit);
}

/**
 * Splits a number into the digits before and after its decimal separator. That is the last point or comma, unless the same
 * character occurs earlier too.
 */
function partsOf(digits: string): readonly [string, string] | undefined {
  const [, head = '', separator, tail = ''] = /^(.*)([.,])(\d*)$/.exec(digits) ?? [];
  const [whole, fraction] = separator === undefined || head.includes(separator) ? [digits, ''] : [head, tail];
  if (whole + fraction === '' || !(/^\d*$/.test(whole) || GROUPED.test(whole))) return undefined;
  return [whole.replace(/\D/g, ''), fraction];
}

function shifted([whole, fraction]: readonly [string, string], exponent: number): readonly [string, string] {
  const point = whole.length + exponent;
  const digits = '0'.repeat(Math.max(0, -point)) + (whole + fraction).padEnd(point, '0');
  const at = Math.max(0, point);
  return [digits.slice(0, at).replace(/^0+/, '') || '0', digits.slice(at)];
}

/**
 * Converts decimal text to a number or a `LongNumber`. Returns undefined if a variable, which stores 64-bit integers and doubles,
 * cannot hold it exactly.
 */
function numberOf(decimal: string): unknown {
  const shortest = decimal.replace(/^(-?)0+(?=\d)/, '$1').replace(/\.0*$|(\.\d*[1-9])0+$/, '$1');
  if (shortest === '-0') return 0;
  if (shortest.includes('.')) return decimalOf(Number(shortest)) === shortest ? Number(shortest) : undefined;
  if (!losesDigits(shortest)) return Number(shortest);
  const integer = BigInt(shortest);
  return integer < SMALLEST_INTEGER || integer > LARGEST_INTEGER ? undefined : { __digits: shortest };
}

function notANumber({ separators: [own], decimalDigits }: NumberRules): string {
  return texts.form.entry.notANumber(decimalDigits === 0 ? '1234' : `1234${own}5`);
}
