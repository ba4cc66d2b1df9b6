/** What the check of one kind of problem gets, and what it returns. */
import type { ListedProblem } from '@grevy/api';
import type { ProblemKind } from '@grevy/protocol';
import type { ProblemGroup, Queries } from '@grevy/read-model';
import type { WorkerSurvey } from '../cluster/worker-survey.js';

/** A problem without its error message, which is read later and masked for its reader. */
export interface Finding extends Omit<ListedProblem, 'kind' | 'errorMessage' | 'processInstanceKey'> {
  /** Identifies the problem within its kind. Alerts store it. It may be a hash of a masked value, so it is never sent. */
  readonly key: string;
  /** The incident or the job whose error message stands for all. */
  readonly incidentKey?: string | undefined;
  readonly jobKey?: string | undefined;
  /** Why it is unknown whether this is a problem. */
  readonly doubt?: string | undefined;
}

export type ProblemQueryName = {
  [Name in keyof Queries]: Queries[Name]['result'] extends readonly ProblemGroup[] ? Name : never;
}[keyof Queries];

export interface CheckContext {
  /** The engine's time. */
  readonly nowMs: number;
  /** The kinds that are checked together with this one. */
  readonly kinds: readonly ProblemKind[];
  /** Queries all tenants and processes. */
  readonly ask: <Name extends ProblemQueryName>(
    name: Name,
    query: Omit<Queries[Name]['query'], 'limit'>,
  ) => Promise<Queries[Name]['result']>;
  readonly survey: Pick<WorkerSurvey, 'workers'>;
}

export interface ProblemCheck {
  /** An older broker knows neither the queries nor the stored alerts of a newer kind. */
  readonly featureLevel?: number;
  /** The incidents in a lagging read model have happened, whereas its jobs and instances may have ended in time. */
  readonly toleratesLag?: true;
  readonly find: (context: CheckContext) => Promise<readonly Finding[]>;
}
