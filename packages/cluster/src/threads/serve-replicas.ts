/**
 * A thread of replicas. It has a connection to NATS of its own, over which it reads and writes its logs and hears the other
 * brokers. How its replicas are, it tells the broker's thread, which beats for all.
 */
import { threadId, type MessagePort } from 'node:worker_threads';
import { ServingThread, type BrokerLogger } from '@grevy/broker';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { natsOfThread } from '../nats/nats-of-broker.js';
import { clusterOn } from '../open-cluster.js';
import type { FillHistory } from '../replicas/missed-history.js';
import { openReplica, type ReplicaSurroundings } from '../replicas/open-replica.js';
import { Membership } from '../roles/membership.js';
import type { FromReplicas, ReplicaThreadData, ToReplicas } from './replica-messages.js';

/** Opens the replicas of this thread; how that ends, the broker is told over the port. */
export function serveReplicas(
  port: MessagePort,
  data: ReplicaThreadData,
  fillHistoryWith: (logger: BrokerLogger) => FillHistory | undefined,
): Promise<void> {
  const thread = new ServingThread(port);
  const stop = new AbortController();
  const joining = join(port, data, thread.logger, stop.signal);
  port.on('message', (message: ToReplicas) => {
    if (message.kind === 'stop-waiting') stop.abort();
    if (message.kind !== 'stand-aside') return;
    // If it has not joined, its start has failed with the reason.
    joining.then(({ membership }) => membership.standAside(message.standsAside)).catch(() => undefined);
  });
  const fillHistory = fillHistoryWith(thread.logger);
  return thread.open(data.partitions, async (...options) =>
    openReplica({ ...(await joining), fillHistory }, ...options),
  );
}

async function join(
  port: MessagePort,
  { settings, server, identity, electionTimeoutMs }: ReplicaThreadData,
  logger: BrokerLogger,
  stopped: AbortSignal,
): Promise<ReplicaSurroundings> {
  const runtime = SYSTEM_RUNTIME;
  const onWaiting = (reason: string) => logger.warn({}, reason);
  const cluster = await clusterOn(settings, { runtime, onWaiting, stopped }, (waiting) =>
    natsOfThread(settings, server, waiting),
  );
  const membership = new Membership({
    ...identity,
    channel: cluster.channel,
    runtime,
    thread: {
      name: `${identity.member}t${threadId}`,
      tell: (partitions, isNews) =>
        port.postMessage({ kind: 'beats', partitions, isNews } satisfies FromReplicas),
    },
  });
  return { cluster, shape: identity.shape, membership, electionTimeoutMs, stopped };
}
