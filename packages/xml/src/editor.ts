/**
 * Changes single elements of a well-formed document, and keeps every other byte. The file is never decoded and encoded again:
 * markup is ASCII, so the editor finds it among the file's code units.
 */
import { lossyText, markedEncoding } from '@grevy/protocol/text';
import { codeUnitsOf, declaredEncoding, utf16Of } from './decode.js';
import { descendantsOf } from './descendants.js';
import { XMLNS_NAMESPACE, type XmlElement } from './document.js';

export interface NewElement {
  /** The element's namespace. The prefix is used and declared only if the document has no prefix for this namespace yet. */
  readonly namespace: { readonly uri: string; readonly prefix: string };
  readonly localName: string;
  readonly attributes?: Readonly<Record<string, string | number>>;
  readonly children?: readonly NewElement[];
}

interface Span {
  /** The offset at which the white space before the element starts. */
  readonly spaceStart: number;
  readonly start: number;
  readonly startTagEnd: number;
  end: number;
}

const MARKUP = /<!--[^]*?-->|<!\[CDATA\[[^]*?\]\]>|<\?[^]*?\?>|(<[^"'>]*(?:(?:"[^"]*"|'[^']*')[^"'>]*)*>)/g;
const ATTRIBUTE = /([^ \t\r\n=]+)[ \t\r\n]*=[ \t\r\n]*("[^"]*"|'[^']*')|[^ \t\r\n]+/g;
const ESCAPE = 0x1b;

/**
 * Returns false for a file with escape sequences, as in ISO-2022-JP, where the bytes of markup can occur inside other characters.
 */
export function isEditable(bytes: Uint8Array): boolean {
  return utf16Of(bytes) !== undefined || !bytes.includes(ESCAPE);
}

export class XmlEditor {
  readonly #utf16: ReturnType<typeof utf16Of>;
  /** The file's content as a string with one character for each code unit, which is a byte except in UTF-16. */
  readonly #units: string;
  readonly #isUtf8: boolean;
  readonly #lineEnd: string;
  readonly #indentStep: string;
  readonly #spans = new Map<XmlElement, Span>();
  readonly #edits: { readonly start: number; readonly end: number; readonly units: string }[] = [];

