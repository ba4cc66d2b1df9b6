/**
 * Checks idempotent starts of process instances (spec 30 §7.5). Repeating the request with the same idempotency key within 24
 * hours must change nothing and return the original response. If the request waits for the instance's result, the repetition may
 * return just the instance's key.
 */
import { isDeepStrictEqual } from 'node:util';
import { keyToText } from '@grevy/protocol';
import { type Exchange, type Oracle, Violation } from '../oracle.js';
import type { Product, Response } from '../product.js';
import { itemIn } from './searches/item.js';

const RETENTION_MS = 86_400_000;
/**
 * The denials that are acceptable for a repetition, because the caller may since have lost a permission, a tenant or the account.
 */
const DENIALS: readonly Response['status'][] = [401, 403, 'UNAUTHENTICATED', 'PERMISSION_DENIED'];
const TIMEOUTS: readonly Response['status'][] = [504, 'DEADLINE_EXCEEDED'];

interface Start extends Exchange {
  readonly instanceKey: string;
  readonly startedMs: number;
}

export function repeatedStartsOracle(product: Product, random: () => number): Oracle {
  let starts: readonly Start[] = [];
  let seenRecords = 0;
  const repeat = async (choose: (start: Start) => boolean): Promise<void> => {
    starts = starts.filter(({ startedMs }) => product.nowMs < startedMs + RETENTION_MS);
    for (const start of starts.filter(choose)) await checkRepetition(product, start);
    seenRecords = product.records.length;
  };
  return {
    afterCall(exchange) {
      if (exchange.request.idempotencyKey === undefined) return;
      for (const { valueType, intent, value, timestamp } of exchange.records) {
        if (valueType === 'PROCESS_INSTANCE_CREATION' && intent === 'CREATED')
          starts = [
            ...starts,
            { ...exchange, instanceKey: keyToText(value.processInstanceKey), startedMs: timestamp },
          ];
      }
    },
    async afterAction({ kind }) {
      if (kind !== 'call') return repeat(() => true);
      if (product.records.length > seenRecords) await repeat(() => random() * starts.length < 0.5);
    },
    conclude: () => repeat(() => true),
  };
}

async function checkRepetition(product: Product, start: Start): Promise<void> {
  const { caller, request } = start;
  const firstRecord = product.records.length;
  const response = await product.call(caller, request);
  const event = product.records
    .slice(firstRecord)
    .find(
      ({ recordType, valueType }) => recordType === 'EVENT' && /^(PROCESS_INSTANCE|VARIABLE)/.test(valueType),
    );
  if (event !== undefined) {
    const rule = `repeated starts: a repeated ${request.operation} changes nothing`;
    throw new Violation(rule, `it has written ${event.valueType} ${event.intent}`);
  }
  if (!DENIALS.includes(response.status) && !isExpected(product, start, response)) {
    const rule = `repeated starts: a repeated ${request.operation} gets the original response`;
    throw new Violation(rule, `${JSON.stringify(start.response)} became ${JSON.stringify(response)}`);
  }
}

function isExpected(
  product: Product,
  { request, response: original, instanceKey }: Start,
  response: Response,
): boolean {
  const isWait = request.operation.endsWith('WithResult') || itemIn(request.body)['awaitCompletion'] === true;
  if (!isWait) return isDeepStrictEqual(response, original);
  const isRunning = product.partitionIds.some((id) =>
    [...product.replayedStateOf(id).elementInstances.entries()].some(
      ([, { key }]) => keyToText(key) === instanceKey,
    ),
  );
  if (TIMEOUTS.includes(response.status))
    return isRunning || Number(itemIn(request.body)['requestTimeout']) === 1;
  return !isRunning && JSON.stringify(response.body).includes(instanceKey);
}
