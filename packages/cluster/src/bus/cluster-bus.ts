/**
 * The bus of a gateway in front of a whole cluster: commands go to the broker that leads their partition.
 *
 * Invariants:
 *  1. A command names an epoch, and only the leader of that epoch takes it.
 *  2. Soon after a failover, the requests that the previous leader has not answered end as OUTCOME_UNKNOWN. A leader that has
 *     stepped down gracefully gets much more time, so that a planned transfer costs clients only a pause.
 *  3. Every job stream is open at every reachable broker, and so is every subscription, except at brokers before 1.7.
 *  4. No broker is sent a command that it cannot read: it would lose the whole packet, with the commands of others in it.
 */
import {
  type Bus,
  BusClient,
  type ClusterTopology,
  type CommandOutcome,
  type CommandRequest,
  type CommandTarget,
  FEATURE_LEVELS,
  type JobStreamHandle,
  type JobStreamSpec,
  LATEST_FEATURE_LEVEL,
  PassedRequests,
  type PushedJob,
  requiredFeatureLevel,
  type Respond,
  type Runtime,
  type Timer,
  upgradeNotFinished,
  type ValueType,
} from '@grevy/protocol';
import type { ClusteredBroker } from '@grevy/broker';
import { sendWithin } from '@grevy/runtime';
import { LAST_ANSWERS_MS, RECONNECT_MS, TRANSFER_ANSWERS_MS } from '../limits.js';
import type { ClusterView, PartitionLeader } from './cluster-view.js';
import type { MemberChannel } from './member-channel.js';
import type { MemberChannels } from './member-channels.js';

type JobsAvailableListener = (jobType: string, partitionId: number) => void;

export interface ClusterBusOptions {
  readonly view: ClusterView;
  readonly channels: MemberChannels;
  readonly runtime: Runtime;
  /** The node id of the broker in this process; undefined when there is none. */
  readonly nodeId?: number;
  /** Called before the broker in this process gets a command. */
  readonly onWork?: () => void;
}

/** The local broker, or the client of a remote one. */
type StreamTarget = Pick<Bus, 'openJobStream'>;

interface Peer {
  readonly member: string;
  readonly channel: MemberChannel;
  readonly client: BusClient;
}

interface JobStream {
  readonly spec: JobStreamSpec;
  readonly push: (job: PushedJob) => Promise<boolean>;
  readonly handles: Map<StreamTarget, JobStreamHandle>;
}

export class ClusterBus implements Bus, CommandTarget {
  readonly offersJobs = true;
  readonly #requests = new PassedRequests();
  readonly #peers = new Map<number, Peer>();
  readonly #streams = new Set<JobStream>();
  readonly #jobsAvailableListeners = new Set<JobsAvailableListener>();
  readonly #reconnectListeners = new Set<(partitionId: number) => void>();
  /** The last known leader of each partition. */
  readonly #leaders = new Map<number, PartitionLeader>();
  readonly #timers = new Set<Timer>();
  readonly #stopWatching: () => void;
  #own: ClusteredBroker['bus'] | undefined;
  #isClosed = false;

  constructor(private readonly options: ClusterBusOptions) {
    this.#stopWatching = options.view.onChange(() => this.#update());
  }

