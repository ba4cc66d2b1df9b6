/**
 * Addresses that give one document to anybody, for a time. The secret that signs them is stored with the document, so
 * they work on every gateway, after a restart and after a restore, and they end when the document is deleted. They also end
 * with the rights of their maker: see `link-maker.ts`.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { forbidden } from '../problem.js';
import type { FileResponse } from '../response.js';
import type { RestServices } from '../rest-services.js';
import { seal, unseal } from '../sign-in/seal.js';
import { fileOf } from './document-responses.js';
import type { DocumentEntry } from './document-entry.js';
import { documentNotFound, type DocumentStore } from './document-store.js';
import { hasKeptRights, type LinkMaker } from './link-maker.js';

export const DOCUMENT_LINK_PATH = '/v2/grevy/document-link';

/** The path and the query of a link. Its maker is encrypted, because the link goes to strangers. */
export async function linkTo(
  store: DocumentStore,
  entry: DocumentEntry,
  expiresAtMs: number,
  maker: LinkMaker | undefined,
): Promise<string> {
  const expires = String(expiresAtMs);
  const query = new URLSearchParams({ storeId: store.id, documentId: entry.documentId, expires });
  if (maker !== undefined) query.set('maker', await seal('link', maker, entry.linkSecret));
  query.set('signature', signatureOf(entry, expires, query.get('maker')));
  return `${DOCUMENT_LINK_PATH}?${query.toString()}`;
}

/** @throws Problem: 403 for a link that has ended. A forged one gets the same 404 as one to a deleted document. */
export async function followLink(
  { documents, gateway }: RestServices,
  query: URLSearchParams,
): Promise<FileResponse> {
  const documentId = query.get('documentId') ?? '';
  const expires = query.get('expires') ?? '';
  const sealedMaker = query.get('maker');
  const store = documents.stores.find(({ id }) => id === query.get('storeId'));
  if (store === undefined) throw documentNotFound(documentId);
  if (!(Number(expires) > store.clock.now())) throw forbidden('This link has expired.');
  const entry = await store.get(documentId);
  if (!isSameSecret(query.get('signature') ?? '', signatureOf(entry, expires, sealedMaker))) {
    throw documentNotFound(documentId);
  }
  if (sealedMaker !== null) {
    const maker = await unseal<LinkMaker>(sealedMaker, entry.linkSecret);
    if (maker === undefined || !(await hasKeptRights(maker, gateway))) {
      throw forbidden(
        'This link no longer works, because whoever has made it has lost access. Ask for a new one.',
      );
    }
  }
  return fileOf(store, entry);
}

/** Takes the same time wherever the texts differ. */
export function isSameSecret(given: string, expected: string): boolean {
  const [one, other] = [Buffer.from(given), Buffer.from(expected)];
  return one.length === other.length && timingSafeEqual(one, other);
}

/** No number has a slash, so the maker cannot be moved into `expires` to be rid of it. */
function signatureOf({ linkSecret }: DocumentEntry, expires: string, sealedMaker: string | null): string {
  const signed = sealedMaker === null ? expires : `${expires}/${sealedMaker}`;
  return createHmac('sha256', linkSecret).update(signed).digest('hex');
}
