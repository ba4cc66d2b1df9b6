/**
 * The interface through which commands read an import bundle. The bundle is in a folder or, in a simulation, in memory (spec 37
 * §1).
 */
import type { IdentityEntity, MessageEntry, ResourceEntry, ValueOf } from '@grevy/protocol';
import type { Hierarchy, SourceSummary } from './bundle-item.js';
import type { DocumentReference } from './document-references.js';

/** A document to which a variable refers. */
export type BundleDocument =
  | { readonly reference: DocumentReference; readonly content: () => Promise<Uint8Array> }
  | { readonly reference: DocumentReference; readonly missingBecause: string };

/** The lists of a bundle, and the type of their items. */
export interface BundleLists {
  readonly resources: ResourceEntry;
  readonly hierarchies: Hierarchy;
  readonly messages: MessageEntry;
  readonly identity: IdentityEntity;
  readonly clusterVariables: ValueOf<'CLUSTER_VARIABLE'>;
  readonly globalListeners: ValueOf<'GLOBAL_LISTENER'>;
  readonly documents: BundleDocument;
}
export type ListName = keyof BundleLists;

export interface BundleDescription {
  /** The checksum of the manifest, which covers all other files. A server accepts one bundle only. */
  readonly id: string;
  /** When the source was read, in ISO 8601. */
  readonly createdAt: string;
  readonly source: SourceSummary;
  readonly counts: Readonly<Record<ListName, number>>;
}

export interface Bundle extends BundleDescription {
  /**
   * The items of a list, one at a time. A list can be read any number of times.
   * @throws BundleError
   */
  read<Name extends ListName>(name: Name): AsyncIterable<BundleLists[Name]>;
}

/** A bundle cannot be written or read. The message says why, and what to do. */
export class BundleError extends Error {
  override readonly name = 'BundleError';
}

/** Reads a whole list into memory. Use it only for short lists. */
export async function readWhole<Name extends ListName>(
  bundle: Bundle,
  name: Name,
): Promise<readonly BundleLists[Name][]> {
  return Array.fromAsync(bundle.read(name));
}
