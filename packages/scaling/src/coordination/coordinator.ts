/** The coordinator takes the requests that change a cluster, one at a time, and stores their plans (ADR 165). */
import type { ChangeResponse, ClusterResponse } from '../api/responses.js';
import { changeResponse, clusterResponse } from '../api/responses.js';
import type { ClusterConfiguration } from '../configuration/cluster-configuration.js';
import { nextVersion } from '../configuration/edits.js';
import { nextChangeId } from '../configuration/queries.js';
import { CONFIGURATION_ELECTION_MS, MAX_PLANNING_ATTEMPTS, STEP_POLL_MS } from '../limits.js';
import { cancelChange } from '../planning/cancel-change.js';
import { isRefusal, refusal, type ChangeRequest, type Refusal } from '../planning/change-request.js';
import { changeInProgress, planChange, type ChangePlan } from '../planning/plan-change.js';
import { ChangeExecutor, type ExecutorOptions } from './change-executor.js';

export interface CoordinatorOptions extends ExecutorOptions {
  /** Whether this is a single broker that keeps its logs in local files. */
  readonly isSingleBroker: boolean;
  /** Returns the reason to reject a change if an operation is running that the change would disturb, such as a backup. */
  findConflict(): Promise<Refusal | undefined>;
}

export interface Purged {
  readonly changeId: number;
}

/** The result of deciding on a request: the response, and the version to store unless the request is a dry run. */
interface Decision<Response> {
  readonly next: ClusterConfiguration | undefined;
  readonly response: Response;
}

/** The partition whose leader is the coordinator. */
export const COORDINATING_PARTITION_ID = 1;

const NO_COORDINATOR = refusal(
  'unavailable',
  'Partition 1 has no leader at the moment, and its leader coordinates changes. Repeat the request.',
);

const UNREADABLE = refusal(
  'unavailable',
  'The configuration of the cluster cannot be read. Repeat the request.',
);

const PURGE_RUNNING = refusal(
  'conflict',
  'A purge is still running. Repeat the request when it is complete.',
);

export class Coordinator {
  readonly #executor: ChangeExecutor;
  /** The number of change requests that are being planned. No purge may start while there are any. */
  #openChanges = 0;
  #isPurging = false;

  constructor(private readonly options: CoordinatorOptions) {
    this.#executor = new ChangeExecutor(options);
  }

  close(): void {
    this.#executor.close();
  }

  /** Returns the cluster's status as this broker knows it, which works without a leader. */
  status(): ClusterResponse {
    return clusterResponse(this.options.store.current, this.#executor.waitingFor);
  }

  async change(request: ChangeRequest, isDryRun: boolean): Promise<ChangeResponse | Refusal> {
    const { store, logger } = this.options;
    if (!this.options.isLeader()) {
      // This broker is not the coordinator, so the request is rejected. It is still planned, because that may give a more
      // specific reason, such as a lost majority.
      const plan = this.#plan(store.current, request);
      return isRefusal(plan) ? plan : NO_COORDINATOR;
    }
    if (this.#isPurging) return PURGE_RUNNING;
    this.#openChanges += 1;
    const outcome = await this.#decide(async (stored) => {
      const plan = this.#plan(stored, request);
      if (isRefusal(plan)) return plan;
      const decision = { next: isDryRun ? undefined : plan.started, response: changeResponse(stored, plan) };
      return (await this.options.findConflict()) ?? decision;
    }).finally(() => (this.#openChanges -= 1));
    if (!isDryRun && !isRefusal(outcome)) {
      const { changeId, plannedChanges } = outcome;
      logger.info(
        { changeId, request },
        `Change ${changeId} has started; it has ${plannedChanges.length} steps`,
      );
    }
    return outcome;
  }

  async cancel(changeId: number): Promise<ClusterResponse | Refusal> {
    const { actions, runtime, logger } = this.options;
    if (!this.options.isLeader()) return NO_COORDINATOR;
    const outcome = await this.#decide((stored) => {
      const cancelled = cancelChange(stored, changeId, actions.observe(), runtime.now());
      if (isRefusal(cancelled)) return cancelled;
      const next = nextVersion(stored, cancelled, runtime.now());
      return { next, response: clusterResponse(next, undefined) };
    });
    if (!isRefusal(outcome)) logger.info({ changeId }, `Change ${changeId} is cancelled`);
    return outcome;
  }

  /**
   * Purges the partitions unless a change is running, and records the purge as the last change.
   * @param purgePartitions performs the purge; it is undefined for a dry run
   */
  async purge(purgePartitions: (() => Promise<Refusal | undefined>) | undefined): Promise<Purged | Refusal> {
    const { runtime } = this.options;
    if (!this.options.isLeader()) return NO_COORDINATOR;
    if (this.#isPurging) return PURGE_RUNNING;
    if (this.#openChanges > 0) return refusal('conflict', 'A change is starting. Purge when it is complete.');
    const startedAt = runtime.now();
    const record = (isDone: boolean) =>
      this.#decide((stored) => {
        if (stored.pendingChange !== undefined) return changeInProgress(stored.pendingChange.id);
        const id = nextChangeId(stored);
        const lastChange = { id, status: 'COMPLETED', startedAt, completedAt: runtime.now() } as const;
        const next = isDone ? nextVersion(stored, { ...stored, lastChange }, runtime.now()) : undefined;
        return { next, response: { changeId: id } };
      });
    if (purgePartitions === undefined) return record(false);
    this.#isPurging = true;
    try {
      const planned = await record(false);
      return isRefusal(planned) ? planned : ((await purgePartitions()) ?? (await record(true)));
    } finally {
      this.#isPurging = false;
    }
  }

  #plan(configuration: ClusterConfiguration, request: ChangeRequest): ChangePlan | Refusal {
    const { actions, isSingleBroker, runtime } = this.options;
    return planChange(
      {
        configuration,
        observed: actions.observe(),
        isSingleBroker,
        hasExternalNats: actions.streams.isExternal,
        nowMs: runtime.now(),
      },
      request,
    );
  }

  /**
   * Passes the stored cluster configuration to `decide`, and stores the new version that it returns. It retries if another writer
   * has stored a version in the meantime. While the store cannot be read, it waits, unless the last known version already gives a
   * reason to reject the request.
   */
  async #decide<Response extends object>(
    decide: (
      stored: ClusterConfiguration,
    ) => Decision<Response> | Refusal | Promise<Decision<Response> | Refusal>,
  ): Promise<Response | Refusal> {
    const { store, runtime } = this.options;
    const deadlineMs = runtime.now() + CONFIGURATION_ELECTION_MS;
    let attempts = 0;
    while (attempts < MAX_PLANNING_ATTEMPTS) {
      const stored = await store.read().catch(() => undefined);
      const decision = await decide(stored ?? store.current);
      if (isRefusal(decision)) return decision;
      if (stored === undefined) {
        if (runtime.now() >= deadlineMs) return UNREADABLE;
        await new Promise<void>((resolve) => runtime.after(STEP_POLL_MS, resolve));
        if (!this.options.isLeader()) return NO_COORDINATOR;
        continue;
      }
      attempts += 1;
      if (decision.next === undefined) return decision.response;
      const isStored = await store.write(decision.next).catch(() => undefined);
      if (isStored === true) return decision.response;
      if (isStored === undefined) {
        return refusal(
          'timed-out',
          'It is unknown whether the request was stored. See GET /actuator/cluster.',
        );
      }
    }
    return refusal('unavailable', 'The configuration of the cluster keeps changing. Repeat the request.');
  }
}
