/** Moves the streams of a partition to the brokers of its placement, and changes their number of replicas (ADR 165). */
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
import type { SystemAccount } from '../nats/system-account.js';
import type { StreamDefinition } from './ensure-stream.js';
import { hasTooFewServers, requestJetStream, type JsonObject } from './jetstream-api.js';
import { nextPlacementStep, type WantedPlace } from './next-placement-step.js';
import {
  areStreamsBesideBrokers,
  streamDefinition,
  streamKindsOf,
  type StreamSettings,
} from './partition-streams.js';
import { serverStreams, type ServerStreams } from './server-streams.js';
import { streamInfo, type StreamInfo } from './stream-info.js';

/** The target servers of a partition, and the streams that each of them currently has. */
interface Destination extends WantedPlace {
  readonly streamsOf: ReadonlyMap<string, ServerStreams>;
}

export class JetStreamPlacement implements StreamPlacement {
  /**
   * The last sequence of each stream at the time when it reached its target servers. Followers only have to reach this sequence,
   * because under load they may never be at the very end.
   */
  readonly #catchUpSequences = new Map<string, number>();

  /**
   * Creates the service that moves streams between NATS servers.
   * @param system the connection to the NATS system account; undefined with an external NATS
   */
  constructor(
    private readonly connection: NatsConnection,
    private readonly system: SystemAccount | undefined,
    private readonly settings: StreamSettings,
  ) {}

  get isExternal(): boolean {
    return this.settings.existingNats !== undefined;
  }

  async place(partition: PartitionConfiguration, configuration: ClusterConfiguration): Promise<Progress> {
    const definitions = streamKindsOf(partition.id).map((kind) =>
      streamDefinition(this.settings, partition, kind),
    );
    const destination = await this.#destinationOf(partition, configuration);
    const progress = await Promise.all(
      definitions.map((definition) => this.#advance(definition, destination)),
    );
    return progress.find(({ isDone }) => !isDone) ?? DONE;
  }

  /** Returns the target servers of a partition, or undefined if NATS chooses the servers. */
  async #destinationOf(
    { id, placement, previousPlacement }: PartitionConfiguration,
    configuration: ClusterConfiguration,
  ): Promise<Destination | undefined> {
    const { system, settings } = this;
    if (system === undefined || !areStreamsBesideBrokers(settings)) return undefined;
    const servers = placement.brokerIds.map((brokerId) => {
      const broker = brokerOf(configuration, brokerId);
      if (broker !== undefined) return broker.serverName;
      throw new Error(`Partition ${id} is placed on broker ${brokerId}, which is not in the cluster.`);
    });
    const streamsOf = new Map(
      await Promise.all(
        servers.map(async (server) => [server, await serverStreams(system, server)] as const),
      ),
    );
    const unavailableServers = servers.filter((server) => streamsOf.get(server) === undefined);
    return {
      tag: placement.tag,
      previousTag: previousPlacement?.tag,
      servers,
      unavailableServers,
      streamsOf,
    };
  }

  async #advance(
    { name, replicas }: StreamDefinition,
    destination: Destination | undefined,
  ): Promise<Progress> {
    const info = await streamInfo(this.connection, name);
    if (info === undefined) return waitingFor(`NATS to find stream ${name}`);
    const step = nextPlacementStep(name, info, { replicas, place: destination });
    if (step.kind === 'none') return this.#catchUpProgress(name, info, destination);
    this.#catchUpSequences.delete(name);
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
        try {
          await request('UPDATE', { ...info.config, num_replicas: step.replicas });
        } catch (error) {
          if (!this.isExternal || !hasTooFewServers(error)) throw error;
          return waitingFor(
            `the external NATS to have servers for ${step.replicas} replicas of stream ${name} (${error.message}). ` +
              'Add NATS servers, or cancel the change and lower the replication factor',
          );
        }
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

  #catchUpProgress(stream: string, info: StreamInfo, destination: Destination | undefined): Progress {
    const sequence = this.#catchUpSequences.getOrInsert(stream, info.lastSequence);
    const behind = info.followers.find(({ server, isCurrent }) =>
      destination === undefined
        ? !isCurrent
        : (destination.streamsOf.get(server)?.get(stream) ?? -1) < sequence,
    );
    return behind === undefined ? DONE : waitingFor(`${behind.server} to catch up with stream ${stream}`);
  }
}
