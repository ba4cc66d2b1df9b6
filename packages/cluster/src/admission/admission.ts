/** Takes a broker into its cluster: it runs `nats-server` without JetStream until the rules admit it (ADR 112). */
import { randomBytes } from 'node:crypto';
import type { NatsConnection } from '@nats-io/transport-node';
import { channelPrefix, natsChannel } from '../cluster-channel.js';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { readFromAnyReplica } from '../bootstrap-configuration.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { hasSameDimensions, dimensionsOf, type ClusterDimensions } from '@grevy/scaling';
import { writeAdmissionRecord, type AdmissionRecord } from './admission-record.js';
import { admissionVerdict, type Candidate } from './admission-rules.js';
import { PeerDiscovery } from './peer-discovery.js';

export class Admission {
  readonly #discovery: PeerDiscovery;
  #own: Candidate;
  #createdWith: ClusterDimensions | undefined;
  #reading: Promise<void> | undefined;

  constructor(
    private readonly settings: ClusterSettings,
    private readonly record: AdmissionRecord,
    private readonly connection: NatsConnection,
    private readonly waiting: WaitingOptions,
  ) {
    const { nodeId, clusterName, internalApi } = settings;
    this.#createdWith = record.createdWith;
    this.#own = {
      nodeId,
      member: randomBytes(8).toString('hex'),
      address: internalApi.advertised ?? `${internalApi.host}:${internalApi.port}`,
      shape: dimensionsOf(settings),
      hasData: record.hasData,
      isWaiting: record.createdWith === undefined,
    };
    const channel = natsChannel(connection, channelPrefix(clusterName));
    this.#discovery = new PeerDiscovery(() => this.#own, channel, waiting.runtime);
  }

  /**
   * Waits until this broker may start JetStream.
   * @throws {ClusterError} SETTINGS when it does not belong to the cluster, CLOSED
   */
  async decide(): Promise<'found' | 'join'> {
    const { runtime } = this.waiting;
    const startedMs = runtime.monotonicMs();
    let contactMs: number | undefined;
    const attempt = (): Promise<'found' | 'join'> => {
      void this.#readSettings();
      const nowMs = runtime.monotonicMs();
      const peers = this.#discovery.poll();
      if (peers.length > 0 || this.#createdWith !== undefined) contactMs ??= nowMs;
      const verdict = admissionVerdict(this.#own, {
        peers,
        createdWith: this.#createdWith,
        sinceStartMs: nowMs - startedMs,
        sinceContactMs: nowMs - (contactMs ?? nowMs),
      });
      if (verdict.kind === 'refuse') throw new ClusterError('SETTINGS', verdict.reason);
      if (verdict.kind === 'wait') throw new Error(verdict.reason);
      return Promise.resolve(verdict.kind);
    };
    const decision = await untilAnswered('a majority of the brokers', attempt, this.waiting);
    this.#own = { ...this.#own, isWaiting: false };
    this.#discovery.stopListening();
    return decision;
  }

  /**
   * Waits until the cluster says what it was created with. If this broker has those settings, its next start need not ask.
   * @returns whether it has them
   * @throws {ClusterError} CLOSED
   */
  async confirm(): Promise<boolean> {
    if (this.record.createdWith !== undefined) return true;
    const read = async (): Promise<ClusterDimensions> => {
      await this.#readSettings();
      if (this.#createdWith === undefined) throw new Error('no replica responds');
      return this.#createdWith;
    };
    // The partitions wait for the same brokers, and say so.
    const silently = { ...this.waiting, onWaiting: () => undefined };
    const createdWith = await untilAnswered('the settings of the cluster', read, silently);
    if (!hasSameDimensions(createdWith, this.settings)) return false;
    this.#own = { ...this.#own, hasData: true };
    // On a full disk the next start asks again.
    await writeAdmissionRecord(this.settings.directory, createdWith).catch(() => undefined);
    return true;
  }

  #readSettings(): Promise<void> {
    this.#reading ??= readFromAnyReplica(this.connection, this.settings).then((createdWith) => {
      this.#createdWith ??= createdWith;
      this.#reading = undefined;
    });
    return this.#reading;
  }
}
