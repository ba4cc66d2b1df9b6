/** `grevy demo --cluster`: runs a temporary cluster under a measured load, whose brokers the user can kill (ADR 250). */
import { resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { findServerProgram } from '@grevy/cluster/server-program';
import { messageOf } from '@grevy/protocol/message-of';
import { CLUSTER_DEMO } from '../../limits.js';
import { fetchNats, natsSettings } from '../../nats/fetch-nats.js';
import { CommandFailure, isGatewayError } from '../../terminal/failure.js';
import type { OutputOptions } from '../../terminal/output.js';
import type { DemoPorts } from '../demo-server.js';
import { startCluster, type DemoCluster } from './demo-cluster.js';
import { createDemoDirectory, type DemoDirectory } from './demo-directory.js';
import { addressesOf, DemoDisplay, type Leaders } from './demo-display.js';
import { BROKER_COUNT } from './demo-settings.js';
import { MeasuredLoad } from './measured-load.js';
import { Outages } from './outages.js';
import { OwnWorker } from './own-worker.js';
import { pollUntil } from './poll-until.js';

export async function clusterDemo(
  ports: DemoPorts,
  options: OutputOptions,
  signalled: AbortSignal,
): Promise<void> {
  const ended = new AbortController();
  const stopped = AbortSignal.any([signalled, ended.signal]);
  const display = new DemoDisplay(options.json === true);
  let directory: DemoDirectory | undefined;
  try {
    const natsServer = await natsProgram(options, stopped);
    directory = await createDemoDirectory();
    await run(await display.starting(startCluster(directory, natsServer, ports, stopped)), display, stopped);
  } catch (error) {
    // Ctrl-C ends the demo by aborting whatever it is waiting for.
    if (!signalled.aborted) throw error;
  } finally {
    ended.abort();
    await directory?.end();
    display.close();
  }
}

/** Finds or fetches `nats-server`. Of the user's settings, the demo reads only the two variables that say where it is. */
async function natsProgram(options: OutputOptions, stopped: AbortSignal): Promise<string> {
  const { GREVY_NATS_SERVER, GREVY_NATS_MIRROR } = process.env;
  const { server, mirror } = natsSettings({ environment: { GREVY_NATS_SERVER, GREVY_NATS_MIRROR } });
  if (server === undefined)
    return findServerProgram(undefined).catch(() => fetchNats(mirror, options, stopped));
  // The servers run in another directory, where a relative path would lead elsewhere.
  return findServerProgram(server.includes('/') ? resolve(server) : server);
}

/** Runs the load and shows its figures, until the demo is stopped. */
async function run(cluster: DemoCluster, display: DemoDisplay, stopped: AbortSignal): Promise<void> {
  const client = new GrevyClient({ ...addressesOf(cluster), retry: false, environment: {} });
  const shownFailures = new Set<string>();
  const load = new MeasuredLoad(client, (error) => {
    // Each kind of failure is explained once, and after that only counted.
    const kind = isGatewayError(error) ? `${error.call} ${error.code}` : '';
    if (!stopped.aborted && !shownFailures.has(kind)) display.notice(`A call failed: ${messageOf(error)}`);
    shownFailures.add(kind);
  });
  let orders: NodeJS.Timeout | undefined;
  try {
    const hasLeaders = await pollUntil(
      async () => !(await leadersOf(client, stopped)).includes(null),
      stopped,
    );
    if (!hasLeaders) throw new CommandFailure('The gateway has not found a leader for every partition.');
    await load.open();
    const worker = await OwnWorker.deploy(client);
    orders = setInterval(() => {
      void load.placeOrder();
      if (worker.isConnected) worker.placeOrder().catch((error: unknown) => load.countFailure(error));
      if (!load.hasPlacedAll) return;
      clearInterval(orders);
      display.notice(`The demo has placed its ${CLUSTER_DEMO.maxOrders} orders. The cluster goes on.`);
    }, CLUSTER_DEMO.orderIntervalMs);
    if (!(await pollUntil(() => load.figures.completed >= CLUSTER_DEMO.warmUpOrders, stopped)))
      throw new CommandFailure('The cluster has started, but does not complete its first instances.');
    // The first orders wait for code to be loaded and compiled, which says nothing about a failover.
    load.figures.longestPauseMs = 0;

    let leaders = await leadersOf(client, stopped);
    stopped.throwIfAborted();
    display.welcome(cluster);
    const outages = new Outages(cluster, display, stopped);
    if (display.isInteractive) outages.readKeys(() => leaders[0]);
    void follow(
      worker,
      (isConnected) => {
        if (!load.hasPlacedAll) display.worker(isConnected);
      },
      stopped,
    );
    for (;;) {
      display.status(leaders, { ...load.figures, yourJobs: worker.completedJobs });
      await delay(CLUSTER_DEMO.pollMs, undefined, { signal: stopped });
      leaders = await leadersOf(client, stopped);
      stopped.throwIfAborted();
    }
  } finally {
    clearInterval(orders);
    // The close is not awaited, because it waits for calls to a broker that may be down. They end with the gateway.
    client.close().catch(() => undefined);
  }
}

/** Follows the user's worker until the demo is stopped. It runs beside the live line, because a search waits during a failover. */
async function follow(
  worker: OwnWorker,
  onChange: (isConnected: boolean) => void,
  stopped: AbortSignal,
): Promise<void> {
  do {
    const wasConnected = worker.isConnected;
    // If a search fails, the figures stay as they are until the next one.
    await worker.refresh().catch(() => undefined);
    if (worker.isConnected !== wasConnected && !stopped.aborted) onChange(worker.isConnected);
  } while (await delay(CLUSTER_DEMO.workerPollMs, true, { signal: stopped }).catch(() => false));
}

async function leadersOf(client: GrevyClient, signal: AbortSignal): Promise<Leaders> {
  const brokers = (await client.topology({ signal }).catch(() => undefined))?.brokers ?? [];
  return Array.from({ length: BROKER_COUNT }, (_, index) => {
    const leader = brokers.find(({ partitions }) =>
      partitions.some(({ partitionId, role }) => partitionId === index + 1 && role === 'LEADER'),
    );
    return leader?.nodeId ?? null;
  });
}
