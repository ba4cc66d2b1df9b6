/** Offers a bus to a gateway at the other end of a channel. */
import {
  type Bus,
  BusServer,
  type Channel,
  type CommandTarget,
  type Runtime,
  type ServedPartitions,
} from '@grevy/protocol';

/** The operations that only other brokers request, and gateways do not. */
export type ServedToBrokers = Pick<ServedPartitions, 'epochOf' | 'post'>;

const GATEWAYS_ONLY: ServedToBrokers = { epochOf: () => undefined, post: () => undefined };

/** Serves the bus to a `RemoteBus` at the other end of the channel, until the channel closes. */
export function serveBus(
  bus: Bus & CommandTarget,
  channel: Channel,
  runtime: Pick<Runtime, 'defer'>,
  toBrokers = GATEWAYS_ONLY,
): void {
  const server = new BusServer(channel, runtime, {
    ...toBrokers,
    submit: (command, respond) => bus.submit(command, respond),
    forget: (requestId) => bus.forget(requestId),
    openJobStream: (spec, push) =>
      bus.openJobStream(spec, (job) => new Promise((resolve) => push(job, resolve))),
  });
  const tellTopology = (): void => {
    const topology = bus.topology();
    if (topology !== undefined) server.topologyChanged(topology);
  };
  const stopListening = [
    bus.onTopologyChange(tellTopology),
    bus.onJobsAvailable((jobType, partitionId) => server.jobsAvailable(jobType, partitionId)),
  ];
  channel.onClosed(() => {
    for (const stop of stopListening) stop();
  });
  tellTopology();
}
