/**
 * A replica thread. It has its own connection to NATS, over which it reads and writes its logs and receives heartbeats. It
 * reports the state of its replicas to the broker's thread, which sends the heartbeats for all threads.
 */
import { threadId, type MessagePort } from 'node:worker_threads';
import { ServingThread, type BrokerLogger } from '@grevy/broker';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { KnownConfiguration, type ConfigurationSource } from '@grevy/scaling';
import { natsOfThread } from '../nats/nats-of-broker.js';
import { clusterOn } from '../open-cluster.js';
import type { FillReadModel } from '../replicas/read-model-gap.js';
import { openReplica, type ReplicaDependencies } from '../replicas/open-replica.js';
import { KeepAlive } from '../roles/keep-alive.js';
import { Membership } from '../roles/membership.js';
import type { FromReplicas, ReplicaThreadData, ToReplicas } from './replica-messages.js';

/** Opens and closes replicas on this thread as the broker asks over the port. */
export function serveReplicas(
  port: MessagePort,
  data: ReplicaThreadData,
  fillReadModelWith: (logger: BrokerLogger) => FillReadModel | undefined,
): void {
  const thread = new ServingThread(port);
  const stop = new AbortController();
  const configuration = new KnownConfiguration(data.configuration);
  const joining = join(port, data, configuration, thread.logger, stop.signal);
  // The error is ignored here, because each attempt to open a replica fails with it.
  joining.catch(() => undefined);
  port.on('message', (message: ToReplicas) => {
    if (message.kind === 'stop-waiting') stop.abort();
    if (message.kind === 'configuration') configuration.update(message.configuration);
    if (message.kind !== 'eligibility') return;
    // A failure to join is ignored here, because opening a replica already reports it.
    joining.then(({ membership }) => membership.setIneligible(message.isIneligible)).catch(() => undefined);
  });
  const fillReadModel = fillReadModelWith(thread.logger);
  thread.serve(async (settings, context, runtime) => {
    const { onProgress, ...joined } = await joining;
    return openReplica({ ...joined, fillReadModel }, settings, { ...context, onProgress }, runtime);
  });
}

async function join(
  port: MessagePort,
  { settings, server, identity, leadership }: ReplicaThreadData,
  configuration: ConfigurationSource,
  logger: BrokerLogger,
  stopped: AbortSignal,
): Promise<ReplicaDependencies & Pick<KeepAlive, 'onProgress'>> {
  const runtime = SYSTEM_RUNTIME;
  const onWaiting = (reason: string) => logger.warn({}, reason);
  const cluster = await clusterOn(settings, { runtime, onWaiting, stopped, configuration }, (waiting) =>
    natsOfThread(settings, server, waiting),
  );
  const keepAlive = new KeepAlive(runtime, () => {
    membership.repeatHeartbeat();
    // Flushing sends a ping, so that the NATS server keeps this thread's connection open.
    cluster.channel.flush?.();
  });
  const membership: Membership = new Membership({
    ...identity,
    channel: cluster.channel,
    runtime: keepAlive.runtime,
    hasAlerts: server !== undefined,
    thread: {
      name: `${identity.member}t${threadId}`,
      publish: (partitions, hasChanged) =>
        port.postMessage({ kind: 'heartbeats', partitions, hasChanged } satisfies FromReplicas),
    },
  });
  return { cluster, configuration, membership, leadership, stopped, onProgress: keepAlive.onProgress };
}
