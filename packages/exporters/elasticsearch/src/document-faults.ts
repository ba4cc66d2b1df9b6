/**
 * Decides whether a bulk error is caused by a document's content or by the server's state or settings. The error type is not
 * enough: `illegal_argument_exception` covers an overlong term, but also a shard limit, an alias without a write index and a
 * missing pipeline. Unknown errors count as the server's.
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

/** Matches the reasons that blame a document's field or value, in errors other than parsing errors. */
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
