/** A scenario has the same outcome when every request that a client may repeat is sent twice. */
import type { AnyRecord } from '@grevy/protocol';
import type { Oracle } from '../../oracle.js';
import type { Product, Request } from '../../product.js';
import { itemIn, itemsIn, textIn } from '../searches/item.js';
import { hadChoice } from './partitions.js';
import { TwinRun } from './twin-run.js';

/** The calls that Grevy's client repeats, their REST operations, and the other operations that name their intended state. */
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

/** A position names another item once the first request has removed one. Only an expected value can tell them apart. */
function removesItem({ body }: Request): boolean {
  return itemsIn(itemIn(body)['edits']).some(
    ({ path, unset }) => unset === true && textIn(path).endsWith(']'),
  );
}

/** The id of a message is remembered for its time to live. */
function isUniqueMessage({ operation, body }: Request): boolean {
  if (operation !== 'PublishMessage' && operation !== 'POST /messages/publication') return false;
  const fields = new Map(Object.entries(body ?? {}));
  return Boolean(fields.get('messageId')) && Number(fields.get('timeToLive')) > 0;
}

/** The last write of a variable wins. If the first one has triggered a condition, a repetition may overwrite the results of that. */
function hasMovedTokensByVariables(records: readonly AnyRecord[]): boolean {
  return ['VARIABLE_DOCUMENT', 'PROCESS_INSTANCE'].every((type) =>
    records.some(({ valueType }) => valueType === type),
  );
}

/**
 * While a listener has an incident, a further cancellation skips the listener (spec 10 §3.5), and a further update of a user task's
 * variables sets them at once (spec 31 §5). Both are the specified remedies.
 */
function isStuckAtListener(records: readonly AnyRecord[]): boolean {
  const has = (type: string, name: string) =>
    records.some(({ valueType, intent }) => valueType === type && intent === name);
  const isUpdatePending = has('VARIABLE_DOCUMENT', 'UPDATING') && !has('VARIABLE_DOCUMENT', 'UPDATED');
  return (has('PROCESS_INSTANCE', 'CANCEL') || isUpdatePending) && has('INCIDENT', 'CREATED');
}

/** The listener's incident may also be older than the first cancellation, if an event has interrupted its element. */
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
