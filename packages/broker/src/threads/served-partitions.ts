/** Exposes the partitions of a thread to the broker over the bus. */
import type { DueCommand } from '@grevy/engine';
import { PassedRequests, type ServedPartitions } from '@grevy/protocol';
import type { OpenJobStreams } from '../open-job-streams.js';
import type { PartitionPort } from '../partition/partition-port.js';

/**
 * Returns the bus's view of the partitions on this thread.
 * @param partitions the open partitions, by ID
 */
export function servedPartitions(
  partitions: ReadonlyMap<number, PartitionPort>,
  jobStreams: OpenJobStreams,
): ServedPartitions {
  const requests = new PassedRequests();
  return {
    submit: (command, respond) => {
      const { partitionId } = command;
      const partition = partitions.get(partitionId);
      if (partition !== undefined) return requests.pass(partition, command, respond);
      respond({ kind: 'failed', code: 'NOT_SENT', message: `Partition ${partitionId} has stopped` });
      return undefined;
    },
    forget: (requestId) => requests.forget(requestId),
    epochOf: (partitionId) => partitions.get(partitionId)?.epoch,
    // The cast is safe, because only commands of the engine are posted here.
    post: (command) => partitions.get(command.partitionId)?.write([command as DueCommand]),
    openJobStream: (spec, push) =>
      jobStreams.open(spec, (job) => new Promise((resolve) => push(job, resolve))),
  };
}