  /** @param root the root element that was parsed from `bytes` */
  constructor(bytes: Uint8Array, root: XmlElement) {
    this.#utf16 = utf16Of(bytes);
    const mark = markedEncoding(bytes) === undefined ? '' : '\uFEFF';
    this.#units = this.#utf16 === undefined ? codeUnitsOf(bytes) : mark + lossyText(bytes, this.#utf16);
    const encoding = declaredEncoding(this.#units.slice(this.#units.indexOf('<'))) ?? 'utf-8';
    this.#isUtf8 = this.#utf16 === undefined && encoding === 'utf-8';
    this.#lineEnd = /\r\n?|\n/.exec(this.#units)?.[0] ?? '\n';
    this.#findSpans(root);
    this.#indentStep = this.#indentOf(root.children[0] ?? root) || '  ';
  }

  /** Sets an attribute, or removes it if `value` is undefined. */
  setAttribute(element: XmlElement, name: string, value: string | number | undefined): void {
    const { start, startTagEnd } = this.#spanOf(element);
    const tag = this.#units.slice(start, startTagEnd);
    const found = [...tag.matchAll(ATTRIBUTE)].find((match) => match[1] === name);
    const units = value === undefined ? '' : `${name}="${this.#escaped(value)}"`;
    const at = start + (found?.index ?? tag.search(/[ \t\r\n/>]/));
    if (found !== undefined) this.#edits.push({ start: at, end: at + found[0].length, units });
    else if (units !== '') this.#edits.push({ start: at, end: at, units: ` ${units}` });
  }

  remove(element: XmlElement): void {
    const { spaceStart, end } = this.#spanOf(element);
    this.#edits.push({ start: spaceStart, end, units: '' });
  }

  /** Inserts elements into `parent` after the child `previous`, or at the start if `previous` is undefined. */
  insert(parent: XmlElement, previous: XmlElement | undefined, elements: readonly NewElement[]): void {
    if (elements.length === 0) return;
    const { start, startTagEnd, end } = this.#spanOf(parent);
    const indent = previous ? this.#indentOf(previous) : this.#indentOf(parent) + this.#indentStep;
    const units = elements.map((element) => this.#withNamespaces(element, parent, indent)).join('');
    if (startTagEnd < end) {
      const at = previous ? this.#spanOf(previous).end : startTagEnd;
      this.#edits.push({ start: at, end: at, units });
      return;
    }
    const [name] = this.#units.slice(start + 1, end).split(/[ \t\r\n/]/, 1);
    const endTag = `${this.#lineEnd}${this.#indentOf(parent)}</${name}>`;
    this.#edits.push({ start: end - '/>'.length, end, units: `>${units}${endTag}` });
  }

  /** Returns the edited file, or undefined if nothing was changed. */
  editedBytes(): Uint8Array | undefined {
    if (this.#edits.length === 0) return undefined;
    let units = '';
    let copied = 0;
    for (const edit of this.#edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
      units += this.#units.slice(copied, edit.start) + edit.units;
      copied = edit.end;
    }
    units += this.#units.slice(copied);
    const view = new DataView(new ArrayBuffer(units.length * (this.#utf16 === undefined ? 1 : 2)));
    for (let index = 0; index < units.length; index++) {
      if (this.#utf16 === undefined) view.setUint8(index, units.charCodeAt(index));
      else view.setUint16(2 * index, units.charCodeAt(index), this.#utf16 === 'utf-16le');
    }
    return new Uint8Array(view.buffer);
  }

  #findSpans(root: XmlElement): void {
    const elements = descendantsOf(root);
    const open: Span[] = [];
    for (const { 1: tag, index: start } of this.#units.matchAll(MARKUP)) {
      if (tag === undefined) continue;
      const end = start + tag.length;
      const closed = tag.startsWith('</') ? open.pop() : undefined;
      if (closed !== undefined) {
        closed.end = end;
        continue;
      }
      let spaceStart = start;
      while (/[ \t\r\n]/.test(this.#units.charAt(spaceStart - 1))) spaceStart--;
      const span = { spaceStart, start, startTagEnd: end, end };
      const next = elements.next();
      if (next.done !== true) this.#spans.set(next.value, span);
      if (!tag.endsWith('/>')) open.push(span);
    }
  }

  #spanOf(element: XmlElement): Span {
    const span = this.#spans.get(element);
    if (span === undefined) throw new Error(`Expected <${element.name}> to be in the edited document`);
    return span;
  }

  #indentOf(element: XmlElement): string {
    const { spaceStart, start } = this.#spanOf(element);
    const lines = this.#units.slice(spaceStart, start).split(/[\r\n]/);
    return lines.at(-1) ?? '';
  }

  /**
   * Serializes a new element with its children. Missing namespaces are declared on the new element itself, so that no existing
   * tag has to change.
   */
  #withNamespaces(top: NewElement, parent: XmlElement, topIndent: string): string {
    const declarations: Record<string, string> = {};
    const write = (element: NewElement, indent: string): string => {
      const { namespace, localName, attributes, children = [] } = element;
      let prefix = prefixOf(namespace.uri, parent);
      if (prefix === undefined) {
        prefix = namespace.prefix;
        while (parent.lookupNamespace(prefix) !== undefined) prefix += '_';
        declarations[`xmlns:${prefix}`] = namespace.uri;
      }
      const name = prefix === '' ? localName : `${prefix}:${localName}`;
      const content = children.map((child) => write(child, indent + this.#indentStep)).join('');
      const pairs = Object.entries({ ...attributes, ...(element === top && declarations) });
      const tag = [name, ...pairs.map(([key, value]) => `${key}="${this.#escaped(value)}"`)].join(' ');
      const line = this.#lineEnd + indent;
      return content === '' ? `${line}<${tag} />` : `${line}<${tag}>${content}${line}</${name}>`;
    };
    return write(top, topIndent);
  }

  /**
   * Escapes an attribute value. Outside UTF-8, non-ASCII characters become character references, which are valid in every
   * encoding.
   */
  #escaped(value: string | number): string {
    return String(value).replace(/[<&"]|[^ -~]/gu, (character) =>
      this.#isUtf8 && character > '\u00a0'
        ? encodeURI(character).replace(/%(..)/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))
        : `&#${character.codePointAt(0)};`,
    );
  }
}

/** Returns an ASCII prefix that is bound to the namespace at this element, if there is one. */
function prefixOf(uri: string, element: XmlElement): string | undefined {
  for (let scope: XmlElement | undefined = element; scope !== undefined; scope = scope.parent) {
    for (const { namespace, localName, value } of scope.attributes) {
      if (namespace !== XMLNS_NAMESPACE || value !== uri) continue;
      const prefix = localName === 'xmlns' ? '' : localName;
      if (/^[\w.-]*$/.test(prefix) && element.lookupNamespace(prefix) === uri) return prefix;
    }
  }
  return undefined;
}
