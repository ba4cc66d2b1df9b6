/**
 * Admits a broker to its cluster. The broker's `nats-server` runs without JetStream until the admission rules accept the broker
 * (ADR 163).
 */
import { randomBytes } from 'node:crypto';
import type { ConfigurationFile } from '@grevy/broker';
import type { NatsConnection } from '@nats-io/transport-node';
import { channelPrefix, natsChannel } from '../cluster-channel.js';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { clusterExistsError, readFromAnyReplica } from '../bootstrap-configuration.js';
import { ConfigurationStream } from '../configuration/configuration-stream.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { contactPointsOf } from '../nats/server-configuration.js';
import {
  brokerOf,
  dimensionsOf,
  hasChanged,
  hasSameDimensions,
  initialConfiguration,
  type ClusterConfiguration,
  type ClusterDimensions,
} from '@grevy/scaling';
import { writeAdmissionRecord, type AdmissionRecord } from './admission-record.js';
import { admissionVerdict, type Candidate } from './admission-rules.js';
import { PeerDiscovery } from './peer-discovery.js';

const NO_CONTACT_POINTS =
  'zeebe.broker.cluster.initialContactPoints is empty, so this broker finds the others only if they name it';

export interface AdmissionOptions {
  readonly settings: ClusterSettings;
  readonly record: AdmissionRecord;
  readonly known: ConfigurationFile;
  /** Whether the broker's directory shows that the broker has already been admitted. */
  readonly isAdmitted: boolean;
  readonly connection: NatsConnection;
  readonly waiting: WaitingOptions;
}

export class Admission {
  readonly #discovery: PeerDiscovery;
  #own: Candidate;
  #createdWith: ClusterDimensions | undefined;
  #stored: ClusterConfiguration | undefined;
  #reading: Promise<void> | undefined;

  constructor(private readonly options: AdmissionOptions) {
    const { settings, record, known, isAdmitted, connection, waiting } = options;
    const { nodeId, clusterName, internalApi } = settings;
    this.#createdWith = isAdmitted ? record.createdWith : undefined;
    this.#own = {
      nodeId,
      member: randomBytes(8).toString('hex'),
      address: internalApi.advertised ?? `${internalApi.host}:${internalApi.port}`,
      shape: dimensionsOf(settings),
      hasData: record.hasData || hasChanged(known.current),
      isWaiting: !isAdmitted,
    };
    const channel = natsChannel(connection, channelPrefix(clusterName));
    this.#discovery = new PeerDiscovery(() => this.#candidate(), channel, waiting.runtime);
  }

  /**
   * Waits until this broker knows the configuration of its cluster, and so whether it may start JetStream.
   * @throws {ClusterError} SETTINGS when it does not belong to the cluster, CLOSED
   */
  async decide(): Promise<'found' | 'join'> {
    const { settings, known, waiting } = this.options;
    const { runtime } = waiting;
    const startedMs = runtime.monotonicMs();
    let contactMs: number | undefined;
    const attempt = (): Promise<'found' | 'join'> => {
      void this.#readCluster();
      const nowMs = runtime.monotonicMs();
      const peers = this.#discovery.poll();
      const exists = (this.#createdWith ?? this.#stored) !== undefined;
      if (exists && settings.bringsData === true) throw clusterExistsError(settings);
      if (peers.length > 0 || exists) contactMs ??= nowMs;
      const verdict = admissionVerdict(this.#own, {
        peers,
        createdWith: this.#createdWith,
        storedVersion: this.#stored?.version,
        hasSeenChange: hasChanged(known.current),
        sinceStartMs: nowMs - startedMs,
        sinceContactMs: nowMs - (contactMs ?? nowMs),
      });
      if (verdict.kind === 'refuse') throw new ClusterError('SETTINGS', verdict.reason);
      if (verdict.kind === 'wait') {
        const isAlone = peers.length === 0 && contactPointsOf(settings).length === 0;
        throw new Error(isAlone ? `${verdict.reason}; ${NO_CONTACT_POINTS}` : verdict.reason);
      }
      return Promise.resolve(verdict.kind);
    };
    const decision = await untilAnswered('a majority of the brokers', attempt, waiting);
    await this.#adoptConfiguration();
    this.#own = { ...this.#own, isWaiting: false };
    this.#discovery.stopListening();
    return decision;
  }

  /**
   * Waits until the cluster reports the dimensions with which it was created. If they match this broker's settings, they are
   * recorded, so that the next start need not query them.
   * @returns whether they match
   * @throws {ClusterError} CLOSED
   */
  async confirm(): Promise<boolean> {
    const { settings, record, known, waiting } = this.options;
    const isFounder = !hasChanged(known.current) && brokerOf(known.current, settings.nodeId) !== undefined;
    // Brokers that did not bootstrap the cluster need no check, because their configuration comes from the cluster and not from
    // their settings.
    if (!isFounder || record.createdWith !== undefined) return true;
    const read = async (): Promise<ClusterDimensions> => {
      await this.#readCluster();
      if (this.#createdWith === undefined) throw new Error('no replica responds');
      return this.#createdWith;
    };
    // This wait is not logged, because the partitions wait for the same brokers and already log that.
    const silently = { ...waiting, onWaiting: () => undefined };
    const createdWith = await untilAnswered('the settings of the cluster', read, silently);
    if (!hasSameDimensions(createdWith, settings)) return false;
    this.#own = { ...this.#own, hasData: true };
    // If the write fails, as on a full disk, the next start queries the cluster again.
    await writeAdmissionRecord(settings.directory, createdWith).catch(() => undefined);
    return true;
  }

  #candidate(): Candidate {
    const { current } = this.options.known;
    const isMember = brokerOf(current, this.#own.nodeId) !== undefined;
    return { ...this.#own, memberOfVersion: isMember ? current.version : undefined };
  }

  async #adoptConfiguration(): Promise<void> {
    const { known, settings } = this.options;
    const stored = this.#stored;
    if (stored !== undefined && (hasChanged(stored) || hasChanged(known.current))) {
      // The broker's local configuration may say that it was removed from the cluster. In that case the cluster's configuration
      // replaces the local one, even if the local one has a higher version. The cluster may since have been restored from a
      // backup, which lowers the version of its configuration.
      const isMember = brokerOf(known.current, settings.nodeId) !== undefined;
      await (isMember ? known.follow(stored) : known.replace(stored));
    } else if (this.#createdWith !== undefined && !hasSameDimensions(this.#createdWith, settings)) {
      await known.replace(initialConfiguration(settings.clusterName, this.#createdWith));
    }
  }

  /**
   * Reads both the settings with which the cluster was created and its stored configuration. The former alone would mislead,
   * because the cluster may have been reconfigured since.
   */
  #readCluster(): Promise<void> {
    const { connection, settings } = this.options;
    this.#reading ??= (async () => {
      const createdWith = await readFromAnyReplica(connection, settings);
      const stored = await new ConfigurationStream(connection, settings.clusterName).readFromAnyReplica();
      this.#createdWith ??= createdWith;
      if ((stored?.version ?? 0) > (this.#stored?.version ?? 0)) this.#stored = stored;
      this.#reading = undefined;
    })();
    return this.#reading;
  }
}
