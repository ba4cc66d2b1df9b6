/**
 * Writes CSV (RFC 4180) that a spreadsheet can open without evaluating or changing any value. Strings are always quoted, so a
 * missing value, the empty string, `null` and `"null"` can be told apart.
 */

/** A value that stays JSON text, because parsing would round its numbers. */
export interface JsonCell {
  readonly text: string;
}

/** The value of one CSV field. Null stands for a missing value. */
export type Cell = string | number | boolean | null | JsonCell;

/**
 * The style of CSV. `spreadsheet` protects values from being evaluated or converted. `raw` is for programs: it has no byte order
 * mark, and adds nothing to a value.
 */
export type CsvDialect = 'spreadsheet' | 'raw';

/** Tells Excel that the file is UTF-8. */
export const BYTE_ORDER_MARK = '\uFEFF';
export const CSV_LINE_END = '\r\n';

/** Matches the strings that spreadsheets evaluate as formulas, including those with leading white space or full-width signs. */
const FORMULA = /^(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/;
/**
 * Matches a separator that is followed by a formula. Spreadsheets that split at semicolons or tabs begin a cell there, even
 * inside quotes. The lookahead stops at the next separator, to keep the time linear.
 */
const FORMULA_AFTER_SEPARATOR = /[;\t\r\n](?=[ "\v\f\u00a0\u2000-\u200a\u202f\u3000]*[=+\-@＝＋－＠])/g;

/** Matches the letters that can occur in a number, a date or a time, such as an exponent or the name of a month. */
const NOTATION =
  /(?<=\d)[et](?=[+-]?\d)|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:tember|t)?|oct(?:ober)?|(?:nov|dec)(?:ember)?|[ap]m/gi;
const OTHER_THAN_NUMERIC = /[^\p{Nd}\p{Sc}\s.,:/()%+-]/u;
const DIGIT = /\p{Nd}/u;
const CONSTANT = /^\s*(?:true|false|#N\/A|#[A-Z/0]+[!?])\s*$/i;

/** Spreadsheets keep this many significant digits of a number. */
const KEPT_DIGITS = 15;

export function csvOf(rows: readonly (readonly Cell[])[]): string {
  const lines = rows.map((row) => row.map((cell) => csvField(cell, 'spreadsheet')).join(',') + CSV_LINE_END);
  return BYTE_ORDER_MARK + lines.join('');
}

export function csvField(cell: Cell, dialect: CsvDialect): string {
  if (typeof cell === 'string') return stringField(cell, dialect);
  if (typeof cell !== 'object' || cell === null) return String(cell ?? '');
  const { text } = cell;
  if (text.startsWith('"')) return stringField(String(JSON.parse(text)), dialect);
  if (text.startsWith('{') || text.startsWith('[')) return stringField(text, dialect);
  return dialect === 'spreadsheet' && wouldBeRounded(text) ? `"'${text}"` : text;
}

/**
 * Formats a string as a CSV field. It adds a leading apostrophe if a spreadsheet would otherwise evaluate or convert the string.
 * A string that already begins with an apostrophe gets a second one, so that a reader can always remove the first.
 */
function stringField(text: string, dialect: CsvDialect): string {
  if (dialect === 'raw') return quoted(text);
  const prefix = FORMULA.test(text) || wouldBeConverted(text) || text.startsWith("'") ? "'" : '';
  return quoted(prefix + text.replace(FORMULA_AFTER_SEPARATOR, "$&'"));
}

function quoted(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

/**
 * Whether a spreadsheet would convert a string despite its quotes, such as `007` to 7, `1-2` to a date, or a key to a rounded
 * number.
 */
function wouldBeConverted(text: string): boolean {
  return CONSTANT.test(text) || (DIGIT.test(text) && !OTHER_THAN_NUMERIC.test(text.replace(NOTATION, '')));
}

function wouldBeRounded(number: string): boolean {
  if (number.length <= KEPT_DIGITS) return false;
  const digits = number.replace(/e.*|\D/gi, '');
  return /[1-9]/.test(digits.replace(/^0+/, '').slice(KEPT_DIGITS));
}
