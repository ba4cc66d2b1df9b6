/**
 * Counts the effects of scaling that gateways have seen while they had requests open. The law of failovers is trivially true of a
 * change that meets no request, so a test needs these counts to know that it has checked something.
 */
import type { Bus, CommandRequest, ValueType } from '@grevy/protocol';
import { brokerOf } from '@grevy/scaling';
import type { SimulatedBrokers } from '../simulated-brokers.js';

/** Each gateway counts by itself. A leader that was killed or frozen does not count, because scaling has not moved it. */
export interface ChangeCounts {
  readonly movesToAddedBrokers: number;
  readonly movesFromRemovedBrokers: number;
  readonly addedPartitions: number;
}

export class ChangesUnderRequests {
  /** The node IDs of the brokers that have been killed or frozen. */
  readonly disturbed = new Set<number>();
  readonly #moves: { readonly from: number; readonly to: number }[] = [];
  #addedPartitions = 0;

  constructor(
    private readonly brokers: SimulatedBrokers,
    private readonly firstClusterSize: number,
  ) {}

  /** The counts are final only after the change, because a broker stays a member until its replicas have moved. */
  get counts(): ChangeCounts {
    const { newest } = this.brokers.configuration;
    return {
      movesToAddedBrokers: this.#moves.filter(({ to }) => to >= this.firstClusterSize).length,
      movesFromRemovedBrokers: this.#moves.filter(({ from }) => brokerOf(newest, from) === undefined).length,
      addedPartitions: this.#addedPartitions,
    };
  }

  /** Returns a bus that behaves as the given one does, and whose commands are counted. */
  observe(bus: Bus): Bus {
    const open = new Set<Pick<CommandRequest, 'partitionId'>>();
    /** The partitions whose last command has failed. Its request is still open, because the gateway sends it again. */
    const refusing = new Set<number>();
    this.#followLeaders(
      bus,
      (id) => refusing.has(id) || [...open].some(({ partitionId }) => partitionId === id),
    );
    this.#followRouting(bus, () => open.size > 0);
    return {
      topology: () => bus.topology(),
      onTopologyChange: (listener) => bus.onTopologyChange(listener),
      onJobsAvailable: (listener) => bus.onJobsAvailable(listener),
      onReconnect: (listener) => bus.onReconnect?.(listener) ?? (() => undefined),
      openJobStream: (spec, push) => bus.openJobStream(spec, push),
      send: async <V extends ValueType>(request: CommandRequest<V>, timeoutMs: number) => {
        // Workers poll even when there is no work, so an open activation proves nothing.
        if (request.valueType === 'JOB_BATCH') return bus.send(request, timeoutMs);
        open.add(request);
        const outcome = await bus.send(request, timeoutMs);
        open.delete(request);
        if (outcome.kind === 'failed') refusing.add(request.partitionId);
        else refusing.delete(request.partitionId);
        return outcome;
      },
    };
  }

  #followLeaders(bus: Bus, hasOpenCommands: (partitionId: number) => boolean): void {
    const leaders = new Map<number, { readonly nodeId: number; readonly epoch: number }>();
    const update = (): void => {
      for (const { nodeId, partitions } of bus.topology()?.brokers ?? []) {
        for (const { partitionId, leader, epoch = 0 } of partitions) {
          const former = leaders.get(partitionId);
          if (!leader || epoch <= (former?.epoch ?? 0)) continue;
          leaders.set(partitionId, { nodeId, epoch });
          if (former === undefined || former.nodeId === nodeId || this.disturbed.has(former.nodeId)) continue;
          if (hasOpenCommands(partitionId)) this.#moves.push({ from: former.nodeId, to: nodeId });
        }
      }
    };
    update();
    bus.onTopologyChange(update);
  }

  #followRouting(bus: Bus, hasOpenCommands: () => boolean): void {
    let known = this.brokers.configuration.newest.routing.requestPartitionCount;
    bus.onTopologyChange(() => {
      const count = bus.topology()?.routing?.requestPartitionCount ?? 0;
      if (count <= known) return;
      if (hasOpenCommands()) this.#addedPartitions += count - known;
      known = count;
    });
  }
}
