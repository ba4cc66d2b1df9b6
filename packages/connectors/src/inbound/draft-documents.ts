/**
 * Drafts stand in for an event's documents while the event is first evaluated, so that nothing is stored for an event that no
 * element accepts.
 */
import { createHash } from 'node:crypto';
import type { JsonObject } from '@grevy/client';
import type { NewDocument } from '../gateway/documents.js';
import { TYPE_KEY } from '../gateway/untrusted-documents.js';
import { jsonText } from '../json.js';
import { isAcceptance, type Verdict } from './event-reader.js';

/** The placeholder for the document ID and the store ID of a document that is not stored yet. */
const DRAFT_ID = 'grevy-draft';

/**
 * Returns a provisional reference for a document that is not stored yet, with placeholder IDs. An activation condition can test
 * its metadata before the document is stored.
 */
export function draftOf({
  content,
  contentType = 'application/octet-stream',
  fileName = DRAFT_ID,
}: NewDocument): JsonObject {
  return {
    [TYPE_KEY]: 'camunda',
    storeId: DRAFT_ID,
    documentId: DRAFT_ID,
    contentHash: createHash('sha256').update(content).digest('hex'),
    metadata: { contentType, fileName, size: Buffer.byteLength(content), customProperties: {} },
  };
}

/**
 * Whether a BPMN element accepts the inbound event and would pass a draft to the process. A draft is a provisional reference to
 * one of the event's documents, which are not stored yet.
 */
export function usesDraft(verdict: Verdict): boolean {
  return isAcceptance(verdict) && jsonText([verdict.variables, { ...verdict.message }]).includes(DRAFT_ID);
}
