/**
 * Checks the rule that erasing process instances with documents also needs the permission `DELETE` on `DOCUMENT`
 * (docs/guides/erasure.md).
 */
import type { Exchange } from '../../oracle.js';
import { ADMINISTRATOR, type Product } from '../../product.js';
import type { Directory } from './directory.js';
import { objectOf } from './exchange.js';

/**
 * Whether an erasure was rightly denied because it covers documents that the caller may not delete. To confirm that such
 * documents exist, this repeats the request as a dry run by the administrator. If the administrator cannot see all of the
 * caller's tenants, the denial is accepted without that confirmation.
 */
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
  // A document that another process instance also uses is kept and not erased, but the erasure still needs the permission for it.
  return ['erased', 'kept'].some((part) => Number(objectOf(objectOf(preview.body)[part])['documents']) > 0);
}
