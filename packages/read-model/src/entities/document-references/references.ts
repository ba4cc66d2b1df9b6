/** Finds the references to stored documents in a JSON value. */
import { createHash } from 'node:crypto';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import type { DocumentReferenceRow } from './row.js';

export const TYPE_FIELD = 'camunda.document.type';

/**
 * Returns a short SHA-256 digest of a text. The digest of a document's ID is also that document's key in its store, so this
 * function must not change.
 */
export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}

export function referencesIn(json: string): readonly Pick<DocumentReferenceRow, 'document' | 'proof'>[] {
  if (!json.includes(TYPE_FIELD)) return [];
  const references = [];
  // Invalid JSON is treated as having no references. It can occur because imported history may hold truncated values. A loop is
  // used instead of recursion, because user data may be nested more deeply than the call stack allows.
  for (const pending = [tryParseJson(json)]; pending.length > 0;) {
    const value = pending.pop();
    if (typeof value !== 'object' || value === null) continue;
    for (const member of Object.values(value)) pending.push(member);
    if (!(TYPE_FIELD in value && 'documentId' in value && typeof value.documentId === 'string')) continue;
    const hash = 'contentHash' in value && typeof value.contentHash === 'string' ? value.contentHash : '';
    references.push({ document: digestOf(value.documentId), proof: hash && digestOf(hash.toLowerCase()) });
  }
  return references;
}
