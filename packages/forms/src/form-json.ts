/** Reads and writes the variables of a form as JSON. Masked values are read as `Masked` objects, and written as placeholders. */
import { deeper, FeelContext, FeelError, type FeelValue, fromJson, isList, MapContext } from '@grevy/feel';
import { formValueToJson } from '@grevy/feel/forms';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { FormBudget } from './form-budget.js';
import { Masked, type Value } from './form-values.js';

/** The string that the pages get in place of a masked value. */
export const PLACEHOLDER = '(hidden)';

/** A number as it was written, so that `1.50` and `5.0` are written back unchanged. */
class NumberText extends FeelError {}

export interface ReadOptions {
  /** The JSON Pointer of the parsed text within the variables. It is empty by default. */
  readonly pointer?: string;
  /** Is called with each name that occurs twice in one object. */
  readonly onDuplicate?: (name: string) => void;
  /** Whether a property of this name is masked. */
  readonly isMasked?: (name: string) => boolean;
  /** Returns the value that the placeholder of a masked value at this JSON Pointer stands for. */
  readonly onPlaceholder?: (pointer: string) => FeelValue;
  /**
   * Returns the value to use for a string that contains the placeholder of a masked value among other text. By default, the
   * string itself is used.
   */
  readonly onHiddenPart?: (pointer: string, text: string) => FeelValue;
  /** Keeps the text of each number, for a value that is only copied and written again. */
  readonly keepsNumberTexts?: boolean;
}

const SCALAR = /[^,\]}]+/y;

/** Reads JSON without white space. Unlike `fromJson`, it reads each character once however deep the value is. */
export function readValue(json: string, budget: FormBudget, options: ReadOptions = {}): FeelValue {
  const { onDuplicate, isMasked, onPlaceholder, onHiddenPart, keepsNumberTexts = false } = options;
  budget.spend('character', json.length);
  let at = 0;
  const take = (end: number): string => json.slice(at, (at = end));
  const readString = (): string => {
    let end = at + 1;
    while (end < json.length && json[end] !== '"') end += json[end] === '\\' ? 2 : 1;
    return String(JSON.parse(take(end + 1)));
  };
  const read = (depth: number, pointer: string): FeelValue => {
    budget.spend('value');
    const opening = json[at];
    if (opening === '"') {
      const text = readString();
      if (text === PLACEHOLDER) return onPlaceholder === undefined ? text : onPlaceholder(pointer);
      return onHiddenPart !== undefined && text.includes(PLACEHOLDER) ? onHiddenPart(pointer, text) : text;
    }
    if (opening !== '[' && opening !== '{') {
      SCALAR.lastIndex = at;
      const text = take(SCALAR.test(json) ? SCALAR.lastIndex : at);
      if (keepsNumberTexts && /\d/.test(text)) return new NumberText(text);
      if (!text.includes('.')) return fromJson(text);
      budget.spend('field');
      // A form does not distinguish 5.0 from 5, so the number is normalized by converting it to a double. This is done only for
      // up to 16 characters, where no digits can be lost.
      return fromJson(text.length <= 16 ? String(Number(text)) : text);
    }
    const items: FeelValue[] = [];
    const entries = new Map<string, FeelValue>();
    for (at++; json[at] !== ']' && json[at] !== '}'; at += json[at] === ',' ? 1 : 0) {
      if (opening === '[') items.push(read(deeper(depth), `${pointer}/${items.length}`));
      else {
        const name = readString();
        if (entries.has(name)) onDuplicate?.(name);
        at++;
        const inner = pointerTo(name, pointer);
        const value = read(deeper(depth), inner);
        entries.set(name, isMasked?.(name) === true ? new Masked(inner, value) : value);
      }
    }
    at++;
    return opening === '[' ? items : new MapContext(entries, 'itself');
  };
  return read(0, options.pointer ?? '');
}

/**
 * Parses the JSON of a variable. A value whose name is masked becomes a `Masked` object. If `hasMasks` is true, so does each
 * placeholder that the server has put in place of a masked value.
 */
export function readVariable(
  name: string,
  json: string | undefined,
  budget: FormBudget,
  { hasMasks = true, ...options }: ReadOptions & { readonly hasMasks?: boolean } = {},
): Value {
  if (json === undefined) return undefined;
  const pointer = pointerTo(name);
  const placeholders = hasMasks && { onPlaceholder: (at: string) => new Masked(at) };
  const value = readValue(json, budget, { ...placeholders, ...options, pointer });
  return options.isMasked?.(name) === true ? new Masked(pointer, value) : value;
}

/**
 * Writes a value as JSON.
 * @param onMasked is called with the JSON Pointer of each placeholder that is written
 */
export function writeValue(
  value: FeelValue,
  onMasked?: (masked: Masked, pointer: string) => void,
  pointer = '',
): string {
  const write = (part: FeelValue, name: string | number): string =>
    writeValue(part, onMasked, pointerTo(String(name), pointer));
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (value instanceof NumberText) return value.message;
  if (isList(value)) return `[${value.map(write).join()}]`;
  if (value instanceof FeelContext)
    return `{${[...value.entries()].map(([name, part]) => `${JSON.stringify(name)}:${write(part, name)}`).join()}}`;
  if (value instanceof Masked) {
    onMasked?.(value, pointer);
    return JSON.stringify(PLACEHOLDER);
  }
  const written = formValueToJson(value);
  return written.ok ? written.json : 'null';
}

/** Returns the SHA-256 of a JSON text in hexadecimal, or an empty string for a value that does not exist. */
export function digestOf(json: string | undefined): string {
  return json === undefined ? '' : bytesToHex(sha256(utf8ToBytes(json)));
}

/** Appends a name to a JSON Pointer, escaped as in RFC 6901. */
export function pointerTo(name: string, parent = ''): string {
  return `${parent}/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`;
}

export function pathOfPointer(pointer: string): readonly string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((name) => name.replaceAll('~1', '/').replaceAll('~0', '~'));
}
