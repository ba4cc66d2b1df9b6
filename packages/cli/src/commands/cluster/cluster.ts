/**
 * `grevy cluster status|scale|remove|cancel`: shows and changes the configuration of a running cluster through its management
 * port.
 */
import { setTimeout } from 'node:timers/promises';
import type { ChangeResponse, ClusterResponse } from '@grevy/scaling';
import { CLUSTER_POLL_MS, CLUSTER_UNREACHABLE_MS } from '../../limits.js';
import { managementRequest, type ManagementOptions } from '../../management/management-client.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { formatCluster, formatPlan, formatProgress } from './format-cluster.js';

export interface ClusterOptions extends ManagementOptions, OutputOptions {}

export interface StatusOptions extends ClusterOptions {
  readonly wait?: boolean;
}

interface ChangeOptions extends ClusterOptions {
  readonly replicationFactor?: string;
  readonly force?: boolean;
  readonly dryRun?: boolean;
  readonly wait: boolean;
}

export interface ScaleOptions extends ChangeOptions {
  readonly brokers?: string;
  readonly add?: readonly string[];
  readonly partitions?: string;
}

export type RemoveOptions = ChangeOptions;

const CLUSTER = '/actuator/cluster';

export async function showCluster(options: StatusOptions): Promise<void> {
  const current = await clusterOf(options);
  const changeId = options.wait === true ? current.pendingChange?.id : undefined;
  const cluster = changeId === undefined ? current : await completed(changeId, options);
  printResult(options, formatCluster(cluster), cluster);
}

export async function scaleCluster(options: ScaleOptions): Promise<void> {
  if (options.brokers !== undefined && options.add !== undefined) {
    throw new UsageFailure('Use either --brokers or --add.');
  }
  const brokers = { count: countOf(options.brokers, '--brokers'), add: options.add && idsOf(options.add) };
  await change(brokers, countOf(options.partitions, '--partitions'), options);
}

export async function removeBrokers(ids: readonly string[], options: RemoveOptions): Promise<void> {
  await change({ remove: idsOf(ids) }, undefined, options);
}

export async function cancelChange(id: string | undefined, options: ClusterOptions): Promise<void> {
  const changeId = countOf(id, 'The id of a change') ?? (await clusterOf(options)).pendingChange?.id;
  if (changeId === undefined) throw new CommandFailure('No change is in progress.');
  const cluster = await managementRequest<ClusterResponse>(
    options,
    'DELETE',
    `${CLUSTER}/changes/${changeId}`,
  );
  printResult(options, formatCluster(cluster), cluster);
}

async function change(
  brokers: object,
  partitionCount: number | undefined,
  options: ChangeOptions,
): Promise<void> {
  const { dryRun = false, force = false, wait } = options;
  const replicationFactor = countOf(options.replicationFactor, '--replication-factor');
  const body = { brokers, partitions: { count: partitionCount, replicationFactor } };
  const path = `${CLUSTER}?dryRun=${dryRun}&force=${force}`;
  const plan = await managementRequest<ChangeResponse>(options, 'PATCH', path, body);
  if (dryRun) {
    printResult(options, `${formatPlan(plan)}\n\nThis was a dry run: nothing has changed.`, plan);
  } else if (wait) {
    const cluster = await completed(plan.changeId, options);
    printResult(options, formatCluster(cluster), cluster);
  } else {
    printResult(
      options,
      `Change ${plan.changeId} has started. "grevy cluster status" shows its progress.`,
      plan,
    );
  }
}

/**
 * Polls until the cluster change has completed, and shows its progress meanwhile.
 * @throws CommandFailure when the change is cancelled, or the server stays unreachable
 */
async function completed(changeId: number, options: ClusterOptions): Promise<ClusterResponse> {
  const progress = new ProgressLine(options.json !== true);
  try {
    for (;;) {
      const cluster = await clusterAfterRestart(changeId, options);
      const { lastChange, pendingChange } = cluster;
      if (lastChange?.id === changeId && lastChange.status === 'CANCELLED') {
        throw new CommandFailure(
          `Change ${changeId} was cancelled. "grevy cluster status" shows what it has done.`,
        );
      }
      if (lastChange !== undefined && lastChange.id >= changeId) return cluster;
      if (pendingChange !== undefined) progress.show(formatProgress(pendingChange));
      await setTimeout(CLUSTER_POLL_MS);
    }
  } finally {
    progress.clear();
  }
}

/** Reads the state of the cluster, and retries while the server is unreachable, because a change continues after a restart. */
async function clusterAfterRestart(changeId: number, options: ClusterOptions): Promise<ClusterResponse> {
  const deadlineMs = performance.now() + CLUSTER_UNREACHABLE_MS;
  for (;;) {
    try {
      return await clusterOf(options);
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      if (performance.now() > deadlineMs) {
        const advice = `Change ${changeId} goes on; follow it with "grevy cluster status --wait" at another broker.`;
        throw new CommandFailure(`${error.message}\n${advice}`);
      }
      await setTimeout(CLUSTER_POLL_MS);
    }
  }
}

function clusterOf(options: ClusterOptions): Promise<ClusterResponse> {
  return managementRequest<ClusterResponse>(options, 'GET', CLUSTER);
}

/** Parses broker IDs, which may be separated by spaces or by commas. */
function idsOf(texts: readonly string[]): readonly number[] {
  return texts
    .flatMap((text) => text.replace(/,$/, '').split(','))
    .map((text) => wholeNumberOf(text, 'The id of a broker'));
}

function countOf(text: string | undefined, what: string): number | undefined {
  return text === undefined ? undefined : wholeNumberOf(text, what);
}

function wholeNumberOf(text: string, what: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  throw new UsageFailure(`${what} must be a whole number, not '${text}'`);
}
