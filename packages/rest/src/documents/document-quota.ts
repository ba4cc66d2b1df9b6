/**
 * Limits the bytes of documents that one caller may store (ADR 140). Each document's owner and size are encoded in the name of
 * its expiry marker in the store. So every gateway can compute the usage, even after a restart or a restore.
 */
import { type Access, missingPermission, type Sender, unlimitedPermissions } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { MIN_CHARGED_DOCUMENT_BYTES, QUOTA_LISTING_REUSE } from '../limits.js';
import { contentTooLarge } from '../problem.js';
import { chargeOfName, type DocumentEntry, type DocumentMetadata, keyOf } from './document-entry.js';
import type { ObjectStorage } from './object-storage.js';

/** The quotas in bytes, keyed by the last part of the setting's name. */
export type DocumentQuotas = Readonly<Record<'taskListUser' | 'otherCaller', number>>;

export interface Quota {
  readonly owner: string;
  readonly kind: keyof DocumentQuotas;
  readonly maxBytes: number;
}

/** Returns the caller's quota, or undefined if there is no limit. Without authentication, all callers share one quota. */
export function quotaOf(
  { sender, permissions }: Access,
  quotas: DocumentQuotas | undefined,
): Quota | undefined {
  const isOfTaskList = missingPermission(unlimitedPermissions(permissions), 'DOCUMENT.CREATE') !== undefined;
  const kind = isOfTaskList ? 'taskListUser' : 'otherCaller';
  const maxBytes = quotas?.[kind] ?? Infinity;
  if (maxBytes === Infinity) return undefined;
  return { owner: quotaOwnerOf(sender), kind, maxBytes };
}

export function quotaOwnerOf(sender: Sender | undefined): string {
  return keyOf(JSON.stringify([sender?.kind, sender?.name])).slice(0, 16);
}

export function chargeOf(
  { owner }: Quota,
  size: number,
  metadata: DocumentMetadata,
): DocumentEntry['charge'] {
  return {
    owner,
    bytes: Math.max(size + Buffer.byteLength(JSON.stringify(metadata)), MIN_CHARGED_DOCUMENT_BYTES),
  };
}

export class QuotaUsage {
  /** The names of the expiry markers, by owner. Concurrent uploads share this listing, and each adds its own marker to it. */
  #listing: Promise<Map<string, Set<string>>> | undefined;
  #reusableUntilMs = 0;

  constructor(private readonly storage: ObjectStorage) {}

  /**
   * Checks a new document against its owner's quota.
   * @param expiry the name of the document's expiry marker. It is already stored, so that concurrent uploads on other gateways
   * see each other.
   * @throws Problem (413) if the quota is exceeded, after removing the marker
   */
  async admit({ owner, kind, maxBytes }: Quota, expiry: string): Promise<void> {
    if (SYSTEM_RUNTIME.monotonicMs() >= this.#reusableUntilMs) this.#listing = undefined;
    const byOwner = await (this.#listing ??= this.#list());
    const names = (byOwner.get(owner) ?? new Set<string>()).add(expiry);
    byOwner.set(owner, names);
    let usedBytes = 0;
    // An expired document counts until the sweep has removed it, because it still takes space.
    for (const name of names) usedBytes += chargeOfName(name)?.bytes ?? 0;
    if (usedBytes <= maxBytes) return;
    names.delete(expiry);
    await this.storage.remove('expiries', expiry);
    throw contentTooLarge(
      `With this file, your documents would exceed your quota of ${maxBytes} bytes. ` +
        `An administrator can delete documents, or raise the setting grevy.documents.quota.${kind}.`,
    );
  }

  async #list(): Promise<Map<string, Set<string>>> {
    const byOwner = new Map<string, Set<string>>();
    let names: readonly string[] = [];
    this.#reusableUntilMs = Infinity;
    try {
      names = await this.storage.list('expiries');
    } finally {
      const { ms, perNames } = QUOTA_LISTING_REUSE;
      this.#reusableUntilMs = SYSTEM_RUNTIME.monotonicMs() + ms * Math.floor(names.length / perNames);
    }
    for (const name of names) {
      const owner = chargeOfName(name)?.owner;
      if (owner !== undefined) byOwner.set(owner, (byOwner.get(owner) ?? new Set<string>()).add(name));
    }
    return byOwner;
  }
}
