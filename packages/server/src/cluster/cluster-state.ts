/** The partitions and brokers of a cluster as the API `/v2` shows them. */
import type { BrokerRequests } from '@grevy/cluster';
import type { Runtime } from '@grevy/protocol';
import type { BrokerReport, PartitionState } from '@grevy/rest';
import { BROKER_REPORT_TIMEOUT_MS } from '../limits.js';
import { callBroker } from './call-broker.js';

/** Each as its leader sees it, without those that nobody leads now. */
export async function partitionsOfCluster(
  requests: BrokerRequests,
  isFresh = false,
): Promise<readonly PartitionState[]> {
  const leaders = new Set((requests.partitions ?? []).flatMap(({ nodeIds }) => nodeIds.slice(0, 1)));
  const states = await Promise.all(
    [...leaders].map(
      (nodeId) =>
        callBroker(requests, nodeId, { kind: 'partitions', isFresh }).catch(() => []) as Promise<
          readonly PartitionState[]
        >,
    ),
  );
  return states.flat().sort((one, other) => one.partitionId - other.partitionId);
}

/** Without the brokers that are down, hang, or run a version that cannot report. */
export async function reportsOfBrokers(
  requests: BrokerRequests,
  runtime: Runtime,
): Promise<readonly BrokerReport[]> {
  const reportOf = (nodeId: number): Promise<BrokerReport | undefined> =>
    new Promise((resolve) => {
      const timer = runtime.after(BROKER_REPORT_TIMEOUT_MS, () => resolve(undefined));
      const report = callBroker(requests, nodeId, { kind: 'report' }) as Promise<BrokerReport | undefined>;
      void report.then(resolve, () => resolve(undefined)).finally(() => timer.cancel());
    });
  const nodeIds = requests.brokerIds ?? [];
  const reports = await Promise.all(nodeIds.map(reportOf));
  return reports.flatMap((report) => report ?? []);
}
