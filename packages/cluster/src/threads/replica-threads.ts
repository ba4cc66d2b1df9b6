/** Starts the threads of a broker's replicas, and keeps them and the broker informed of each other (ADR 104). */
import { Worker } from 'node:worker_threads';
import type { PartitionPort, StartWorker } from '@grevy/broker';
import type { ClusterSettings } from '../cluster-settings.js';
import type { JoiningBroker } from '../joining-broker.js';
import type { Cluster } from '../open-cluster.js';
import { partitionsOf } from '@grevy/scaling';
import type { Membership } from '../roles/membership.js';
import type { FromReplicas, ReplicaProgram, ReplicaThreadData, ToReplicas } from './replica-messages.js';
import { ThreadHeartbeats } from './thread-heartbeats.js';

export interface ReplicaThreadsOptions extends Pick<
  JoiningBroker,
  'electionTimeoutMs' | 'runtime' | 'stopped'
> {
  readonly cluster: Pick<Cluster, 'server' | 'configuration' | 'metadata' | 'beginCatchingUp'>;
  readonly settings: ClusterSettings;
  readonly program: ReplicaProgram;
  /** Called when the others can be reached; rejects when this broker cannot take part. */
  readonly mayJoin: () => Promise<void>;
}

export class ReplicaThreads {
  readonly #workers: Worker[] = [];

  constructor(private readonly options: ReplicaThreadsOptions) {}

  /** See `BrokerCluster.openOnThreads`. */
  async open(
    membership: Membership,
    assignToThreads: (startWorker: StartWorker) => Promise<readonly PartitionPort[]>,
  ): Promise<readonly PartitionPort[]> {
    const { cluster, settings, mayJoin, stopped } = this.options;
    // The others can be reached when a stream answers. Only its replica may create a log: it knows whether there was one.
    await Promise.all(
      partitionsOf(settings.nodeId, settings).map((partitionId) => cluster.metadata(partitionId)),
    );
    await mayJoin();
    stopped?.throwIfAborted();
    stopped?.addEventListener('abort', () => this.#post({ kind: 'stop-waiting' }));
    membership.onEligibilityChange(() =>
      this.#post({ kind: 'eligibility', isIneligible: membership.isIneligible }),
    );
    const { configuration } = cluster;
    configuration.onChange(() => this.#post({ kind: 'configuration', configuration: configuration.current }));
    const partitions = await assignToThreads((...options) => this.#start(membership, ...options));
    cluster.beginCatchingUp();
    return partitions;
  }

  #start(membership: Membership, ...[partitions, resourceLimits]: Parameters<StartWorker>): Worker {
    const { cluster, settings, program, electionTimeoutMs, runtime } = this.options;
    const workerData: ReplicaThreadData = {
      partitions,
      settings,
      configuration: cluster.configuration.current,
      server: cluster.server,
      identity: membership.identity,
      electionTimeoutMs,
      own: program.own,
    };
    const worker = new Worker(program.entry, { workerData, resourceLimits });
    const heartbeats = new ThreadHeartbeats(
      partitions.map(({ partitionId }) => partitionId),
      membership,
      runtime,
    );
    worker.on('message', (message: FromReplicas | { readonly kind?: undefined }) => {
      if (message.kind === 'heartbeats') heartbeats.received(message);
    });
    worker.once('exit', () => heartbeats.ended());
    this.#workers.push(worker);
    return worker;
  }

  #post(message: ToReplicas): void {
    for (const worker of this.#workers) worker.postMessage(message);
  }
}
