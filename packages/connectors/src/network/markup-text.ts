/** The text of an HTML page or an XML document. Error pages are seldom well-formed, so no parser reads them. */

/**
 * Matches one token of markup: a script or style, a comment, character data, a tag, or text. An unclosed token extends to the
 * end.
 */
const TOKEN =
  /<(script|style)\b[^]*?(?:<\/\1\s*>|$)|<!--[^]*?(?:-->|$)|<!\[CDATA\[([^]*?)(?:\]\]>|$)|<[a-z/!?][^>]*>?|([^][^<]*)/gi;

const ENTITY = /&(?:#(\d{1,7})|#x([\da-f]{1,6})|([a-z]{2,7}));/gi;

const CHARACTERS = new Map(
  Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ', szlig: 'ß', oslash: 'ø' }),
);

/** The accents in HTML entities. Such an entity is a letter followed by one of these names, as in `&uuml;`. */
const ACCENTS = new Map(
  Object.entries({
    grave: '\u0300',
    acute: '\u0301',
    circ: '\u0302',
    tilde: '\u0303',
    uml: '\u0308',
    ring: '\u030a',
    cedil: '\u0327',
  }),
);

const MAX_CODE_POINT = 0x10ffff;

/**
 * Extracts the text of a document. An XML document without any text, which has only attributes, keeps its tags.
 * @param enoughCharacters the extraction stops after the element in which the text exceeds this length
 */
export function markupText(markup: string, enoughCharacters: number): string {
  let text = '';
  for (const [, , characterData, escaped = ''] of markup.matchAll(TOKEN)) {
    const part = (characterData ?? decoded(escaped)).trim();
    if (part !== '') text += text === '' ? part : ` ${part}`;
    if (text.length > enoughCharacters) break;
  }
  return text === '' && !/<(?:html|script)\b/i.test(markup) ? decoded(markup) : text;
}

function decoded(text: string): string {
  return text.replace(ENTITY, (entity, decimal?: string, hex?: string, name?: string) => {
    if (name === undefined) {
      const code = decimal === undefined ? Number.parseInt(hex ?? '', 16) : Number(decimal);
      return code <= MAX_CODE_POINT ? String.fromCodePoint(code) : entity;
    }
    const accent = ACCENTS.get(name.slice(1));
    return CHARACTERS.get(name) ?? (accent === undefined ? entity : (name.charAt(0) + accent).normalize());
  });
}
