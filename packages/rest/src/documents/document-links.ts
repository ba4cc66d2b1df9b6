/**
 * Creates and checks links that give anybody access to one document for a limited time. The signing secret is stored with the
 * document, so a link works on every gateway, survives restarts and restores, and ends when the document is deleted. It also ends
 * when its creator loses their rights: see `link-maker.ts`.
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

/** Returns the path and query of a link. The link's creator is encrypted in it, because the link goes to strangers. */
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

/**
 * Returns the document behind a link.
 * @throws Problem (403) if the link has ended, or (404) if it is forged or its document is deleted
 */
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

/** Compares two secrets in constant time. */
export function isSameSecret(given: string, expected: string): boolean {
  const [one, other] = [Buffer.from(given), Buffer.from(expected)];
  return one.length === other.length && timingSafeEqual(one, other);
}

/**
 * Signs a link's expiry time together with the link's creator, if there is one. A slash separates the two values. Without the
 * slash, an attacker could move the creator's text into the expiry time, and the signature would still match.
 */
function signatureOf({ linkSecret }: DocumentEntry, expires: string, sealedMaker: string | null): string {
  const signed = sealedMaker === null ? expires : `${expires}/${sealedMaker}`;
  return createHmac('sha256', linkSecret).update(signed).digest('hex');
}
