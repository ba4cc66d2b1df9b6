/**
 * Tells an error that comes from what is in a document from one that comes from the server's state or settings. The type of
 * an error does not decide it: `illegal_argument_exception` stands for a term that is too long, but also for a cluster at
 * its shard limit, an alias without a write index and a missing pipeline. Whatever is not known to be the document's is not.
 */

/** The error of one item of a bulk request. */
export interface ItemError {
  readonly type: string;
  readonly reason?: string | null;
  readonly caused_by?: ItemError;
}

const PARSING_ERRORS: ReadonlySet<string> = new Set([
  'document_parsing_exception',
  'mapper_parsing_exception',
  'max_bytes_length_exceeded_exception',
  'strict_dynamic_mapping_exception',
]);

/** Reasons of other types of error that name a field or a value of the document. */
const DOCUMENT_REASONS = /immense term|mapper \[.*\] (cannot be changed from type|of different type)/;

/** Reasons of parsing errors that are about the index: a limit of its mapping, or a template that is broken. */
const INDEX_REASONS = /^(Limit of (total fields|nested fields|mapping depth)|Failed to parse mapping)/i;

export function isDocumentFault(error: ItemError): boolean {
  const chain = causeChain(error);
  if (chain.some(({ reason }) => INDEX_REASONS.test(reason ?? ''))) return false;
  return chain.some(({ type, reason }) => PARSING_ERRORS.has(type) || DOCUMENT_REASONS.test(reason ?? ''));
}

function causeChain(error: ItemError | undefined): readonly ItemError[] {
  return error === undefined ? [] : [error, ...causeChain(error.caused_by)];
}
