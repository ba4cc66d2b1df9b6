/**
 * Presents the read models of a cluster's brokers as one. Each partition is queried at its leader, or at another replica if it
 * has no leader or the leader cannot answer.
 */
import type { BrokerRequests } from '@grevy/cluster';
import { noReadModel } from '@grevy/gateway';
import {
  type Change,
  MergedReadModel,
  type PositionRequest,
  type ReadModel,
  ReadModelError,
  type ReadModelRequest,
  ReadModelUnavailableError,
  RequestingReadModel,
  resultOfBrokerResponse,
  type Shard,
  type ShardSource,
  toBrokerRequest,
} from '@grevy/read-model';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { callBroker } from './call-broker.js';

type Request = ReadModelRequest | PositionRequest;

export function clusterReadModel(requests: BrokerRequests): ReadModel {
  return new MergedReadModel(new ClusterShards(requests));
}

class ClusterShards implements ShardSource {
  constructor(private readonly requests: BrokerRequests) {}

  shards(): readonly Shard[] {
    const { partitions, isOneBroker } = this.requests;
    if (partitions === undefined)
      throw new ReadModelUnavailableError('No broker of the cluster is reachable.');
    const ids = partitions.map(({ partitionId }) => partitionId);
    // A single broker has one read model for all partitions, so they form one shard.
    const groups = isOneBroker ? [ids] : ids.map((id) => [id]);
    return groups.map((partitionIds) => ({
      partitionIds,
      readModel: new PartReadModel(this.requests, partitionIds[0] ?? 1),
    }));
  }

  onChange(listener: (change: Change) => void): () => void {
    return this.requests.onNotification((notification) => listener(notification as Change));
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}

class PartReadModel extends RequestingReadModel {
  constructor(
    private readonly requests: BrokerRequests,
    private readonly partitionId: number,
  ) {
    super();
  }

  async reached(partitionId: number, position: number, timeoutMs: number): Promise<boolean> {
    return (await this.request({ kind: 'reached', partitionId, position, timeoutMs })) === true;
  }

  protected request(request: Request, signal?: AbortSignal): Promise<unknown> {
    const partition = this.requests.partitions?.find(({ partitionId }) => partitionId === this.partitionId);
    return this.#askFirst(partition?.nodeIds ?? [], request, signal);
  }

  async #askFirst(nodeIds: readonly number[], request: Request, signal?: AbortSignal): Promise<unknown> {
    const reasons: string[] = [];
    let failure: ReadModelError | undefined;
    for (const nodeId of nodeIds) {
      try {
        return await this.#ask(nodeId, request, signal);
      } catch (error) {
        if (error instanceof ReadModelUnavailableError) reasons.push(error.message);
        // The next replica is tried after this error too. During a rolling upgrade, it may run a newer version that supports a
        // query which the failed replica does not know.
        else if (error instanceof ReadModelError) failure ??= error;
        else throw error;
      }
    }
    if (failure !== undefined) throw failure;
    const kinds = reasons.map((each) => errorReasonOf(each)?.kind);
    if (kinds.length > 0 && kinds.every((kind) => kind === 'BROKER_WITHOUT_READ_MODEL')) throw noReadModel();
    const reason = reasons.at(-1) ?? 'no broker with a replica of it is reachable';
    throw new ReadModelUnavailableError(
      `The history of partition ${this.partitionId} cannot be read: ${reason}`,
    );
  }

  async #ask(nodeId: number, request: Request, signal?: AbortSignal): Promise<unknown> {
    const sent = toBrokerRequest(request);
    const response = await callBroker(
      this.requests,
      nodeId,
      {
        kind: 'read-model',
        partitionId: this.partitionId,
        request: sent,
      },
      signal,
    );
    return resultOfBrokerResponse(sent, response);
  }
}
