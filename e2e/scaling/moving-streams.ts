/** The streams of a partition on four real `nats-server`s, with a leader that appends and a follower that reads all the time. */
import { StreamLog, type LogWriter } from '@grevy/log';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import {
  initialConfiguration,
  partitionOf,
  placementTagsOf,
  type ClusterConfiguration,
} from '@grevy/scaling';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { vi } from 'vitest';
import { ensureStream } from '../../packages/cluster/src/jetstream/ensure-stream.js';
import { readAnswer } from '../../packages/cluster/src/jetstream/jetstream-api.js';
import { JetStreamEntries } from '../../packages/cluster/src/jetstream/jetstream-entries.js';
import { JetStreamPlacement } from '../../packages/cluster/src/jetstream/jetstream-placement.js';
import { streamDefinition, streamKindsOf } from '../../packages/cluster/src/jetstream/partition-streams.js';
import { serverStreams } from '../../packages/cluster/src/jetstream/server-streams.js';
import { streamInfo } from '../../packages/cluster/src/jetstream/stream-info.js';
import { SystemAccount } from '../../packages/cluster/src/nats/system-account.js';
import { ForeignNats, LOGIN, SYSTEM_LOGIN } from '@grevy/test-support/nats/foreign-nats';
import { appendAt, leadEmptyLog } from '@grevy/test-support/nats/log-writing';

const SETTINGS = { clusterName: 'test', clusterSize: 4 };
const APPENDS_IN_FLIGHT = 8;
export const PATIENTLY = { timeout: 120_000, interval: 200 };

export class MovingStreams {
  acknowledged = 0;
  /** The last position that the follower has read. It fails on a gap. */
  followed = 0;
  #configuration: ClusterConfiguration = initialConfiguration('test', {
    clusterSize: 4,
    partitionsCount: 1,
    replicationFactor: 3,
  });
  #position = 0;
  #isWriting = false;
  #writing: Promise<unknown> = Promise.resolve();
  #following: Promise<void> = Promise.resolve();
  readonly #closed = new AbortController();
  nats: ForeignNats;
  #connection: NatsConnection;
  #system: NatsConnection;
  #placement: JetStreamPlacement;
  #log: StreamLog;
  #writer: LogWriter;

  /** The streams begin on brokers 0, 1 and 2. The clients are connected to broker 0. */
  async start(): Promise<void> {
    this.nats = await ForeignNats.start({ size: 4, change: this.#serverConfiguration });
    const connection = await vi.waitFor(() => this.#connect(LOGIN), PATIENTLY);
    this.#connection = connection;
    this.#system = await this.#connect(SYSTEM_LOGIN);
    const waiting = {
      connection,
      runtime: SYSTEM_RUNTIME,
      onWaiting: () => undefined,
      closed: this.#closed.signal,
    };
    for (const kind of streamKindsOf(1))
      await ensureStream(() => streamDefinition(SETTINGS, this.#partition, kind), waiting);
    this.#placement = new JetStreamPlacement(connection, new SystemAccount(this.#system), SETTINGS);
    const stream = new JetStreamEntries({
      connection,
      stream: 'grevy_test_log_1',
      subject: 'grevy.test.log.1',
      onLimit: () => undefined,
    });
    this.#log = new StreamLog({ partitionId: 1, runtime: SYSTEM_RUNTIME, stream });
    this.#writer = await leadEmptyLog(this.#log);
    this.#following = this.#follow();
  }

  async fill(megabytes: number): Promise<void> {
    for (let written = 0; written < megabytes; written++) await this.#append(1024 * 1024);
  }

  startWriting(): void {
    this.#isWriting = true;
    this.#writing = (async () => {
      while (this.#isWriting) {
        await Promise.all(Array.from({ length: APPENDS_IN_FLIGHT }, () => this.#append(2000)));
        await new Promise((resolve) => setTimeout(resolve, 40));
      }
    })();
  }

  async stopWriting(): Promise<void> {
    this.#isWriting = false;
    await Promise.race([this.#writing, this.#following]);
  }

  /** As the coordinator stores a new placement, and the brokers reload their tags. */
  async want(brokerIds: readonly number[]): Promise<void> {
    const version = this.#configuration.version + 1;
    const placement = { tag: `partition:1:${version}`, brokerIds };
    const partition = { ...this.#partition, placement, previousPlacement: this.#partition.placement };
    this.#configuration = { ...this.#configuration, version, partitions: [partition] };
    await this.nats.reload(this.#serverConfiguration);
  }

  /** One attempt. @returns what it waits for, or `done` */
  async place(): Promise<string> {
    const progress = await this.#placement.place(this.#partition, this.#configuration);
    return progress.isDone ? 'done' : progress.waitingFor;
  }

  /** Those of each stream. */
  servers(): Promise<readonly string[]> {
    const servers = streamKindsOf(1).map(async (kind) => {
      const { leader, followers } = await streamInfo(this.#connection, `grevy_test_${kind}_1`);
      return [leader, ...followers.map(({ server }) => server)].sort().join(' ');
    });
    return Promise.all(servers);
  }

  /** How far the log is on the disk of a broker's server. */
  async entriesOn(brokerId: number): Promise<number | undefined> {
    return (await serverStreams(new SystemAccount(this.#system), `broker-${brokerId}`))?.get(
      'grevy_test_log_1',
    );
  }

  /** What a new replica would read from the servers that have the log now. */
  async readAll(): Promise<number> {
    let position = 0;
    for await (const batch of this.#log.follow(await this.#log.find('start'), this.#closed.signal)) {
      position = batch.lastPosition;
      if (position >= this.acknowledged) break;
    }
    return position;
  }

  async removeServer(brokerId: number): Promise<void> {
    const request = JSON.stringify({ peer: `broker-${brokerId}` });
    const remove = async () =>
      readAnswer((await this.#system.request('$JS.API.SERVER.REMOVE', request, { timeout: 5000 })).data);
    await vi.waitFor(remove, PATIENTLY);
  }

  async stop(): Promise<void> {
    this.#isWriting = false;
    this.#closed.abort();
    this.#writing.catch(() => undefined);
    await this.#log?.close();
    await this.#connection?.close();
    await this.#system?.close();
    await this.nats?.destroy();
  }

  get #partition() {
    return partitionOf(this.#configuration, 1);
  }

  readonly #serverConfiguration = (fit: object, brokerId: number) => ({
    ...fit,
    server_name: `broker-${brokerId}`,
    server_tags: placementTagsOf(this.#configuration, brokerId),
  });

  #connect({ user, password }: typeof LOGIN): Promise<NatsConnection> {
    return connect({ servers: this.nats.urls[0], user, pass: password, ignoreClusterUpdates: true });
  }

  async #append(bytes: number): Promise<void> {
    const position = ++this.#position;
    const outcome = await appendAt(this.#writer, position, bytes);
    if (outcome !== 'durable') throw new Error(`The append at position ${position} was ${outcome}.`);
    this.acknowledged = position;
  }

  /** The log checks that each batch continues the one before it, by number and by hash. */
  async #follow(): Promise<void> {
    for await (const batch of this.#log.follow(await this.#log.find('start'), this.#closed.signal)) {
      this.followed = batch.lastPosition;
    }
  }
}
