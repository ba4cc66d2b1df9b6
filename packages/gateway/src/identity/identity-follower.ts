/**
 * Keeps a gateway's copy of the identity data up to date, and sends the initial identity data to partition 1 (spec 32 §6, ADR
 * 145).
 *
 * Invariants:
 * 1. No request is sent until the data is needed, unless there is initial data to store. Polling begins when `data` is first
 *    used.
 * 2. `data` is one complete version, and the partition's leader has confirmed it within the last `MAX_IDENTITY_AGE_MS`.
 * 3. One synchronization runs at a time.
 */
import { assignmentOfEntity, IDENTITY_PARTITION_ID, type IdentityData } from '@grevy/identity';
import {
  type Bus,
  type CommandOutcome,
  type CommandRequest,
  DEFAULT_TENANT_ID,
  type IdentityEntity,
  idOfEntity,
  type InputOf,
  type Key,
  NO_KEY,
  type Runtime,
  type Timer,
  VALUE_TYPES,
} from '@grevy/protocol';
import { GrpcError, StatusCode } from '../grpc/status.js';
import { IDENTITY_POLL_MS, IDENTITY_REQUEST_TIMEOUT_MS, MAX_IDENTITY_AGE_MS } from '../limits.js';
import type { Logger } from '../logger.js';
import { IdentityCopy } from './identity-copy.js';
import { identityDataOf } from './identity-data.js';
import type { IdentityDirectory } from './identity-directory.js';
import type { InitialIdentityData } from './identity-settings.js';
import { InitialData, labelOf, withoutReadyRoles } from './initial-data.js';
import type { PasswordHashing } from './passwords.js';

export interface IdentityFollowerOptions {
  readonly bus: Pick<Bus, 'send'>;
  readonly initialData: InitialIdentityData | undefined;
  readonly passwords?: PasswordHashing;
  /** How long `current` and `refresh` keep trying. */
  readonly timeoutMs: number;
  readonly runtime: Runtime;
  readonly logger: Logger;
}

type Request<V extends 'IDENTITY_QUERY' | 'IDENTITY_SETUP'> = Pick<
  CommandRequest<V>,
  'valueType' | 'intent' | 'value'
>;

const RETRY_MS = IDENTITY_POLL_MS / 5;

export class IdentityFollower implements IdentityDirectory {
  readonly #copy = new IdentityCopy();
  readonly #initialData: InitialData | undefined;
  readonly #listeners = new Set<() => void>();
  #published: { readonly version: string; readonly data: IdentityData } | undefined;
  /** The keys of the events that created the identity entities, for the version of the data in `#published`. */
  #creationKeys: ReadonlyMap<string, Key> = new Map();
  #confirmedMs = -Infinity;
  /** The time since which all polls have failed; undefined after a successful poll. */
  #failingSinceMs: number | undefined;
  /** Whether the partition has the initial data, or has rejected it. */
  #initialization: 'due' | 'stored' | 'rejected' = 'due';
  #hasPostponed = false;
  #running: Promise<unknown> = Promise.resolve();
  #next: Promise<boolean> | undefined;
  #isPolling = false;
  #pollTimer: Timer | undefined;
  #isClosed = false;

