import { describe, expect, it } from 'vitest';
import { parseXml, type XmlOrigin, xmlText } from '../src/index.js';

const declaration = (encoding: string) => `<?xml version="1.0" encoding="${encoding}"?>`;
const bytesOf = (text: string) => Buffer.from(text, 'latin1');
const declared = (encoding: string, content: string) => bytesOf(`${declaration(encoding)}<a>${content}</a>`);
const wide = (text: string) => Buffer.from(text, 'utf16le');
const MARK = '\xef\xbb\xbf';

function read(bytes: Uint8Array, origin: XmlOrigin): string {
  const result = parseXml(bytes, undefined, origin);
  return result.ok ? result.document.root.text() : `Line=${result.fatal.line}: ${result.fatal.message}`;
}

it.each([
  ['UTF-8 with a mark', bytesOf(`${MARK}<a>\xc3\xa4\xf0\x9f\x98\x80</a>`), 'ä😀'],
  ['UTF-16, low byte first', wide(`\ufeff${declaration('UTF-16')}<a>ä</a>`), 'ä'],
  ['UTF-16, high byte first', wide('\ufeff<a>ä</a>').swap16(), 'ä'],
  ['windows-1252', declared('Windows-1252', '\x80\xe4'), '€ä'],
  ['ISO-8859-1, which is not windows-1252', declared('latin1', '\x80\xe4'), '\x80ä'],
  ['Mac OS Roman', declared('MacRoman', '\x8a'), 'ä'],
  ['ISO-8859-15', declared('ISO-8859-15', '\xa4'), '€'],
  ['Shift_JIS', declared('Shift_JIS', '\x93\xfa\x96\x7b'), '日本'],
  ['ASCII, whose mark and declaration differ', bytesOf(`${MARK}${declaration('cp1252')}<a>x</a>`), 'x'],
])('reads a new and a stored file in %s', (_name, bytes, text) => {
  expect([read(bytes, 'new'), read(bytes, 'stored')]).toEqual([text, text]);
});

describe.each([
  ['UTF-16 without a mark', wide(`${declaration('UTF-16')}<a>ä</a>`), 'ä'],
  ['UTF-16 without a mark, high byte first', wide('<?xml version="1.0"?><a>ä</a>').swap16(), 'ä'],
  [
    'the mark of UTF-8 before another declaration',
    bytesOf(`${MARK}${declaration('cp1252')}<a>\xc3\xa4</a>`),
    'Ã¤',
  ],
  [
    'UTF-16 up to the end of its declaration',
    Buffer.concat([wide(`\ufeff${declaration('l1')}`), bytesOf('<a>\xe4</a>')]),
    'ä',
  ],
])('a file with %s', (_name, bytes, text) => {
  it('is read as 1.7 read it, if it is stored', () => {
    expect(read(bytes, 'stored')).toBe(text);
    expect(read(Buffer.from(xmlText(bytes)), 'new')).toBe(text);
  });

  it('is rejected if it is new', () => {
    expect(read(bytes, 'new')).toMatch(/^Line=1: The file cannot be read: .*\. Save it as UTF-8\.$/);
  });
});

it.each([
  [bytesOf('<a>\n<b c="\n\xff"/></a>'), 3, 'it is not saved as UTF-8: line 3, column 1 has a character'],
  [declared('Shift_JIS', '\n\x93'), 2, 'it is not saved as SHIFT_JIS: line 2'],
  [wide('\ufeff<a>\n\ud800</a>'), 2, 'it is not saved as UTF-16LE: line 2'],
  [
    wide(`\ufeff${declaration('UTF-8')}<a/>`),
    1,
    'it is saved as UTF-16LE, but declares the encoding "utf-8"',
  ],
  [declared('UTF-16', ''), 1, 'it declares the encoding "utf-16", but has no byte order mark'],
  [declared('US-ASCII', '\xe4'), 1, 'it declares the encoding "us-ascii", but has other characters'],
  // The decoder knows this encoding, but a broker of the previous release could not read the file.
  [declared('ibm866', ''), 1, 'the encoding "ibm866" is not supported'],
])('rejects bytes that do not fit (%#)', (bytes, line, reason) => {
  expect(read(bytes, 'new')).toContain(`Line=${line}: The file cannot be read: ${reason}`);
});
