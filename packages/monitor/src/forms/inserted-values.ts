/**
 * Values that an HTML component inserts with `{{…}}`. They are encoded while the HTML is parsed and decoded afterwards, so no
 * value can become an element, an attribute, a CSS rule or a CSS declaration.
 */

/** Matches an encoded value, which is delimited by two Unicode private-use characters. */
const ENCODED = /\ue000([\w%]*)\ue001/g;
/** Matches keywords, numbers, lengths and colours, which are safe to insert into CSS without escaping. */
const PLAIN_CSS = /^(?:[\w #.,%+-]|\b(?:rgb|hsl)a?\([\w .,%/]*\))*$/;

export function encodeValue(value: unknown): string {
  const hex = (character: string) => `%${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `\ue000${String(value ?? '').replace(/\W/g, hex)}\ue001`;
}

export function withValuesAsText(text: string): string {
  return text.replace(ENCODED, (_encoded, value: string) => decoded(value));
}

export function withValuesAsCss(css: string): string {
  return css.replace(ENCODED, (_encoded, encoded: string) => {
    const value = decoded(encoded);
    return PLAIN_CSS.test(value) ? value : CSS.escape(value);
  });
}

function decoded(value: string): string {
  return value.replace(/%(\w{4})/g, (_escape, hex: string) => String.fromCharCode(parseInt(hex, 16)));
}
