/** The forms in which a worker may repeat the value of a secret, and the search for them. */

const PERCENT_ESCAPE = /%[\da-f]{2}/gi;
const PERCENT_ESCAPE_LENGTH = 3;

/** The value itself, as JSON and HTML quote it, and in base64, which Basic authentication uses. */
export function spellingsOf(value: string): readonly string[] {
  const base64 = base64FormsOf(Buffer.from(value));
  const urlSafe = base64.map((form) => form.replaceAll('+', '-').replaceAll('/', '_'));
  return [
    ...new Set([value, JSON.stringify(value).slice(1, -1), ...htmlFormsOf(value), ...base64, ...urlSafe]),
  ];
}

/** Encoders agree on three characters, and differ in the two quotes. */
function htmlFormsOf(value: string): readonly string[] {
  const text = value.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return ['"', '&quot;', '&#34;'].flatMap((quote) =>
    ["'", '&apos;', '&#39;', '&#039;', '&#x27;'].map((apostrophe) =>
      text.replaceAll('"', quote).replaceAll("'", apostrophe),
    ),
  );
}

/** On its own, and at each of the three offsets inside a longer text, without the characters that its neighbours share. */
function base64FormsOf(bytes: Buffer): readonly string[] {
  const inside = [0, 1, 2].map((offset) =>
    Buffer.concat([Buffer.alloc(offset), bytes])
      .toString('base64')
      .slice(Math.ceil((offset * 8) / 6), Math.floor(((offset + bytes.length) * 8) / 6)),
  );
  return [bytes.toString('base64'), ...inside];
}

/** The pieces of a text around the occurrences of a spelling, including the URL-encoded ones. */
export function splitAt(text: string, spelling: string): readonly string[] {
  if (text.length < spelling.length) return [text];
  return text.split(spelling).flatMap((piece) => splitAtUrlEncoded(piece, spelling));
}

/** Encoders disagree about which characters they escape, so the text is decoded instead of the spelling being encoded. */
function splitAtUrlEncoded(text: string, spelling: string): readonly string[] {
  if (!text.includes('%') && !text.includes('+')) return [text];
  // Both sides have one character for each byte, and a plus sign may stand for a space.
  const sought = Buffer.from(spelling).toString('latin1').replaceAll('+', ' ');
  const decoded = text
    .replace(PERCENT_ESCAPE, (escape) => String.fromCharCode(parseInt(escape.slice(1), 16)))
    .replaceAll('+', ' ');
  const decodedPieces = decoded.split(sought);
  if (decodedPieces.length === 1) return [text];
  const escapeAt = new RegExp(PERCENT_ESCAPE, 'iy');
  let offset = 0;
  const take = (decodedLength: number): string => {
    const start = offset;
    for (let count = 0; count < decodedLength; count += 1) {
      escapeAt.lastIndex = offset;
      offset += escapeAt.test(text) ? PERCENT_ESCAPE_LENGTH : 1;
    }
    return text.slice(start, offset);
  };
  return decodedPieces.map(({ length }) => {
    const piece = take(length);
    take(sought.length);
    return piece;
  });
}
