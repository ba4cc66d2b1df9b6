/** The partitions of a thread as the bus offers them to the broker. */
import type { DueCommand } from '@grevy/engine';
import { PassedRequests, type ServedPartitions } from '@grevy/protocol';
import type { OpenJobStreams } from '../open-job-streams.js';
import type { PartitionPort } from '../partition/partition-port.js';

/** @param partitions those that are open, by their ids */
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
    // Nobody sends a command here that is no command of the engine.
    post: (command) => partitions.get(command.partitionId)?.write([command as DueCommand]),
    openJobStream: (spec, push) =>
      jobStreams.open(spec, (job) => new Promise((resolve) => push(job, resolve))),
  };
}
