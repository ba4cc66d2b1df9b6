/**
 * Writes to the log what became of the requests of a cluster's gateways, so that any later leader can tell them (ADR 120). The
 * attachment of a command has its request's tag, and that of a command's last record has the responses, the waits and the pushes.
 * Invariant: a tagged request that this leader has accepted or inherited is either open here, or its end is in a batch.
 */
import {
  type Attachment,
  type AwaitedRequest,
  type AwaitedResult,
  type BatchResult,
  type Engine,
  type EngineResponse,
  type LoggedResponse,
  type RequestId,
  waitsOf,
} from '@grevy/engine';
import {
  type AnyRecord,
  decodeResponse,
  encodeResponse,
  type Key,
  keyToText,
  NO_BYTES,
  PassingValues,
  type RequestTag,
  type ValueType,
} from '@grevy/protocol';
import { MAX_LOGGED_RESPONSE_BYTES } from '../limits.js';

export type LoggedOutcomes = Pick<Attachment, 'responses' | 'waits' | 'pushes'>;

type Results = Pick<BatchResult, 'records' | 'responses'> &
  Partial<Pick<BatchResult, 'postCommitTasks' | 'newWaits' | 'endedWaits'>>;

const UNKNOWN = { position: 0, record: NO_BYTES, rejectionType: '', intent: '', reason: '' };

export class TaggedRequests {
  readonly #open = new PassingValues<RequestTag>();
  /** The bytes that the current command's attachment may still spend on responses that no record has. */
  #freeBytes = 0;

  /**
   * Makes the engine go on with the waits that earlier leaders have left.
   * @param newRequestId returns an unused request ID
   */
  constructor(
    engine: Engine,
    private readonly newRequestId: () => RequestId,
  ) {
    for (const [, row] of engine.state.awaitedRequests.table.entries()) {
      engine.resumeWait(row.key, {
        requestId: this.inherit(row),
        // The cast is safe, because the row was made from an `AwaitedResult`.
        valueType: row.valueType as ValueType,
        fetchVariables: row.fetchVariables,
        response: row.response.length === 0 ? undefined : decodeResponse(row.response),
      });
    }
  }

  /** The requests that have no response yet, by their IDs. */
  get open(): Iterable<readonly [RequestId, RequestTag]> {
    return this.#open.entries();
  }

  accept(requestId: RequestId, tag: RequestTag): void {
    this.#open.add(requestId, tag);
  }

  /** Opens a request that an earlier leader has accepted, and returns its ID here. */
  inherit({ gatewayId, number }: RequestTag): RequestId {
    const requestId = this.newRequestId();
    this.#open.add(requestId, { gatewayId, number });
    return requestId;
  }

  /**
   * Returns what the log has to store about the results of one command, or undefined if they concern no gateway of a cluster.
   * @param ownId the request behind the command
   */
  outcomesOf(results: Results, ownId?: RequestId): LoggedOutcomes | undefined {
    const pushes = this.#pushesOf(results);
    if (this.#open.size === 0 && pushes.length === 0) return undefined;
    this.#freeBytes = MAX_LOGGED_RESPONSE_BYTES;
    const responses: LoggedResponse[] = [];
    const end = (requestId: RequestId, response: () => Omit<LoggedResponse, keyof RequestTag>): void => {
      const tag = this.#open.take(requestId);
      if (tag !== undefined) responses.push({ gatewayId: tag.gatewayId, number: tag.number, ...response() });
    };
    for (const response of results.responses)
      end(response.requestId, () => this.#logged(response, results.records));
    // The engine gives no response to a client that waits for the result of a terminated instance.
    for (const [key, awaited] of results.endedWaits ?? []) {
      const isStart = awaited.valueType === 'PROCESS_INSTANCE_CREATION';
      for (const { requestId } of waitsOf(awaited)) end(requestId, () => (isStart ? noResult(key) : UNKNOWN));
    }
    const waits = [...(results.newWaits ?? [])].flatMap(([key, awaited]) => this.#waitOf(key, awaited));
    if (ownId !== undefined && waits.length === 0) end(ownId, () => UNKNOWN);
    const isEmpty = responses.length + waits.length + pushes.length === 0;
    return isEmpty || results.records.length === 0 ? undefined : { responses, waits, pushes };
  }

  #pushesOf({ postCommitTasks = [] }: Results): Attachment['pushes'] {
    const pushes: Attachment['pushes'][number][] = [];
    for (const task of postCommitTasks) {
      if (task.kind !== 'push-job' || task.push.gatewayId === undefined) continue;
      const { gatewayId, key, job } = task.push;
      pushes.push({ gatewayId, key, deadline: job.deadline });
    }
    return pushes;
  }

  /** Most responses are one of the command's records, so the log needs only that record's position. */
  #logged(response: EngineResponse, records: readonly AnyRecord[]): Omit<LoggedResponse, keyof RequestTag> {
    if (response.kind === 'rejected') {
      const { rejectionType, intent, reason } = response;
      return { ...UNKNOWN, rejectionType, intent, reason: reason.slice(0, MAX_LOGGED_RESPONSE_BYTES / 4) };
    }
    const { valueType, intent, key, value } = response.record;
    const same = records.find((each) => each.value === value && each.intent === intent && each.key === key);
    if (same !== undefined) return { ...UNKNOWN, position: same.position };
    const record = this.#encoded(response.record);
    if (record !== undefined) return { ...UNKNOWN, record };
    return valueType === 'PROCESS_INSTANCE_RESULT' ? noResult(key) : UNKNOWN;
  }

  #waitOf(key: Key, { requestId, valueType, fetchVariables, response }: AwaitedResult): AwaitedRequest[] {
    const tag = this.#open.get(requestId);
    const bytes = tag && (response === undefined ? NO_BYTES : this.#encoded(response));
    if (tag === undefined || bytes === undefined) return [];
    return [
      { gatewayId: tag.gatewayId, number: tag.number, key, valueType, fetchVariables, response: bytes },
    ];
  }

  #encoded(response: Parameters<typeof encodeResponse>[0]): Uint8Array | undefined {
    const bytes = encodeResponse(response);
    if (bytes.length > this.#freeBytes) return undefined;
    this.#freeBytes -= bytes.length;
    return bytes;
  }
}

/**
 * The response to a start whose instance has ended without a result that the log could keep. It is no NOT_FOUND, after which a
 * gateway would try another partition.
 */
function noResult(key: Key): Omit<LoggedResponse, keyof RequestTag> {
  const reason =
    `The request has started process instance '${keyToText(key)}', which is no longer running. ` +
    'Its result is not kept: look the instance up by this key';
  return { ...UNKNOWN, rejectionType: 'ALREADY_EXISTS', intent: 'CREATE_WITH_AWAITING_RESULT', reason };
}
