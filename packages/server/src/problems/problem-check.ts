/** The input and the result of the check for one kind of problem. */
import type { ListedProblem } from '@grevy/api';
import type { GatewayServices } from '@grevy/gateway';
import type { Bus, ProblemKind, ProblemReason, Runtime } from '@grevy/protocol';
import type { Queries, ReadModel } from '@grevy/read-model';
import type { ServerState } from '@grevy/rest';
import type { WorkerSurvey } from '../cluster/worker-survey.js';

export interface ProblemSources {
  readonly readModel: ReadModel;
  readonly bus: Pick<Bus, 'topology'>;
  readonly state: Pick<ServerState, 'nodeId' | 'partitions' | 'brokers' | 'gatewayProblems' | 'connectors'>;
  readonly gateway: Pick<GatewayServices, 'people' | 'settings'>;
  readonly survey: Pick<WorkerSurvey, 'workers'>;
  /** The engine's clock, which may be controlled. */
  readonly clock: Pick<Runtime, 'now'>;
}

/**
 * A problem as a check has found it. It lacks the texts that may quote variables, such as error messages. Those are read later,
 * and are masked for each reader.
 */
export interface Finding extends Omit<ListedProblem, 'kind' | 'processInstanceKey'> {
  /**
   * A string that identifies the problem within its kind. It may contain a masked value, so it is never sent, and alerts store
   * only its hash.
   */
  readonly key: string;
  readonly reason?: ProblemReason;
  /** The key of the incident whose error message represents the whole problem. For failing jobs, `jobKey` has this role. */
  readonly incidentKey?: string | undefined;
  readonly jobKey?: string | undefined;
  /**
   * If the problem concerns several user tasks, the key of a sample task, whose assignee and candidates stand for those of all of
   * them.
   */
  readonly userTaskKey?: string | undefined;
  /** Whether a restart or routine maintenance can cause the same finding, in which case its alert is delayed. */
  readonly mayBeTransient?: boolean;
  /** The reason why it is uncertain whether this finding is a problem. */
  readonly doubt?: string | undefined;
}

export type ProblemQueryName =
  | 'incident-causes'
  | 'retried-jobs'
  | 'late-jobs'
  | 'job-queues'
  | 'queue-flows'
  | 'last-finished-jobs'
  | 'fast-loops'
  | 'deadlocked-instances'
  | 'missed-deadlines'
  | 'addressed-tasks'
  | 'stopped-schedules'
  | 'banned-instances';

export interface CheckContext extends Omit<ProblemSources, 'readModel' | 'clock'> {
  /** The engine's time. */
  readonly nowMs: number;
  /** The kinds of problem that the current run checks. */
  readonly kinds: readonly ProblemKind[];
  /** Runs a query on the read model, across all tenants and processes. */
  readonly ask: <Name extends ProblemQueryName>(
    name: Name,
    query: Omit<Queries[Name]['query'], 'limit'>,
  ) => Promise<Queries[Name]['result']>;
  /** Returns the findings of another kind of problem. The list is empty unless that kind is checked in the same run. */
  readonly findingsOf: (kind: ProblemKind) => Promise<readonly Finding[]>;
}

export interface ProblemCheck {
  /**
   * Whether the check's findings are still valid if the read model lags. An incident that it finds has really happened. A job or
   * an instance that it finds, however, may have ended in the meantime.
   */
  readonly toleratesLag?: true;
  readonly needsNoReadModel?: true;
  readonly find: (context: CheckContext) => Promise<readonly Finding[]>;
}
