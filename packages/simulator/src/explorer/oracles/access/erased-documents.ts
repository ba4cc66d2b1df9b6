/** An erasure also needs `DELETE` on `DOCUMENT` if a case has documents (docs/guides/erasure.md). */
import type { Exchange } from '../../oracle.js';
import { ADMINISTRATOR, type Product } from '../../product.js';
import type { Directory } from './directory.js';
import { objectOf } from './exchange.js';

/** The administrator's dry run has to confirm the documents, unless the administrator lacks a tenant of the caller. */
export async function isDeniedForDocuments(
  product: Product,
  { caller, request, response }: Exchange,
  directory: Directory,
): Promise<boolean> {
  if (request.api !== 'rest' || !request.operation.includes('/erasure')) return false;
  const rights = directory.rightsOf(caller, 'beyond the task list');
  if (rights.has('DOCUMENT', 'DELETE', '*') || !JSON.stringify(response.body).includes("'DOCUMENT'"))
    return false;
  if (!directory.rightsOf(ADMINISTRATOR).hasTenantsOf(rights)) return true;
  const preview = await product.call(ADMINISTRATOR, {
    api: 'rest',
    operation: 'POST /grevy/process-instances/erasure-dry-run',
    body: { filter: request.path ?? {}, ...objectOf(request.body) },
  });
  // A document that the case shares with another one is kept, and needs the permission too.
  return ['erased', 'kept'].some((part) => Number(objectOf(objectOf(preview.body)[part])['documents']) > 0);
}
