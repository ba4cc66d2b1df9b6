/** Formats the configuration of a cluster, a plan and the progress of a change as human-readable text. */
import { formatOutage } from '@grevy/protocol/outage';
import type { BrokerJson, ChangeResponse, ClusterResponse, PendingChangeJson } from '@grevy/scaling';
import { formatCurrentStep, formatStep } from '@grevy/scaling/changes';
import { formatDate } from '../../terminal/format-date.js';
import { lineWidth } from '../../terminal/output.js';
import { tableText } from '../../terminal/table.js';

export function formatCluster(cluster: ClusterResponse): string {
  const { brokers, outage, routing, lastChange, pendingChange } = cluster;
  const { requestHandling, messageCorrelation } = routing;
  const lines = outage === undefined ? [] : [...formatOutage(outage)];
  if (messageCorrelation.partitionCount < requestHandling.partitionCount) {
    lines.push(
      `New instances go to ${firstPartitions(requestHandling.partitionCount)}, messages to ${firstPartitions(messageCorrelation.partitionCount)}.`,
    );
  }
  if (pendingChange !== undefined) {
    lines.push(`Change ${pendingChange.id} is in progress. ${formatProgress(pendingChange)}.`);
  } else if (lastChange !== undefined) {
    const { id, status, completedAt, waitingFor } = lastChange;
    lines.push(`Change ${id} was ${status.toLowerCase()} at ${formatDate(completedAt)}.`);
    if (waitingFor !== undefined) {
      lines.push(`Its open step is still being finished or rolled back; waiting for ${waitingFor}.`);
    }
  }
  return [formatBrokerTable(brokers, outage?.downBrokerIds), lines.join('\n')].filter(Boolean).join('\n\n');
}

export function formatPlan({ plannedChanges, expectedTopology }: ChangeResponse): string {
  const steps = plannedChanges.map((step, index) => `${index + 1}. ${formatStep(step)}`);
  return `${steps.join('\n') || 'The cluster is already as requested.'}\n\n${formatBrokerTable(expectedTopology)}`;
}

export function formatProgress({ completed, pending, waitingFor }: PendingChangeJson): string {
  const text = formatCurrentStep(completed.length, pending);
  return waitingFor === undefined ? text : `${text}; waiting for ${waitingFor}`;
}

function formatBrokerTable(brokers: readonly BrokerJson[], downIds: readonly number[] = []): string {
  const highest = new Map<number, number>();
  for (const { id, priority } of brokers.flatMap(({ partitions }) => partitions)) {
    highest.set(id, Math.max(priority, highest.get(id) ?? 0));
  }
  const listOf = (partitions: BrokerJson['partitions']) =>
    partitions
      .map(({ id, state }) => (state === 'ACTIVE' ? id : `${id} (${state.toLowerCase()})`))
      .join(', ');
  return tableText<BrokerJson>(
    [
      { title: 'BROKER', cell: ({ id }) => String(id) },
      { title: 'STATE', cell: ({ id, state }) => (downIds.includes(id) ? 'DOWN' : state) },
      { title: 'PARTITIONS', cell: ({ partitions }) => listOf(partitions), canBeCut: true },
      {
        title: 'PREFERRED LEADER OF',
        cell: ({ partitions }) =>
          listOf(partitions.filter(({ id, priority }) => priority === highest.get(id))),
        canBeCut: true,
      },
    ],
    brokers,
    lineWidth(),
  );
}

function firstPartitions(count: number): string {
  return count === 1 ? 'partition 1' : `partitions 1 to ${count}`;
}
