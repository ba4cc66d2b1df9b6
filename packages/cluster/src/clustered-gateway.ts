/** Connects a standalone gateway to all partitions, over NATS or in a simulation. */
import type { BrokerLogger } from '@grevy/broker';
import { ProgressMonitor } from '@grevy/management';
import type { Bus, CommandTarget, Runtime } from '@grevy/protocol';
import { BrokerRequests } from './bus/broker-requests.js';
import { ClusterBus } from './bus/cluster-bus.js';
import { ClusterView } from './bus/cluster-view.js';
import { DownBrokerLog } from './bus/down-broker-log.js';
import { MemberChannels } from './bus/member-channels.js';
import { partitionStalls } from './bus/partition-stalls.js';
import type { ClusterChannel } from './cluster-channel.js';
import { rebalance } from './roles/membership.js';
import type { NodeHeartbeat } from './roles/node-heartbeat.js';

export interface ClusteredGateway {
  readonly bus: Bus & CommandTarget;
  readonly requests: BrokerRequests;
  readonly progress: Pick<ProgressMonitor, 'isReady' | 'stalls'>;
  heartbeats(): readonly NodeHeartbeat[];
  /** Asks all leaders that are not the preferred replica to step down. */
  rebalance(): void;
  close(): void;
}

export interface ClusteredGatewayOptions {
  /** A unique ID for this process, made of letters and digits. */
  readonly member: string;
  readonly channel: ClusterChannel;
  readonly runtime: Runtime;
  readonly logger: Pick<BrokerLogger, 'error' | 'warn' | 'info'>;
  /** Returns why the brokers do not let this gateway in, if that is known. */
  readonly refusal?: () => string | undefined;
}

export function clusteredGateway(options: ClusteredGatewayOptions): ClusteredGateway {
  const { member, channel, runtime, logger } = options;
  const channels = new MemberChannels(options);
  const view = new ClusterView(channel, runtime);
  const bus = new ClusterBus({ view, channels, runtime });
  const requests = new BrokerRequests({ member, channel, view, runtime });
  const check = () => partitionStalls(view, member, options.refusal?.());
  const progress = new ProgressMonitor({ check, runtime, logger });
  const downBrokers = new DownBrokerLog(view, runtime, logger);
  return {
    progress,
    bus,
    requests,
    heartbeats: () => view.heartbeats,
    rebalance: () => rebalance(channel),
    close() {
      downBrokers.close();
      progress.close();
      requests.close();
      bus.close();
      channels.close();
      view.close();
    },
  };
}
