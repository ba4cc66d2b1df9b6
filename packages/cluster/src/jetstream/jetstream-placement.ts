/** Moves the streams of a partition to the brokers of its placement, and changes their number of replicas (ADR 164). */
import {
  brokerOf,
  DONE,
  waitingFor,
  type ClusterConfiguration,
  type PartitionConfiguration,
  type Progress,
  type StreamPlacement,
} from '@grevy/scaling';
import type { NatsConnection } from '@nats-io/transport-node';
import { STREAM_FOLLOWER_SILENCE_MS } from '../limits.js';
import type { StreamDefinition } from './ensure-stream.js';
import { requestJetStream, type JsonObject } from './jetstream-api.js';
import { nextPlacementStep, type WantedPlace } from './next-placement-step.js';
import { streamDefinition, streamKindsOf, type StreamSettings } from './partition-streams.js';
import { streamInfo, type StreamInfo } from './stream-info.js';

/** Whether a broker is up, and its `nats-server` keeps streams. */
export type CanKeepStreams = (brokerId: number, partitionId: number) => boolean;

export class JetStreamPlacement implements StreamPlacement {
  /**
   * By stream, the followers that have been current since it reached its servers. Under load, a moment in which all followers of
   * all streams are current may never come.
   */
  readonly #caughtUp = new Map<string, ReadonlySet<string>>();

  constructor(
    private readonly connection: NatsConnection,
    private readonly settings: StreamSettings,
    private readonly canKeepStreams: CanKeepStreams,
  ) {}

  async place(partition: PartitionConfiguration, configuration: ClusterConfiguration): Promise<Progress> {
    const definitions = streamKindsOf(partition.id).map((kind) =>
      streamDefinition(this.settings, partition, kind),
    );
    const place = this.#placeOf(partition, configuration);
    const progress = await Promise.all(definitions.map((definition) => this.#advance(definition, place)));
    return progress.find(({ isDone }) => !isDone) ?? DONE;
  }

  #placeOf(partition: PartitionConfiguration, configuration: ClusterConfiguration): WantedPlace {
    const { id, placement, previousPlacement } = partition;
    const serverOf = (brokerId: number): string => {
      const broker = brokerOf(configuration, brokerId);
      if (broker !== undefined) return broker.serverName;
      throw new Error(`Partition ${id} is placed on broker ${brokerId}, which is not in the cluster.`);
    };
    return {
      tag: placement.tag,
      previousTag: previousPlacement?.tag,
      servers: placement.brokerIds.map(serverOf),
      unavailableServers: placement.brokerIds
        .filter((brokerId) => !this.canKeepStreams(brokerId, id))
        .map(serverOf),
    };
  }

  async #advance({ name, replicas, tag }: StreamDefinition, place: WantedPlace): Promise<Progress> {
    const info = await streamInfo(this.connection, name);
    if (info === undefined) return waitingFor(`NATS to find stream ${name}`);
    const step = nextPlacementStep(name, info, { replicas, place: tag === undefined ? undefined : place });
    if (step.kind === 'none') return this.#catchUpProgress(name, info);
    this.#caughtUp.delete(name);
    const request = (operation: string, body?: JsonObject) =>
      requestJetStream(this.connection, `STREAM.${operation}.${name}`, body);
    switch (step.kind) {
      case 'wait':
        return waitingFor(step.what);
      case 'cancel-move':
        await request('CANCEL_MOVE');
        break;
      case 'transfer-leadership':
        await request('LEADER.STEPDOWN', { placement: { preferred: step.server } });
        break;
      case 'scale':
        await request('UPDATE', { ...info.config, num_replicas: step.replicas });
        break;
      case 'move':
        await request('UPDATE', { ...info.config, placement: { tags: [step.tag] } });
        break;
      case 'clear-placement':
        await request('UPDATE', { ...info.config, placement: undefined });
        break;
    }
    return waitingFor(`NATS to move the replicas of stream ${name}`);
  }

  #catchUpProgress(stream: string, { followers, replicas }: StreamInfo): Progress {
    const before = this.#caughtUp.get(stream);
    // A server that hangs stays current for a while.
    const caughtUp = followers
      .filter(({ isOffline, silenceMs }) => !isOffline && silenceMs < STREAM_FOLLOWER_SILENCE_MS)
      .filter(({ server, isCurrent }) => isCurrent || before?.has(server) === true)
      .map(({ server }) => server);
    this.#caughtUp.set(stream, new Set(caughtUp));
    if (caughtUp.length === replicas - 1) return DONE;
    const behind = followers.find(({ server }) => !caughtUp.includes(server));
    return waitingFor(`${behind?.server ?? 'another server'} to catch up with stream ${stream}`);
  }
}
