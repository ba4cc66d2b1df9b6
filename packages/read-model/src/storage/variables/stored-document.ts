/** Converts between the members of a document and the columns in which they are stored. */
import { crc32 } from 'node:zlib';
import type { VariableDocumentRow } from '../../entities/variables/row.js';
import { damage } from '../damage.js';
import type { Members } from './page-entries.js';

export type StoredMembers = Pick<VariableDocumentRow, 'key' | 'names' | 'texts' | 'checksum'>;

export function storedMembers(members: Members): StoredMembers {
  const [names, texts] = [JSON.stringify(members.names), JSON.stringify(members.texts)];
  return { key: members.key, names, texts, checksum: checksumOf(names, texts) };
}

/**
 * Parses a stored document, and compares its checksum.
 * @throws {Error} an error that `isDamage` recognizes, if the document is damaged
 */
export function membersOf({ key, names, texts, checksum }: StoredMembers): Members {
  const members = parseMembers(key, names, texts);
  if (members === undefined) throw damage(`row ${key} of variableDocuments cannot be parsed`);
  if (checksumOf(names, texts) !== checksum)
    throw damage(`row ${key} of variableDocuments does not match its checksum`);
  return members;
}

/** Returns undefined unless both texts are JSON lists, in which each member has a name and a value, or neither. */
export function parseMembers(key: number, names: string, texts: string): Members | undefined {
  const members = { key, names: parsed(names), texts: parsed(texts) };
  return areMembers(members) ? members : undefined;
}

/**
 * Parses documents that SQLite has joined to one JSON list. It compares no checksums.
 * @throws {Error} an error that `isDamage` recognizes, if a document cannot be parsed
 */
export function parseDocuments(json: string): Members[] {
  const documents = parsed(json);
  if (Array.isArray(documents) && documents.every(areMembers)) return documents;
  throw damage('a row of variableDocuments cannot be parsed');
}

/** The result is signed, because SQLite stores a signed 32-bit number in four bytes. */
function checksumOf(names: string, texts: string): number {
  return crc32(names + texts) | 0;
}

function areMembers(document: { readonly names: unknown; readonly texts: unknown }): document is Members {
  const { names, texts } = document;
  if (!Array.isArray(names) || !Array.isArray(texts) || names.length !== texts.length) return false;
  return names.every((name, index) =>
    name === null ? texts[index] === null : Number.isSafeInteger(name) && typeof texts[index] === 'string',
  );
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}
