/** Starts the threads of a broker's replicas, and keeps them and the broker informed of each other (ADR 26). */
import { Worker } from 'node:worker_threads';
import type { PartitionPort, StartWorker } from '@grevy/broker';
import type { ClusterSettings } from '../cluster-settings.js';
import type { JoiningBroker } from '../joining-broker.js';
import type { Cluster } from '../open-cluster.js';
import type { Membership } from '../roles/membership.js';
import { untilCancelled } from '../until-cancelled.js';
import type { FromReplicas, ReplicaProgram, ReplicaThreadData, ToReplicas } from './replica-messages.js';
import { ThreadHeartbeats } from './thread-heartbeats.js';

export interface ReplicaThreadsOptions extends Pick<JoiningBroker, 'leadership' | 'runtime' | 'stopped'> {
  readonly cluster: Pick<Cluster, 'server' | 'configuration' | 'metadata' | 'beginCatchingUp'>;
  readonly settings: ClusterSettings;
  readonly program: ReplicaProgram;
  /** Called once the other brokers are reachable. It rejects if this broker may not join. */
  readonly mayJoin: () => Promise<void>;
}

export class ReplicaThreads {
  readonly #workers = new Set<Worker>();
  /** The heartbeats of all threads. Threads that have ended stay in the list, so that their replicas are reported as failed. */
  readonly #heartbeats: ThreadHeartbeats[] = [];

  constructor(private readonly options: ReplicaThreadsOptions) {}

  /** Waits until the other brokers are reachable, and then opens this broker's replicas on worker threads. */
  async open(
    membership: Membership,
    partitionIds: readonly number[],
    assignToThreads: (startWorker: StartWorker) => Promise<readonly PartitionPort[]>,
    cancelled: AbortSignal | undefined,
  ): Promise<readonly PartitionPort[]> {
    const { cluster, mayJoin, stopped } = this.options;
    // The metadata is read only in order to wait until the other brokers are reachable. Opening the logs would wait too, but
    // would also create any missing log. Only the replica itself can decide whether that is allowed.
    await untilCancelled(Promise.all(partitionIds.map((id) => cluster.metadata(id))), cancelled);
    await mayJoin();
    stopped?.throwIfAborted();
    const partitions = await assignToThreads((...options) => this.#start(membership, ...options));
    cluster.beginCatchingUp();
    return partitions;
  }

  /** Removes a closed partition from the heartbeats of all threads. */
  closed(partitionId: number): void {
    for (const heartbeats of this.#heartbeats) heartbeats.forget(partitionId);
  }

  #start(membership: Membership, ...[resourceLimits]: Parameters<StartWorker>): Worker {
    const { cluster, settings, program, leadership, runtime } = this.options;
    const workerData: ReplicaThreadData = {
      settings,
      configuration: cluster.configuration.current,
      server: cluster.server,
      identity: membership.identity,
      leadership,
      own: program.own,
    };
    const worker = new Worker(program.entry, { workerData, resourceLimits });
    const heartbeats = new ThreadHeartbeats(membership, runtime);
    if (this.#heartbeats.length === 0) this.#informThreads(membership);
    this.#heartbeats.push(heartbeats);
    worker.on('message', (message: FromReplicas | { readonly kind?: undefined }) => {
      if (message.kind === 'heartbeats') heartbeats.received(message);
    });
    worker.once('exit', () => {
      this.#workers.delete(worker);
      heartbeats.ended();
    });
    this.#workers.add(worker);
    if (membership.isIneligible)
      worker.postMessage({ kind: 'eligibility', isIneligible: true } satisfies ToReplicas);
    return worker;
  }

  #informThreads(membership: Membership): void {
    const { configuration } = this.options.cluster;
    configuration.onChange(() => this.#post({ kind: 'configuration', configuration: configuration.current }));
    this.options.stopped?.addEventListener('abort', () => this.#post({ kind: 'stop-waiting' }));
    membership.onEligibilityChange(() =>
      this.#post({ kind: 'eligibility', isIneligible: membership.isIneligible }),
    );
  }

  #post(message: ToReplicas): void {
    for (const worker of this.#workers) worker.postMessage(message);
  }
}
