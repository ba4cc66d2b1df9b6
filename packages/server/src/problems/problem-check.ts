/** What the check of one kind of problem gets, and what it returns. */
import type { ListedProblem } from '@grevy/api';
import type { GatewayServices } from '@grevy/gateway';
import type { Bus, ProblemKind, ProblemReason, Runtime } from '@grevy/protocol';
import type { Queries, ReadModel } from '@grevy/read-model';
import type { ServerState } from '@grevy/rest';
import type { WorkerSurvey } from '../cluster/worker-survey.js';

export interface ProblemSources {
  readonly readModel: ReadModel;
  readonly bus: Pick<Bus, 'topology'>;
  readonly state: Pick<ServerState, 'partitions' | 'brokers' | 'gatewayProblems' | 'connectors'>;
  readonly gateway: Pick<GatewayServices, 'people' | 'settings'>;
  readonly survey: Pick<WorkerSurvey, 'workers'>;
  /** The engine's clock, which may be controlled. */
  readonly clock: Pick<Runtime, 'now'>;
}

/** A problem without the texts that may quote variables. These are read later, and masked for their reader. */
export interface Finding extends Omit<ListedProblem, 'kind' | 'processInstanceKey'> {
  /** Identifies the problem within its kind. Alerts store its hash. It may have a masked value, so it is never sent. */
  readonly key: string;
  readonly reason?: ProblemReason;
  /** The incident or the job whose error message stands for all. */
  readonly incidentKey?: string | undefined;
  readonly jobKey?: string | undefined;
  /** The task whose assignee and candidates stand for all. */
  readonly userTaskKey?: string | undefined;
  /** A restart or routine maintenance causes the same, so an alert waits. */
  readonly mayBeTransient?: boolean;
  /** Why it is unknown whether this is a problem. */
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
  /** The kinds that are checked together with this one. */
  readonly kinds: readonly ProblemKind[];
  /** Queries all tenants and processes. */
  readonly ask: <Name extends ProblemQueryName>(
    name: Name,
    query: Omit<Queries[Name]['query'], 'limit'>,
  ) => Promise<Queries[Name]['result']>;
  /** The findings of another kind; none unless it is checked together with this one. */
  readonly findingsOf: (kind: ProblemKind) => Promise<readonly Finding[]>;
}

export interface ProblemCheck {
  /** An older broker does not know the queries of a newer kind. */
  readonly featureLevel?: number;
  /** The incidents in a lagging read model have happened, whereas its jobs and instances may have ended in time. */
  readonly toleratesLag?: true;
  readonly needsNoReadModel?: true;
  readonly find: (context: CheckContext) => Promise<readonly Finding[]>;
}