  constructor(private readonly options: IdentityFollowerOptions) {
    this.#initialData = options.initialData && new InitialData(options.initialData, options.passwords);
    if (this.#initialData !== undefined) this.#startPolling();
  }

  get data(): IdentityData | undefined {
    this.#startPolling();
    return this.#trustedData;
  }

  creationKeyOf(id: string): Key | undefined {
    return this.#creationKeys.get(id);
  }

  onChange(listener: () => void): () => void {
    this.#startPolling();
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Returns the newest identity data, retrying until the timeout. If partition 1 has already been failing for longer than that,
   * only one attempt is made, so that the client gets the error before its own deadline expires.
   */
  current(): Promise<IdentityData> {
    return this.#synchronizeUntil(() => this.#trustedData, this.#failingSinceMs);
  }

  refresh(): Promise<IdentityData> {
    return this.#synchronizeUntil((hasSucceeded) => (hasSucceeded ? this.#trustedData : undefined));
  }

  close(): void {
    this.#isClosed = true;
    this.#pollTimer?.cancel();
  }

  get #trustedData(): IdentityData | undefined {
    const ageMs = this.options.runtime.monotonicMs() - this.#confirmedMs;
    return ageMs <= MAX_IDENTITY_AGE_MS ? this.#published?.data : undefined;
  }

  async #synchronizeUntil(
    result: (hasSucceeded: boolean) => IdentityData | undefined,
    sinceMs = this.options.runtime.monotonicMs(),
  ): Promise<IdentityData> {
    const { runtime, timeoutMs } = this.options;
    const deadlineMs = sinceMs + timeoutMs;
    for (;;) {
      const data = result(await this.#nextSynchronization());
      if (data !== undefined) return data;
      if (this.#isClosed || runtime.monotonicMs() >= deadlineMs) {
        const message = `Users, roles and tenants cannot be read, because partition ${IDENTITY_PARTITION_ID} does not respond. Please try again later.`;
        throw new GrpcError(StatusCode.UNAVAILABLE, message);
      }
      await new Promise<void>((resolve) => runtime.after(RETRY_MS, resolve));
    }
  }

  #startPolling(): void {
    if (this.#isPolling) return;
    this.#isPolling = true;
    void this.#poll();
  }

  async #poll(): Promise<void> {
    const hasSucceeded = await this.#nextSynchronization();
    if (this.#isClosed) return;
    if (hasSucceeded) this.#failingSinceMs = undefined;
    else this.#failingSinceMs ??= this.options.runtime.monotonicMs();
    if (this.#published !== undefined && this.#trustedData === undefined) {
      const message = `Partition ${IDENTITY_PARTITION_ID} has not confirmed the identity data for ${MAX_IDENTITY_AGE_MS} ms. Calls that need it are refused until it does.`;
      this.options.logger.warn({}, message);
      this.#published = undefined;
      this.#notify();
    }
    const delayMs = hasSucceeded ? IDENTITY_POLL_MS : RETRY_MS;
    this.#pollTimer = this.options.runtime.after(delayMs, () => void this.#poll());
  }

  /**
   * Returns a synchronization that starts after this call, and therefore sees every acknowledged change. It resolves to whether
   * it succeeded.
   */
  #nextSynchronization(): Promise<boolean> {
    this.#next ??= this.#running.then(() => {
      this.#next = undefined;
      const running = this.#synchronize().catch((error: unknown) => {
        this.options.logger.warn({ error }, 'The identity data could not be synchronized');
        return false;
      });
      this.#running = running;
      return running;
    });
    return this.#next;
  }

  async #synchronize(): Promise<boolean> {
    const startedMs = this.options.runtime.monotonicMs();
    if (this.#isClosed || !(await this.#fetch())) return false;
    const unstored = await this.#initialize();
    if (unstored === undefined) return false;
    this.#confirmedMs = startedMs;
    const version = `${this.#copy.version}/${unstored.length}`;
    if (version !== this.#published?.version) {
      this.#creationKeys = this.#copy.creationKeys;
      this.#published = { version, data: identityDataOf([...this.#copy.entities, ...unstored]) };
      this.#notify();
    }
    return true;
  }

  async #fetch(): Promise<boolean> {
    for (;;) {
      const value = this.#copy.nextQuery;
      const outcome = await this.#send({ valueType: 'IDENTITY_QUERY', intent: 'QUERY', value });
      if (outcome.kind !== 'accepted' || outcome.record.valueType !== 'IDENTITY_QUERY') return false;
      this.#copy.add(outcome.record.value);
      if (!outcome.record.value.hasMore) return true;
    }
  }

  /**
   * Sends the configured initial identity data to partition 1, once after the start and again after a purge.
   * @returns the initial entities that cannot be stored yet, which the gateway then uses directly. It is undefined if the gateway
   * must not use its copy of the identity data yet.
   */
  async #initialize(): Promise<readonly IdentityEntity[] | undefined> {
    const isDue =
      this.#initialization === 'due' || (this.#initialization === 'stored' && this.#copy.isUnwritten);
    if (this.#initialData === undefined || !isDue) return [];
    const entities = await this.#initialData.entities((id) => this.#copy.has(id));
    if (entities.length === 0) return [];
    const entryOf = (entity: IdentityEntity) => ({ entity, creationKey: NO_KEY });
    const entries = entities.map(entryOf);
    const { restoreToken } = this.#initialData;
    if (entities.every((entity) => this.#copy.has(idOfEntity(entity)))) {
      // All entities already exist, so partition 1 only has to record that the initial data was applied. Do not wait for its
      // response, because the partition may be paused.
      this.#initialization = 'stored';
      void this.#setUp('APPLY', { entries, restoreToken }).then((outcome) => {
        if (!this.#report(outcome)) this.#initialization = 'due';
      });
      return [];
    }
    const roles = new Set(entities.map((entity) => assignmentOfEntity(entity)?.role));
    const newerRoles = { grantsStarter: roles.has('starter'), grantsSupport: roles.has('support') };
    let outcome = await this.#setUp('APPLY', { entries, restoreToken, ...newerRoles });
    const isUpgrading = isDuringUpgrade(outcome);
    if (isUpgrading) {
      // During a rolling upgrade only the older setup command is available, which would recreate deleted entries. So postpone the
      // setup if data already exists.
      if (!this.#copy.isUnwritten) return this.#postpone();
      const olderEntities = withoutReadyRoles(entities);
      outcome = await this.#setUp('INITIALIZE', { entries: olderEntities.map(entryOf) });
      // If even the older setup command is rejected, the brokers are too old to store identity data. So the gateway uses the
      // entities from the settings directly.
      if (isDuringUpgrade(outcome)) return olderEntities;
    }
    // The setup has failed, for example because partition 1 is paused or out of disk space. Keep using any identity data that is
    // already stored, so that existing users are not locked out.
    if (!this.#report(outcome)) return this.#copy.isUnwritten ? undefined : [];
    const { version } = this.#copy;
    if (!(await this.#fetch())) return undefined;
    // If the identity data has a new version but is still empty, the initial data must be stored again. Purging a cluster with
    // several partitions deletes the identity data twice, and the second deletion may have removed what was just stored.
    if (this.#copy.isUnwritten && this.#copy.version !== version) return undefined;
    if (this.#copy.isUnwritten) this.#initialization = 'rejected';
    else this.#initialization = isUpgrading ? 'due' : 'stored';
    return [];
  }

  #postpone(): readonly IdentityEntity[] {
    const message = 'New entries of the initial identity data are created when every broker is upgraded.';
    if (!this.#hasPostponed) this.options.logger.info({}, message);
    this.#hasPostponed = true;
    return [];
  }

  #setUp(intent: 'APPLY' | 'INITIALIZE', fields: InputOf<'IDENTITY_SETUP'>): Promise<CommandOutcome> {
    const value = VALUE_TYPES.IDENTITY_SETUP.value.create(fields);
    return this.#send({ valueType: 'IDENTITY_SETUP', intent, value });
  }

  /** Logs what the partition has done with the initial data. Returns false if the command has to be sent again. */
  #report(outcome: CommandOutcome): boolean {
    const { logger } = this.options;
    const problems = problemsOf(outcome);
    for (const problem of problems ?? []) logger.warn({}, `Initial identity data was not stored: ${problem}`);
    if (outcome.kind === 'accepted' && outcome.record.valueType === 'IDENTITY_SETUP') {
      for (const entity of outcome.record.value.entries.flatMap((entry) => entry.entity ?? []))
        logger.info({}, `Initial identity data was added to the stored data: ${labelOf(entity)}`);
    }
    return problems !== undefined;
  }

  #send<V extends 'IDENTITY_QUERY' | 'IDENTITY_SETUP'>(request: Request<V>): Promise<CommandOutcome> {
    const envelope = {
      partitionId: IDENTITY_PARTITION_ID,
      key: NO_KEY,
      authorizedTenants: [DEFAULT_TENANT_ID],
    };
    return this.options.bus.send<V>({ ...request, ...envelope }, IDENTITY_REQUEST_TIMEOUT_MS);
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

function isDuringUpgrade(outcome: CommandOutcome): boolean {
  return outcome.kind === 'failed' && outcome.code === 'UPGRADE_NOT_FINISHED';
}

/** Returns the problems that kept initial data from being stored, or undefined if the command has to be sent again. */
function problemsOf(outcome: CommandOutcome): readonly string[] | undefined {
  if (outcome.kind === 'rejected') return [`${outcome.rejectionType} ${outcome.reason}`];
  if (outcome.kind === 'failed') return outcome.code === 'MALFORMED_REQUEST' ? [outcome.message] : undefined;
  return outcome.record.valueType === 'IDENTITY_SETUP' ? outcome.record.value.problems : [];
}
