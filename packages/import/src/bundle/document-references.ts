/** Finds the documents to which variables refer (spec 37 §5). No API lists documents, so these are all that can be moved. */
import type { BundleItem } from './bundle-item.js';
import { isObject } from './json-fields.js';

const TYPE_FIELD = 'camunda.document.type';

export interface DocumentReference {
  /** The ID of the document's store, or '' for the default store. */
  readonly storeId: string;
  readonly documentId: string;
  /** The hash of the content, or '' if the reference has no hash. */
  readonly contentHash: string;
  readonly metadata: Readonly<Record<string, unknown>>;
}

/**
 * Downloads a document. It returns a reason if the source does not have the document, and throws if the source is unreachable.
 */
export type DocumentSource = (
  reference: DocumentReference,
) => Promise<{ readonly content: Uint8Array } | { readonly missingBecause: string }>;

export function* documentReferencesOf(item: BundleItem): Generator<DocumentReference> {
  for (const json of userDataOf(item)) {
    if (!json.includes(TYPE_FIELD)) continue;
    // This uses an explicit stack, because users' data may be nested too deeply for recursion.
    const pending: unknown[] = [JSON.parse(json)];
    while (pending.length > 0) {
      const value = pending.pop();
      if (typeof value !== 'object' || value === null) continue;
      const reference = isObject(value) && value[TYPE_FIELD] === 'camunda' ? referenceOf(value) : undefined;
      if (reference !== undefined) yield reference;
      else for (const member of Object.values(value)) pending.push(member);
    }
  }
}

export function referenceOf(json: Readonly<Record<string, unknown>>): DocumentReference | undefined {
  const { storeId, documentId, contentHash, metadata } = json;
  if (typeof documentId !== 'string' || documentId === '') return undefined;
  return {
    storeId: typeof storeId === 'string' ? storeId : '',
    documentId,
    contentHash: typeof contentHash === 'string' ? contentHash : '',
    metadata: isObject(metadata) ? metadata : {},
  };
}

function* userDataOf(item: BundleItem): Generator<string> {
  if (item.kind === 'cluster-variable') yield item.value.value;
  if (item.kind === 'message' && item.entry.type === 'BUFFERED_MESSAGE')
    yield item.entry.value.value.variables;
  if (item.kind !== 'hierarchy') return;
  for (const { type, value } of item.hierarchy.entries) {
    if (type === 'VARIABLE') yield value.value.value;
    else if (type === 'INPUT_COLLECTION') yield* value.items;
    else if (type === 'USER_TASK') yield value.changedValue.variables;
  }
}
