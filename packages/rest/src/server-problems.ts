/** What is wrong with the brokers, the most urgent first. One cause is one problem, however many partitions it affects. */
import type { ClusterBroker, ClusterPartition, ClusterStatus, PartitionExporter } from '@grevy/api';
import { exporterName, HISTORY_EXPORTER } from '@grevy/api/problem-words';
import { NO_BROKER_CAUSES } from '@grevy/protocol/outage';
import type { ServerProblem } from './rest-services.js';

const STUCK_STATES: readonly PartitionExporter['state'][] = ['BLOCKED', 'STOPPED'];

/**
 * Lists the problems of the cluster's brokers and partitions, the most urgent first.
 * @param reported the problems that the brokers have detected themselves
 * @param unreachable the problems of brokers that do not respond, and of their links
 */
export function serverProblemsOf(
  { brokers, partitions }: Pick<ClusterStatus, 'brokers' | 'partitions'>,
  reported: readonly ServerProblem[],
  unreachable: readonly ServerProblem[] = [],
): readonly ServerProblem[] {
  if (brokers.length === 0) {
    const message = `The gateway is not connected to any broker. Either ${NO_BROKER_CAUSES}.`;
    return [{ reason: 'NO_LEADER', subject: '', message }];
  }
  const isOfExporter = ({ reason, subject }: ServerProblem) =>
    subject === HISTORY_EXPORTER || reason === 'EXPORTER_STUCK';
  const all = [
    ...leaderProblems(partitions),
    ...unreachable,
    ...brokers.flatMap((broker) => brokerProblem(broker, partitions) ?? []),
    // Duplicates are removed below, and the first one wins. A broker's own report about its read model or another exporter comes
    // first, because it is more detailed than the exporter's state.
    ...reported.filter(isOfExporter),
    ...exporterProblems(partitions.flatMap(({ exporters }) => exporters)),
    ...reported.filter((problem) => !isOfExporter(problem)),
  ];
  const isFirst = (problem: ServerProblem) =>
    problem === all.find(({ reason, subject }) => reason === problem.reason && subject === problem.subject);
  return all.filter(isFirst).map((problem) => withPartitions(problem, partitions));
}

/** An operator who accepts a gap does so on all partitions, so the exporter's one problem has to name them all. */
function withPartitions(problem: ServerProblem, partitions: readonly ClusterPartition[]): ServerProblem {
  const isStuck = ({ exporterId, state }: PartitionExporter) =>
    exporterName(exporterId) === problem.subject && STUCK_STATES.includes(state);
  const ids = partitions.flatMap(({ partitionId, exporters }) =>
    exporters.some(isStuck) ? partitionId : [],
  );
  if (problem.reason !== 'EXPORTER_STUCK' || ids.length < 2) return problem;
  return { ...problem, message: `${problem.message} The exporter is stuck on partitions ${ids.join(', ')}.` };
}

function leaderProblems(partitions: readonly ClusterPartition[]): readonly ServerProblem[] {
  const ids = partitions
    .filter(({ replicas }) => replicas.every(({ role }) => role !== 'LEADER'))
    .map(({ partitionId }) => partitionId);
  if (ids.length === 0) return [];
  const message =
    ids.length === 1
      ? `Partition ${ids.join()} has no leader, so its instances are blocked.`
      : `Partitions ${ids.join(', ')} have no leader, so their instances are blocked.`;
  return [{ reason: 'NO_LEADER', subject: '', message }];
}

function brokerProblem(
  { nodeId, state, disk }: ClusterBroker,
  partitions: readonly ClusterPartition[],
): ServerProblem | undefined {
  const subject = `broker ${nodeId}`;
  if (state === 'DOWN' || state === 'NO_RESPONSE') return undefined;
  if (disk !== null && disk.freeBytes < disk.neededBytes) {
    const message = `The disk of ${subject} is full. Its partitions reject commands and fire no timers until there is more free space.`;
    return { reason: 'DISK_FULL', subject, message };
  }
  const unhealthy = partitions.flatMap(({ partitionId, replicas }) =>
    replicas
      .filter((replica) => replica.nodeId === nodeId && replica.health !== 'HEALTHY')
      .map(({ health }) => `Partition ${partitionId} is ${health.toLowerCase()} on ${subject}.`),
  );
  return unhealthy.length === 0
    ? undefined
    : { reason: 'NOT_PROCESSING', subject, message: unhealthy.join(' ') };
}

function* exporterProblems(exporters: readonly PartitionExporter[]): Iterable<ServerProblem> {
  const refused = new Map<string, number>();
  for (const { exporterId, state, refusedRecords } of exporters) {
    const subject = exporterName(exporterId);
    if (refusedRecords > 0) refused.set(subject, (refused.get(subject) ?? 0) + refusedRecords);
    if (STUCK_STATES.includes(state)) {
      const message = `The exporter ‘${subject}’ is ${state.toLowerCase()}. Check the leader’s log for the cause.`;
      yield { reason: 'EXPORTER_STUCK', subject, message };
    } else if (state !== 'EXPORTING') {
      const message = 'Exporting is paused, so the log grows until it is resumed.';
      yield { reason: 'EXPORTING_PAUSED', subject: '', message };
    }
  }
  for (const [subject, count] of refused) {
    const message = `The target of the exporter ‘${subject}’ has rejected ${count} record${count === 1 ? '' : 's'}.`;
    yield { reason: 'RECORDS_REFUSED', subject, message };
  }
}
