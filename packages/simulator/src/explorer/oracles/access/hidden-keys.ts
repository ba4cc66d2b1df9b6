/**
 * Checks that a key which the caller may not see is indistinguishable from an unknown key, by repeating the request with an
 * unknown key.
 */
import { type Exchange, Violation } from '../../oracle.js';
import type { Json, Product } from '../../product.js';
import { rejectedAttemptsIn, withKeysReplaced } from './exchange.js';

/** Adding this to a key gives an unknown key of the same partition, because no scenario issues so many keys. */
const DISTANCE = 1_000_000_000n;

/**
 * Matches the verb in a job's rejection, which is not compared. As in Zeebe 8.3, the rejection for another tenant's job uses a
 * different verb.
 */
const JOB_VERB = /Expected to [\w ]+? job with key/g;

/**
 * Repeats the request with unknown keys, and checks that the response is the same. The request must be a read or a rejected
 * change, so that repeating it changes nothing.
 */
export async function checkLooksUnknown(
  product: Product,
  { caller, request, response }: Exchange,
  hiddenKeys: readonly string[],
  reason: string,
): Promise<void> {
  const pairs = hiddenKeys.map((key) => [key, String(BigInt(key) + DISTANCE)] as const);
  const other = await product.call(caller, withKeysReplaced(request, new Map(pairs)));
  const expected = withKeysReplaced(other.body, new Map(pairs.map(([key, unknown]) => [unknown, key])));
  // Skip responses that list earlier rejected requests. The hidden key and the nonexistent key were used in different requests,
  // so these lists would differ even if nothing is revealed.
  if ([response, other].flatMap(rejectedAttemptsIn).length > 0) return;
  if (other.status === response.status && comparable(expected) === comparable(response.body)) return;
  throw new Violation(
    `access: ${request.operation} reveals a key ${reason}`,
    `${caller} gets ${response.status} ${JSON.stringify(response.body)}, ` +
      `but ${other.status} ${JSON.stringify(expected)} if ${hiddenKeys.join(' and ')} stands for nothing`,
  );
}

/** Normalizes a response for comparison. Dates are removed, because the clock moves between the two requests. */
function comparable(body: Json): string {
  return JSON.stringify(body)
    .replace(JOB_VERB, 'job with key')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+/g, 'date');
}
