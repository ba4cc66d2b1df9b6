/**
 * Parses strict XML 1.0 with namespaces into a tree, or reports the first violation.
 * Invariants:
 * 1. Nothing outside the document is read: a DOCTYPE is refused, so there are no entities to resolve.
 * 2. No input causes an exception: the result is a document or a fatal error. Only the caller's `XmlMeter` may throw.
 */
import { SaxesParser, type SaxesAttributeNS } from 'saxes';
import { unsupportedVersion } from './broken-declaration.js';
import { decode, type Decoded } from './decode.js';
import type { XmlAttribute, XmlDocument } from './document.js';
import { describeViolation, type Fatal } from './fatal.js';
import { XML_LIMIT_MESSAGES, XML_LIMITS } from './limits.js';
import type { XmlMeter } from './meter.js';
import { nameProblem } from './names.js';
import { TreeElement } from './tree.js';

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

const DOCTYPE_REFUSED =
  'DOCTYPE is disallowed when the feature "http://apache.org/xml/features/disallow-doctype-decl" set to true.';

const SUPPORTED_VERSIONS: ReadonlySet<string> = new Set(['1.0', '1.1']);

/**
 * Parses a document. An error has a 1-based line and the wording of Xerces, Zeebe's XML parser, because BPMN rejections quote it.
 */
export function parseXml(bytes: Uint8Array, meter?: XmlMeter): XmlParseResult {
  if (bytes.length > XML_LIMITS.maxDocumentBytes) {
    return { ok: false, fatal: { line: 1, message: XML_LIMIT_MESSAGES.documentBytes }, rest: undefined };
  }
  const tree: Tree = { root: undefined };
  try {
    return { ok: true, document: { root: parseText(decode(bytes), tree, meter) } };
  } catch (error) {
    if (!(error instanceof NotWellFormed)) throw error;
    return { ok: false, fatal: error.fatal, rest: tree.root && { root: tree.root } };
  }
}

/** Parses the decodable part of the text first, because it may have a syntax error before the undecodable bytes. */
function parseText(decoded: Decoded, tree: Tree, meter: XmlMeter | undefined): TreeElement {
  const source = decoded.ok ? decoded.text : decoded.readable;
  const parser = new Parser({ xmlns: true, position: true });
  let open: TreeElement | undefined;
  let lastClosed: TreeElement | undefined;
  let depth = 0;
  let startTag: { name: string; position: number; attributeNames: string[] } | undefined;

  parser.on('error', (error) => {
    const finding = error.message.replace(/^\d+:\d+: /, '');
    // The parser saxes closes the innermost element before it reports a mismatched end tag. That element is reopened, because it
    // has not really ended.
    const isMismatch = finding === 'unexpected close tag.';
    if (isMismatch) lastClosed?.reopen();
    throw new NotWellFormed(
      describeViolation({
        finding,
        source,
        position: parser.position,
        openElement: isMismatch ? lastClosed?.name : open?.name,
        rootClosed: tree.root !== undefined && open === undefined,
        startTag,
      }),
    );
  });
  parser.on('xmldecl', ({ version = '' }) => {
    if (SUPPORTED_VERSIONS.has(version)) return;
    throw new NotWellFormed({ line: parser.line, message: unsupportedVersion(version) });
  });
  parser.on('doctype', () => {
    throw new NotWellFormed({ line: parser.line, message: DOCTYPE_REFUSED });
  });
  const checkName = (name: string, element?: string): void => {
    const problem = nameProblem(name, element);
    if (problem !== undefined) throw new NotWellFormed({ line: parser.line, message: problem });
  };
  parser.on('opentagstart', (tag) => {
    checkName(tag.name);
    startTag = { name: tag.name, position: parser.position - 1, attributeNames: [] };
  });
  parser.on('attribute', (attribute) => {
    if (startTag === undefined) return;
    checkName(attribute.name, startTag.name);
    startTag.attributeNames.push(attribute.name);
    if (startTag.attributeNames.length > XML_LIMITS.maxAttributes) {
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

  parser.write(source);
  if (!decoded.ok) throw new NotWellFormed({ line: parser.line, message: decoded.message });
  parser.close();
  if (tree.root === undefined) throw new NotWellFormed({ line: 1, message: 'Premature end of file.' });
  return tree.root;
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