  /** Attaches the broker that runs in this process to the bus, once that broker has started. */
  joined(own: ClusteredBroker['bus']): void {
    this.#own = own;
    own.onJobsAvailable((jobType, partitionId) => this.#jobsAvailable(jobType, partitionId));
    for (const stream of this.#streams) openAt(own, stream);
  }

  topology(): ClusterTopology | undefined {
    return this.options.view.topology;
  }

  onTopologyChange(listener: () => void): () => void {
    return this.options.view.onChange(listener);
  }

  onJobsAvailable(listener: JobsAvailableListener): () => void {
    this.#jobsAvailableListeners.add(listener);
    return () => this.#jobsAvailableListeners.delete(listener);
  }

  onReconnect(listener: (partitionId: number) => void): () => void {
    this.#reconnectListeners.add(listener);
    return () => this.#reconnectListeners.delete(listener);
  }

  send<V extends ValueType>(request: CommandRequest<V>, timeoutMs: number): Promise<CommandOutcome> {
    return sendWithin(this, request, timeoutMs, this.options.runtime);
  }

  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): number | undefined {
    const { view, nodeId } = this.options;
    const { partitionId } = request;
    const leader = view.leaders.get(partitionId);
    if (leader !== undefined && leader.nodeId === nodeId && this.#own !== undefined) {
      this.options.onWork?.();
      return this.#requests.pass(this.#own, request, respond);
    }
    const peer = leader && this.#peers.get(leader.nodeId);
    if (leader === undefined || peer === undefined) {
      const message = `Partition ${partitionId} has no leader.`;
      respond({ kind: 'failed', code: 'PARTITION_LEADER_MISMATCH', message });
      return undefined;
    }
    const level = view.featureLevelOf(leader.nodeId);
    if (level < LATEST_FEATURE_LEVEL && requiredFeatureLevel(request) > level) {
      respond(upgradeNotFinished());
      return undefined;
    }
    return this.#requests.pass(peer.client, { ...request, epoch: epochOf(leader) }, respond);
  }

  forget(requestId: number): void {
    this.#requests.forget(requestId);
  }

  /** Sends a command to a remote leader, without a response or a guarantee of delivery. Returns false if the leader is local. */
  post(command: CommandRequest): boolean {
    const { view, nodeId } = this.options;
    const leader = view.leaders.get(command.partitionId);
    if (leader?.nodeId === nodeId) return false;
    if (leader !== undefined) {
      this.#peers.get(leader.nodeId)?.client.post({ ...command, epoch: epochOf(leader) });
    }
    return true;
  }

  openJobStream(spec: JobStreamSpec, push: (job: PushedJob) => Promise<boolean>): JobStreamHandle {
    const stream: JobStream = { spec, push, handles: new Map() };
    this.#streams.add(stream);
    if (this.#own !== undefined) openAt(this.#own, stream);
    for (const [nodeId, { client }] of this.#peers) this.#openAtPeer(nodeId, client, stream);
    return {
      close: () => {
        this.#streams.delete(stream);
        for (const handle of stream.handles.values()) handle.close();
      },
    };
  }

  close(): void {
    this.#isClosed = true;
    this.#stopWatching();
    for (const timer of this.#timers) timer.cancel();
    for (const { channel } of [...this.#peers.values()]) channel.close();
  }

  #update(): void {
    const { view, nodeId } = this.options;
    const { members, leaders } = view;
    for (const [peerId, { member, channel }] of [...this.#peers]) {
      if (members.get(peerId) !== member) channel.close();
    }
    for (const [peerId, member] of members) {
      if (peerId !== nodeId && !this.#peers.has(peerId)) this.#connect(peerId, member);
    }
    for (const [partitionId, leader] of leaders) {
      const former = this.#leaders.get(partitionId);
      const { epoch } = leader;
      if (former?.epoch === epoch) continue;
      this.#leaders.set(partitionId, leader);
      if (former !== undefined) this.#awaitLastAnswers(partitionId, former, epoch);
      this.#reconnected(partitionId);
    }
  }

  /**
   * Waits a while before failing the requests to a former leader. The new leader's heartbeat can overtake the former leader's
   * last responses.
   */
  #awaitLastAnswers(partitionId: number, former: PartitionLeader, epoch: number): void {
    // Probe the former leader. If its process has exited, the probe closes the channel, and the pending requests to it fail
    // without further waiting.
    this.#peers.get(former.nodeId)?.channel.signOfLife();
    const giveUp = () => {
      for (const { client } of this.#peers.values()) client.leaderIs(partitionId, epoch);
    };
    this.#after(LAST_ANSWERS_MS, () => {
      if (this.options.view.isTransferred(partitionId, former.epoch))
        this.#after(TRANSFER_ANSWERS_MS, giveUp);
      else giveUp();
    });
  }

  #after(delayMs: number, action: () => void): void {
    const timer = this.options.runtime.after(delayMs, () => {
      this.#timers.delete(timer);
      action();
    });
    this.#timers.add(timer);
  }

  #connect(nodeId: number, member: string): void {
    const { channels, runtime, view } = this.options;
    const channel = channels.open(member);
    const client = new BusClient(channel, runtime, {
      jobsAvailable: (jobType, partitionId) => this.#jobsAvailable(jobType, partitionId),
      // The peer's topology is ignored, because the heartbeats have more detail and cover all brokers.
      topologyChanged: () => undefined,
      onCommand: () => undefined,
    });
    this.#peers.set(nodeId, { member, channel, client });
    channel.onClosed(() => {
      this.#peers.delete(nodeId);
      for (const { handles } of this.#streams) handles.delete(client);
      // A lost message also closes the channel, so reconnect if the broker is still running.
      runtime.after(RECONNECT_MS, () => {
        const isThere = view.members.get(nodeId) === member;
        if (!this.#isClosed && isThere && !this.#peers.has(nodeId)) this.#connect(nodeId, member);
      });
    });
    for (const stream of this.#streams) this.#openAtPeer(nodeId, client, stream);
    for (const [partitionId, leader] of view.leaders)
      if (leader.nodeId === nodeId) this.#reconnected(partitionId);
  }

  /**
   * Opens a job stream at another broker. The subscription of a long poll is sent in the same form, but not to a broker older
   * than 1.7. That broker would mistake it for a real stream, and activate jobs for it.
   */
  #openAtPeer(nodeId: number, client: BusClient, stream: JobStream): void {
    const knowsSubscriptions = this.options.view.featureLevelOf(nodeId) >= FEATURE_LEVELS.GREVY_1_7;
    if (stream.spec.isPollSubscription !== true || knowsSubscriptions) openAt(client, stream);
  }

  #reconnected(partitionId: number): void {
    for (const listener of this.#reconnectListeners) listener(partitionId);
  }

  #jobsAvailable(jobType: string, partitionId: number): void {
    for (const listener of this.#jobsAvailableListeners) listener(jobType, partitionId);
  }
}

/** Returns the leader's epoch, or undefined for a single broker, which has no epochs. */
function epochOf({ epoch }: PartitionLeader): number | undefined {
  return epoch === 0 ? undefined : epoch;
}

function openAt(broker: StreamTarget, { spec, push, handles }: JobStream): void {
  handles.set(broker, broker.openJobStream(spec, push));
}
