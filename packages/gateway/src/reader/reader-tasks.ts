/**
 * The parsing and evaluation tasks that a gateway runs for callers. Inputs and results are plain data, so they can cross threads.
 */
import type { BoundModel } from '@grevy/api';
import { type FeelRuntime, STEPS_PER_MS } from '@grevy/feel';
import { checkModels } from '../model-check/check-models.js';
import type { LocalFile } from '../model-check/read-models.js';
import { checkReport } from '../model-check/report.js';
import type { ModelFile } from '../model-warnings/model-warnings.js';
import { withPlaces } from '../model-warnings/rejection-places.js';
import { evaluateExpression, type ExpressionOutcome, type ExpressionRequest } from './evaluate-expression.js';
import { findLinks, type Link } from '../model-check/release/linked-models.js';
import {
  checkMigratedData,
  type MigratedInstances,
  type MigratedData,
} from '../model-check/release/migration-target.js';
import { planRestart, type RestartInput, type RestartPlan } from '../restart/plan-restart.js';
import { screenDeployment, type Screening } from './screen-deployment.js';

interface Signatures {
  screenDeployment: { input: readonly ModelFile[]; result: Screening };
  placeErrors: { input: { readonly reason: string; readonly files: readonly ModelFile[] }; result: string };
  /** Returns the report as JSON, because a string is copied between threads much faster than thousands of objects. */
  checkModels: { input: readonly LocalFile[]; result: string };
  evaluateExpression: { input: ExpressionRequest; result: ExpressionOutcome };
  findLinks: { input: Pick<BoundModel, 'id' | 'base64'>; result: readonly Link[] };
  checkMigratedData: { input: MigratedInstances; result: readonly MigratedData[] };
  planRestart: { input: RestartInput; result: RestartPlan };
}

export type TaskName = keyof Signatures;
export type InputOf<Name extends TaskName> = Signatures[Name]['input'];
export type ResultOf<Name extends TaskName> = Signatures[Name]['result'];

export interface ReaderTask<Name extends TaskName = TaskName> {
  readonly name: Name;
  readonly input: InputOf<Name>;
  readonly clock: Pick<FeelRuntime, 'nowMs' | 'zone'>;
  readonly expressionTimeoutMs?: number | undefined;
}

const TASKS: { readonly [Name in TaskName]: (input: InputOf<Name>, runtime: FeelRuntime) => ResultOf<Name> } =
  {
    screenDeployment,
    placeErrors: ({ reason, files }) => withPlaces(reason, files),
    checkModels: (files, runtime) => {
      const report = checkReport(checkModels(files, runtime));
      return JSON.stringify({ ok: report.summary.errors === 0, ...report });
    },
    evaluateExpression,
    findLinks,
    checkMigratedData,
    planRestart,
  };

export function runTask<Name extends TaskName>(
  { name, input, clock, expressionTimeoutMs }: ReaderTask<Name>,
  random: () => number,
): ResultOf<Name> {
  // The timeout applies only to expressions, because parsing models has its own budget.
  const hasTimeout = name === 'evaluateExpression' && expressionTimeoutMs !== undefined;
  return TASKS[name](input, {
    ...clock,
    random,
    ...(hasTimeout && { budget: { steps: expressionTimeoutMs * STEPS_PER_MS } }),
  });
}
