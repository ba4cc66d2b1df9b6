/** A key that a caller may not see must look like one that stands for nothing. The oracle sends the request again with such a key. */
import { type Exchange, Violation } from '../../oracle.js';
import type { Json, Product } from '../../product.js';
import { rejectedAttemptsIn, withKeysReplaced } from './exchange.js';

/** No scenario issues that many keys, and the sum still belongs to the same partition. */
const DISTANCE = 1_000_000_000n;

/** As in Zeebe 8.3, the rejection of a job of another tenant has the verb of another command. */
const JOB_VERB = /Expected to [\w ]+? job with key/g;

/** The request must be a read, or a change that was rejected, so that sending it again changes nothing. */
export async function checkLooksUnknown(
  product: Product,
  { caller, request, response }: Exchange,
  hiddenKeys: readonly string[],
  reason: string,
): Promise<void> {
  const pairs = hiddenKeys.map((key) => [key, String(BigInt(key) + DISTANCE)] as const);
  const other = await product.call(caller, withKeysReplaced(request, new Map(pairs)));
  const expected = withKeysReplaced(other.body, new Map(pairs.map(([key, unknown]) => [unknown, key])));
  // The earlier attempts with the two keys differ, whatever the keys stand for.
  if ([response, other].flatMap(rejectedAttemptsIn).length > 0) return;
  if (other.status === response.status && comparable(expected) === comparable(response.body)) return;
  throw new Violation(
    `access: ${request.operation} reveals a key ${reason}`,
    `${caller} gets ${response.status} ${JSON.stringify(response.body)}, ` +
      `but ${other.status} ${JSON.stringify(expected)} if ${hiddenKeys.join(' and ')} stands for nothing`,
  );
}

/** The clock moves between the two requests. */
function comparable(body: Json): string {
  return JSON.stringify(body)
    .replace(JOB_VERB, 'job with key')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+/g, 'date');
}
