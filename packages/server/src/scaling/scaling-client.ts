/** Forwards a request from any broker or gateway to the coordinator, which runs on the leader of the first partition. */
import type { BrokerRequests } from '@grevy/cluster';
import type { ManagedScaling } from '@grevy/management';
import type { Bus } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { formatOutage, NO_BROKER_CAUSES, type Outage, outageOf } from '@grevy/protocol/outage';
import { SYSTEM_RUNTIME, withTimeout } from '@grevy/runtime';
import { isRefusal, refusal, type ChangeRequest, type ClusterResponse, type Refusal } from '@grevy/scaling';
import { callBroker } from '../cluster/call-broker.js';
import { LAST_CHANGE_TIMEOUT_MS } from '../limits.js';
import type { BrokerScaling } from './broker-scaling.js';
import type { ScalingRequest, ScalingResponse } from './scaling-request.js';

export interface ScalingClientOptions {
  readonly bus: Pick<Bus, 'topology'>;
  /** The requests to the cluster's brokers, or undefined without a cluster. */
  readonly requests: BrokerRequests | undefined;
  /** The scaling component of the broker in this process, if there is one. */
  readonly own: BrokerScaling | undefined;
}

const NO_BROKER = refusal(
  'unavailable',
  `No broker is reachable from this gateway. Either ${NO_BROKER_CAUSES}.`,
);

export class ScalingClient implements ManagedScaling {
  #lastChangeId = -1;

  constructor(private readonly options: ScalingClientOptions) {}

  async status(): ReturnType<ManagedScaling['status']> {
    const status = await this.#query({ operation: 'status' });
    if (isRefusal(status)) return status;
    const topology = this.options.bus.topology();
    // A missing topology means that the broker receives no heartbeats, not even its own. It has then lost its connection to NATS,
    // so all its partitions are reported as down.
    const outage = topology === undefined ? totalOutageOf(status) : outageOf(topology);
    return formatOutage(outage).length === 0 ? status : { ...status, outage };
  }

  async changes(): ReturnType<ManagedScaling['changes']> {
    const [status, { changesJson }] = await Promise.all([this.status(), import('@grevy/scaling/changes')]);
    return isRefusal(status)
      ? status
      : { changes: changesJson(status, this.options.own?.endedChanges ?? []) };
  }

  change(request: ChangeRequest, isDryRun: boolean): ReturnType<ManagedScaling['change']> {
    return this.#send(this.#brokerIds()[0], { operation: 'change', request, isDryRun });
  }

  cancel(changeId: number): ReturnType<ManagedScaling['cancel']> {
    return this.#send(this.#brokerIds()[0], { operation: 'cancel', changeId });
  }

  /** Asks the coordinator to purge the state of all partitions. It does not wait for the read model to follow. */
  purge(isDryRun: boolean): Promise<{ readonly changeId: number } | Refusal> {
    return this.#send(this.#brokerIds()[0], { operation: 'purge', isDryRun });
  }

  /**
   * Returns the ID of the last finished cluster change or purge, or -1. If no broker responds in time, it returns the last known
   * ID, so that topology requests do not hang.
   */
  async lastChangeId(): Promise<number> {
    const request = { operation: 'last-change' } as const;
    const response = this.options.own === undefined ? this.#query(request) : this.#send(undefined, request);
    const noted = response.then((last) => {
      if (!isRefusal(last)) this.#lastChangeId = Math.max(this.#lastChangeId, last.changeId);
    });
    await withTimeout(noted, SYSTEM_RUNTIME, LAST_CHANGE_TIMEOUT_MS);
    return this.#lastChangeId;
  }

  /** Sends a read-only request to the coordinator, and falls back to other brokers, which can also respond to it. */
  async #query<Request extends ScalingRequest>(request: Request): Promise<ScalingResponse<Request>> {
    const [first, ...others] = this.#brokerIds();
    let response = await this.#send(first, request);
    for (const nodeId of this.options.own === undefined ? others : [undefined]) {
      if (isRefusal(response)) response = await this.#send(nodeId, request);
    }
    return response;
  }

  /** Returns the brokers to try: the leader of the first partition, then its followers, and then all other brokers. */
  #brokerIds(): readonly number[] {
    const { requests, bus } = this.options;
    const all = bus.topology()?.brokers.map(({ nodeId }) => nodeId) ?? [];
    return [...new Set([...(requests?.partitions?.[0]?.nodeIds ?? []), ...all])];
  }

  /**
   * Sends a request to one broker.
   * @param nodeId undefined for the broker in this process
   */
  async #send<Request extends ScalingRequest>(
    nodeId: number | undefined,
    request: Request,
  ): Promise<ScalingResponse<Request>> {
    const { requests, own } = this.options;
    const isOwn = requests === undefined || nodeId === undefined || nodeId === requests.nodeId;
    const response = isOwn
      ? (own?.respond(request) ?? NO_BROKER)
      : callBroker(requests, nodeId, { kind: 'scaling', request }).catch((error: unknown) =>
          refusalOf(error, request),
        );
    // The cast is safe, because each operation has a fixed response type.
    return (await response) as ScalingResponse<Request>;
  }
}

function totalOutageOf({ routing }: ClusterResponse): Outage {
  const { partitionCount } = routing.requestHandling;
  const unavailablePartitionIds = Array.from({ length: partitionCount }, (_, index) => index + 1);
  return { downBrokerIds: [], unavailablePartitionIds };
}

function refusalOf(error: unknown, { operation }: ScalingRequest): Refusal {
  const message = messageOf(error);
  const advice =
    operation === 'status'
      ? 'Repeat the request.'
      : 'GET /actuator/cluster shows whether the request was accepted.';
  return refusal('timed-out', `${message} ${advice}`);
}
