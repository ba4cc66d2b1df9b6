/**
 * Parses strict XML 1.0 with namespaces into a tree, or reports the first violation.
 * Invariants:
 * 1. Nothing outside the document is read: a DOCTYPE is refused, so there are no entities to resolve.
 * 2. No input causes an exception: the result is a document or a fatal error. Only the caller's `XmlMeter` may throw.
 */
import { UndecodableText } from '@grevy/protocol/text';
import { SaxesParser, type SaxesAttributeNS } from 'saxes';
import { decodeXml, type XmlOrigin } from './decode.js';
import type { XmlAttribute, XmlDocument } from './document.js';
import { XML_LIMIT_MESSAGES, XML_LIMITS } from './limits.js';
import type { XmlMeter } from './meter.js';
import { isMalformedName } from './names.js';
import { TreeElement } from './tree.js';

export interface Fatal {
  /** The number of the line, which starts at 1. */
  readonly line: number;
  readonly message: string;
}

export type XmlParseResult =
  | { readonly ok: true; readonly document: XmlDocument }
  | {
      readonly ok: false;
      readonly fatal: Fatal;
      /** The partial document that was read before the violation, or undefined if the root element was not reached. */
      readonly rest: XmlDocument | undefined;
    };

/** Is thrown to abort parsing at the first violation, because saxes would otherwise continue. */
class NotWellFormed extends Error {
  constructor(readonly fatal: Fatal) {
    super(fatal.message);
  }
}

/**
 * This empty subclass makes parsing several times faster. saxes stores each event handler as a property, and with seven or more,
 * V8 turns a plain `SaxesParser` into a slow hash table. An instance of a subclass has room for more properties.
 */
class Parser extends SaxesParser<{ xmlns: true; position: true }> {}

/** Holds the root of the tree that is being built. */
interface Tree {
  root: TreeElement | undefined;
}

const VERBATIM_OR_STRAY_AMPERSAND =
  /<!--[^]*?(?:-->|$)|<!\[CDATA\[[^]*?(?:\]\]>|$)|<\?[^]*?(?:\?>|$)|(&)(?!#?\w*(?:;|$))/g;

const SUPPORTED_VERSIONS: ReadonlySet<string> = new Set(['1.0', '1.1']);

/** Parses a document. A syntax error has the message of saxes, with its line and the element that is open. */
export function parseXml(bytes: Uint8Array, meter?: XmlMeter, origin: XmlOrigin = 'stored'): XmlParseResult {
  if (bytes.length > XML_LIMITS.maxDocumentBytes) {
    return { ok: false, fatal: { line: 1, message: XML_LIMIT_MESSAGES.documentBytes }, rest: undefined };
  }
  const tree: Tree = { root: undefined };
  try {
    return { ok: true, document: { root: parseText(decodeXml(bytes, origin), tree, meter) } };
  } catch (error) {
    if (error instanceof UndecodableText) {
      const fatal = { line: error.line, message: `The file cannot be read: ${error.message}.` };
      return { ok: false, fatal, rest: undefined };
    }
    if (!(error instanceof NotWellFormed)) throw error;
    return { ok: false, fatal: error.fatal, rest: tree.root && { root: tree.root } };
  }
}

function parseText(source: string, tree: Tree, meter: XmlMeter | undefined): TreeElement {
  const parser = new Parser({ xmlns: true, position: true });
  let open: TreeElement | undefined;
  let lastClosed: TreeElement | undefined;
  let depth = 0;
  let startTag: { readonly name: string; attributes: number } | undefined;

  parser.on('error', (error) => {
    const finding = error.message.replace(/^\d+:\d+: /, '');
    // The parser saxes closes the innermost element before it reports a mismatched end tag. That element is reopened, because it
    // has not really ended.
    const isMismatch = finding === 'unexpected close tag.';
    if (isMismatch) lastClosed?.reopen();
    const element = isMismatch ? lastClosed : open;
    const place = element === undefined ? '' : ` (in <${element.name}> of line ${element.line})`;
    const fatal = { line: parser.line, message: finding.replace(/\.?$/, () => `${place}.`) };
    throw new NotWellFormed(strayAmpersand(source.slice(0, parser.position)) ?? fatal);
  });
  parser.on('xmldecl', ({ version = '' }) => {
    if (SUPPORTED_VERSIONS.has(version)) return;
    throw new NotWellFormed({ line: parser.line, message: `XML version "${version}" is not supported.` });
  });
  parser.on('doctype', () => {
    throw new NotWellFormed({ line: parser.line, message: 'A DOCTYPE is not allowed.' });
  });
  const checkName = (name: string): void => {
    if (isMalformedName(name))
      throw new NotWellFormed({ line: parser.line, message: `malformed name: ${name}.` });
  };
  parser.on('opentagstart', (tag) => {
    checkName(tag.name);
    startTag = { name: tag.name, attributes: 0 };
  });
  parser.on('attribute', (attribute) => {
    if (startTag === undefined) return;
    checkName(attribute.name);
    if (++startTag.attributes > XML_LIMITS.maxAttributes) {
      throw new NotWellFormed({ line: parser.line, message: XML_LIMIT_MESSAGES.attributes(startTag.name) });
    }
  });
  parser.on('opentag', (tag) => {
    startTag = undefined;
    depth++;
    if (depth > XML_LIMITS.maxDepth) {
      throw new NotWellFormed({ line: parser.line, message: XML_LIMIT_MESSAGES.depth });
    }
    const attributes = Object.values(tag.attributes).map(toAttribute);
    meter?.xmlNodes(1 + attributes.length);
    // The cost grows with the depth, because resolving a name's namespace searches all open elements.
    meter?.lookups(depth * (1 + attributes.length));
    const name = { name: tag.name, prefix: tag.prefix, localName: tag.local, namespace: tag.uri };
    open = new TreeElement(name, attributes, open, parser.line, meter);
    tree.root ??= open;
  });
  parser.on('closetag', () => {
    if (open === undefined) return;
    depth--;
    open.close(parser.line);
    lastClosed = open;
    open = open.parent;
  });
  const appendText = (text: string): void => open?.appendText(text);
  parser.on('text', appendText);
  parser.on('cdata', appendText);

  parser.write(source).close();
  if (tree.root === undefined)
    throw new NotWellFormed({ line: 1, message: 'The document has no root element.' });
  return tree.root;
}

/** Finds a `&` that begins no reference. saxes reads on to the next `;` or to the end of the file, and reports that line. */
function strayAmpersand(read: string): Fatal | undefined {
  for (const { 1: ampersand, index } of read.matchAll(VERBATIM_OR_STRAY_AMPERSAND)) {
    if (ampersand === undefined) continue;
    return {
      line: read.slice(0, index).split(/\r\n|\r|\n/).length,
      message: 'A "&" must be written as "&amp;".',
    };
  }
  return undefined;
}

function toAttribute(attribute: SaxesAttributeNS): XmlAttribute {
  return {
    name: attribute.name,
    prefix: attribute.prefix,
    localName: attribute.local,
    namespace: attribute.uri,
    value: attribute.value,
  };
}
