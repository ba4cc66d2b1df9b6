/** Announces a broker to the other processes of its cluster, and tracks those processes. */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import type { ClusterChannel } from '../cluster-channel.js';
import { KeepAlive } from '../roles/keep-alive.js';
import { Membership, type MembershipOptions } from '../roles/membership.js';
import { ClusterView } from './cluster-view.js';
import { MemberChannels } from './member-channels.js';

export interface BrokerPresenceOptions {
  readonly member: string;
  readonly channel: ClusterChannel;
  readonly runtime: Runtime;
  readonly logger: Pick<BrokerLogger, 'error'>;
}

export class BrokerPresence {
  readonly channels: MemberChannels;
  readonly view: ClusterView;
  readonly keepAlive: KeepAlive;
  #membership: Membership | undefined;

  constructor(private readonly options: BrokerPresenceOptions) {
    this.keepAlive = new KeepAlive(options.runtime, () => {
      this.#membership?.repeatHeartbeat();
      this.channels.sendSignsOfLife();
      options.channel.flush?.();
    });
    const { runtime } = this.keepAlive;
    this.channels = new MemberChannels({ ...options, runtime, onWork: this.markBusy });
    this.view = new ClusterView(options.channel, runtime);
  }

  /**
   * The membership that sends this broker's heartbeats.
   * @throws Error before `join`
   */
  get membership(): Membership {
    if (this.#membership === undefined) throw new Error('Partitions open after the broker has joined.');
    return this.#membership;
  }

  /**
   * Must be called before work begins. An idle broker then sends a heartbeat first, so that the work can take a whole election
   * timeout without causing a failover.
   */
  readonly markBusy = (): void => this.#membership?.markBusy();

  /** Starts announcing the broker, after which other processes may send commands to it. */
  join(broker: Omit<MembershipOptions, keyof BrokerPresenceOptions>, syncMs: () => number): Membership {
    this.#membership = new Membership({
      ...broker,
      ...this.options,
      runtime: this.keepAlive.runtime,
      fitness: () => ({
        links: this.channels.links,
        heardPartitions: [...this.view.leaders.keys()],
        syncMs: syncMs(),
      }),
    });
    return this.#membership;
  }

  close(): void {
    this.channels.close();
    this.#membership?.close();
    this.view.close();
  }
}
