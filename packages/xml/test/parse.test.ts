import { describe, expect, it } from 'vitest';
import { parseXml } from '../src/parse.js';

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

function fatalOf(text: string | Uint8Array): string {
  const result = parseXml(typeof text === 'string' ? encode(text) : text);
  return result.ok ? 'no error' : `Line=${result.fatal.line}: ${result.fatal.message}`;
}

describe('a well-formed document', () => {
  const result = parseXml(
    encode(
      '<?xml version="1.0"?>\n<a xmlns="u" xmlns:p="v"\n x="1" p:x="&lt;&#65;">\n<p:b/>t&amp;<![CDATA[<]]></a>',
    ),
  );
  if (!result.ok) throw new Error(result.fatal.message);
  const { root } = result.document;

  it('gives names with their namespaces', () => {
    expect([root.name, root.namespace, root.children[0]?.name, root.children[0]?.namespace]).toEqual([
      'a',
      'u',
      'p:b',
      'v',
    ]);
  });

  it('gives attributes with and without namespace, references resolved', () => {
    expect([root.attribute('x'), root.attribute('x', 'v'), root.attribute('y')]).toEqual([
      '1',
      '<A',
      undefined,
    ]);
  });

  it('gives the text directly inside an element, with CDATA sections', () => {
    expect(root.text().trim()).toBe('t&<');
  });

  it('gives the lines on which the start tag and the end tag end', () => {
    expect([root.line, root.endLine, root.children[0]?.line]).toEqual([3, 4, 4]);
  });

  it('knows the namespace of a prefix in scope', () => {
    const child = root.children[0];
    expect([child?.lookupNamespace('p'), child?.lookupNamespace(''), child?.lookupNamespace('q')]).toEqual([
      'v',
      'u',
      undefined,
    ]);
  });
});

describe('a document that is not well-formed', () => {
  it.each([
    ['', 'Line=1: document must contain a root element.'],
    ['hello', 'Line=1: text data outside of root node.'],
    ['<a/>text', 'Line=1: text data outside of root node.'],
    ['<a/><b/>', 'Line=1: documents may contain only one root.'],
    ['<a>\n<b></a>', 'Line=2: unexpected close tag (in <b> of line 2).'],
    ['<a>\n<b/>\n', 'Line=3: unclosed tag: a (in <a> of line 1).'],
    ['<a b="x', 'Line=1: unexpected end.'],
    ['<a xmlns:p="urn:p"><p:1b/></a>', 'Line=1: malformed name: p:1b.'],
    ['<a xmlns:p="urn:p" p:b:c="1"/>', 'Line=1: malformed name: p:b:c.'],
    ['<a>\nx & y\n&#10;</a>', 'Line=2: A "&" must be written as "&amp;".'],
    ['<a>\n<!-- & --><b c="R&D"\n/>\n</a>', 'Line=2: A "&" must be written as "&amp;".'],
    ['<a><![CDATA[&]]>&amp;\n&foo;</a>', 'Line=2: undefined entity (in <a> of line 1).'],
    ['<a><p:b/></a>', 'Line=1: unbound namespace prefix: "p" (in <a> of line 1).'],
    ['<a\nb="1"\nb="2"/>', 'Line=3: duplicate attribute: b.'],
    ['<a b=1/>', 'Line=1: unquoted attribute value.'],
    ['<a c="1" b="<"/>', 'Line=1: disallowed character.'],
    ['<a>\u0001</a>', 'Line=1: disallowed character (in <a> of line 1).'],
    ['\n<?xml version="1.0"?><a/>', 'Line=2: an XML declaration must be at the start of the document.'],
    ['<?xml version="1.2"?><a/>', 'Line=1: XML version "1.2" is not supported.'],
  ])('%j is refused with the line and the open element', (text, message) => {
    expect(fatalOf(text)).toBe(message);
  });
});

describe('hostile input', () => {
  it('refuses a DOCTYPE before any entity is looked at', () => {
    const lines = ['<!ENTITY l0 "lol">'];
    for (let i = 1; i < 10; i++) lines.push(`<!ENTITY l${i} "${`&l${i - 1};`.repeat(10)}">`);
    expect(fatalOf(`<!DOCTYPE a [${lines.join('')}]><a>&l9;</a>`)).toMatch(
      /^Line=1: A DOCTYPE is not allowed/,
    );
    expect(fatalOf('<!DOCTYPE a SYSTEM "file:///etc/passwd"><a/>')).toMatch(
      /^Line=1: A DOCTYPE is not allowed/,
    );
  });

  it('limits the depth', () => {
    expect(fatalOf('<a>'.repeat(100_000))).toBe('Line=1: Elements are nested deeper than 512 levels.');
    expect(fatalOf('<a>'.repeat(512) + '</a>'.repeat(512))).toBe('no error');
  });

  it('limits the attributes of an element', () => {
    const attributes = Array.from({ length: 10_001 }, (_, i) => `a${i}=""`).join(' ');
    expect(fatalOf(`<a ${attributes}/>`)).toBe('Line=1: Element "a" has more than 10000 attributes.');
  });

  it('limits the size', () => {
    expect(fatalOf(new Uint8Array(16 * 1024 * 1024 + 1))).toBe(
      'Line=1: The document is larger than 16777216 bytes.',
    );
  });

  it('takes attributes named like members of Object', () => {
    const result = parseXml(encode('<a __proto__="1" constructor="2"/>'));
    expect(result.ok && result.document.root.attribute('__proto__')).toBe('1');
  });

  it('answers every prefix of a document with an error, never an exception', () => {
    const bytes = encode(
      '<?xml version="1.0"?>\n<a b="ä&amp;" xmlns:p="u"><!-- c --><p:b/><![CDATA[x]]>&#65;t</a>',
    );
    for (let length = 0; length < bytes.length; length++) {
      expect(parseXml(bytes.subarray(0, length)).ok).toBe(false);
    }
  });
});
