/** Checks that a scenario has the same outcome when every request that a client may retry is sent twice. */
import type { AnyRecord } from '@grevy/protocol';
import type { Oracle } from '../../oracle.js';
import type { Product, Request } from '../../product.js';
import { itemIn, itemsIn, textIn } from '../searches/item.js';
import { hadChoice } from './partitions.js';
import { TwinRun } from './twin-run.js';

/**
 * The requests that are safe to repeat: the calls that Grevy's client retries, their REST equivalents, and other operations that
 * specify a target state.
 */
const REPEATABLE = [
  /^(DeployResource|DeleteResource|CancelProcessInstance|AssignProcessInstanceBusinessId|SetVariables|ResolveIncident)$/,
  /^(EvaluateDecision|CompleteJob|FailJob|ThrowError|UpdateJob\w+)$/,
  /^(PUT|PATCH|DELETE) /,
  /^POST \/grevy\/(job-policies|schedules)\//,
  /^POST \/(deployments|decision-definitions\/evaluation)$/,
  /^POST .*\}\/(deletion|cancellation|business-id-assignment|correction|variable-edits|resolution|completion|failure|error|assignment|suspension|resumption)$/,
];

export function repetitionsOracle(product: Product): Oracle {
  return new TwinRun(product, {
    rule: 'repetitions: the outcome is the same when a request is sent twice',
    installation: { ...product.installation, brokers: 1 },
    isSentTwice: (request, records) =>
      (REPEATABLE.some((pattern) => pattern.test(request.operation)) &&
        !removesItem(request) &&
        !hasMovedTokensByVariables(records) &&
        !isStuckAtListener(records) &&
        !cancelsStuckInstance(records, product)) ||
      request.idempotencyKey !== undefined ||
      isUniqueMessage(request),
    hadChoice: (outcome) => product.partitionIds.length > 1 && hadChoice(outcome),
  });
}

/**
 * Whether a request removes a list item by position. Its repetition would remove the next item, unless it has an expected value.
 */
function removesItem({ body }: Request): boolean {
  return itemsIn(itemIn(body)['edits']).some(
    ({ path, unset }) => unset === true && textIn(path).endsWith(']'),
  );
}

/** Whether a request publishes a message with an ID and a time to live, during which the engine rejects duplicates. */
function isUniqueMessage({ operation, body }: Request): boolean {
  if (operation !== 'PublishMessage' && operation !== 'POST /messages/publication') return false;
  const fields = new Map(Object.entries(body ?? {}));
  return Boolean(fields.get('messageId')) && Number(fields.get('timeToLive')) > 0;
}

/**
 * Whether setting variables has triggered a condition. Repeating the request could then overwrite the results of the triggered
 * steps.
 */
function hasMovedTokensByVariables(records: readonly AnyRecord[]): boolean {
  return ['VARIABLE_DOCUMENT', 'PROCESS_INSTANCE'].every((type) =>
    records.some(({ valueType }) => valueType === type),
  );
}

/**
 * Returns whether these records show a request that is stuck because a listener has an incident. Repeating such a request has a
 * different effect by design: a second cancellation skips the listener (spec 10 §3.5), and a second update of a task's variables
 * applies at once (spec 31 §5).
 */
function isStuckAtListener(records: readonly AnyRecord[]): boolean {
  const has = (type: string, name: string) =>
    records.some(({ valueType, intent }) => valueType === type && intent === name);
  const isUpdatePending = has('VARIABLE_DOCUMENT', 'UPDATING') && !has('VARIABLE_DOCUMENT', 'UPDATED');
  return (has('PROCESS_INSTANCE', 'CANCEL') || isUpdatePending) && has('INCIDENT', 'CREATED');
}

/**
 * Whether a cancellation is blocked by the incident of a listener. The incident may be older than the cancellation, because an
 * interrupting event can already have begun to terminate the element.
 */
function cancelsStuckInstance(records: readonly AnyRecord[], product: Product): boolean {
  const cancel = records.find(
    ({ valueType, intent }) => valueType === 'PROCESS_INSTANCE' && intent === 'CANCEL',
  );
  if (cancel === undefined) return false;
  const state = product.stateOf(cancel.partitionId);
  return [...state.incidents.entries()].some(
    ([, { value }]) =>
      state.rootOf(value.processInstanceKey) === cancel.key &&
      state.instanceOf(value.elementInstanceKey).state === 'ELEMENT_TERMINATING',
  );
}
