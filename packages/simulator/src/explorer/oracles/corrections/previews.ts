/**
 * Checks that a dry run writes nothing, and that its response equals the response to the real request on the same state (spec 13
 * §9.7).
 */
import { isDeepStrictEqual } from 'node:util';
import { type Oracle, Violation } from '../../oracle.js';
import type { Product, Request, Response } from '../../product.js';
import { itemIn, listIn } from '../searches/item.js';

const HAS_DRY_RUN = /\}\/(correction|variable-edits)$/;

export function previewsOracle(product: Product): Oracle {
  let preview: Response | undefined;
  return {
    async beforeCall(caller, request) {
      preview = hasPreview(request) ? await previewOf(product, caller, request) : undefined;
    },
    afterCall({ request, response, records }) {
      // A dry run cannot predict the listeners of a user task, which may deny or delay the update.
      const awaitsListeners = records.some(
        ({ value }) => 'jobKind' in value && value.jobKind === 'TASK_LISTENER',
      );
      const hasFailedListener =
        records.some(({ valueType }) => valueType === 'INCIDENT') && !response.isSuccess;
      if (preview !== undefined && !awaitsListeners && !hasFailedListener)
        checkPreview(request, preview, response);
    },
  };
}

/**
 * Whether a request can be compared with its dry run. An empty correction cannot, because its dry run only lists the correctable
 * fields.
 */
function hasPreview({ operation, body }: Request): boolean {
  const { variables, edits, localVariables, refresh } = itemIn(body);
  const isEmpty =
    [Object.keys(itemIn(variables)), ...[edits, localVariables, refresh].map(listIn)].flat().length === 0;
  return HAS_DRY_RUN.test(operation) && !(isEmpty && operation.endsWith('correction'));
}

export async function previewOf(product: Product, caller: string, request: Request): Promise<Response> {
  const recordCount = product.records.length;
  const response = await product.call(caller, { ...request, operation: `${request.operation}/dry-run` });
  const [written] = product.records.slice(recordCount);
  if (written !== undefined)
    throw new Violation(
      `previews: the dry run of ${request.operation} writes nothing`,
      `It wrote ${written.valueType} ${written.intent}.`,
    );
  return response;
}

/** Compares a response with its dry run. Only the response's fields are compared, because a dry run may return more. */
export function checkPreview({ operation }: Request, preview: Response, response: Response): void {
  const compared = Object.keys(itemIn(response.body)).filter((name) => name !== 'instance');
  const partsOf = ({ isSuccess, status, body }: Response) => [
    isSuccess || status,
    ...compared.map((name) => itemIn(body)[name]),
  ];
  if (!isDeepStrictEqual(partsOf(preview), partsOf(response)))
    throw new Violation(
      `previews: ${operation} responds as its dry run did`,
      `The dry run gave ${JSON.stringify(preview)}, and the request ${JSON.stringify(response)}.`,
    );
}
