/**
 * Finds the workers of all gateways, which no log knows. A cluster has no list of its standalone gateways, so a survey is published
 * to everybody and awaits nobody: its responses count from the next survey on.
 */
import { WORKER_GONE_MS } from '@grevy/api/worker-presence';
import type { BrokerRequests } from '@grevy/cluster';
import type { GatewayServices, SeenWorker } from '@grevy/gateway';
import { FULL_ACCESS } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { KEPT_WORKER_SURVEYS } from '../limits.js';

export interface SurveyedWorker extends Pick<SeenWorker, 'jobType' | 'worker' | 'tenantIds' | 'processIds'> {
  /** By the clock of its gateway. A worker that is full does not poll. */
  readonly isPolling?: boolean;
}

type Gateway = Pick<GatewayServices, 'longPolling'>;
type Cluster = Pick<BrokerRequests, 'publish' | 'onNotification' | 'member'>;

interface Survey {
  readonly jobTypes: readonly string[];
  readonly asker: string;
}

/** Each worker is a message of its own, so that no response exceeds the size limit of NATS. */
export function respondToWorkerSurveys(cluster: Cluster, gateway: Gateway): void {
  cluster.onNotification((survey) => {
    const { jobTypes, asker } = survey as Survey;
    if (asker === cluster.member) return;
    for (const worker of workersOf(gateway, jobTypes)) cluster.publish(worker, `workers.${asker}`);
  }, 'workers');
}

export class WorkerSurvey {
  /** The responses to the latest surveys, newest first. A gateway that misses one survey therefore keeps its workers. */
  #responses: readonly SurveyedWorker[][] = [];

  constructor(
    private readonly gateway: Gateway,
    private readonly cluster: Cluster | undefined,
  ) {
    cluster?.onNotification(
      (worker) => this.#responses[0]?.push(worker as SurveyedWorker),
      `workers.${cluster.member}`,
    );
  }

  workers(jobTypes: readonly string[]): readonly SurveyedWorker[] {
    const { cluster, gateway } = this;
    this.#responses = [[], ...this.#responses.slice(0, KEPT_WORKER_SURVEYS)];
    if (jobTypes.length > 0)
      cluster?.publish({ jobTypes, asker: cluster.member } satisfies Survey, 'workers');
    return [...workersOf(gateway, jobTypes), ...this.#responses.flat()];
  }
}

function workersOf({ longPolling }: Gateway, jobTypes: readonly string[]): readonly SurveyedWorker[] {
  const wanted = new Set(jobTypes);
  const nowMs = SYSTEM_RUNTIME.now();
  return longPolling.workers
    .of(FULL_ACCESS)
    .filter(({ jobType }) => wanted.has(jobType))
    .map(({ jobType, worker, tenantIds, processIds, lastAskedMs, waitsUntilMs }) => {
      const isPolling = Math.max(waitsUntilMs, lastAskedMs + WORKER_GONE_MS) > nowMs;
      return { jobType, worker, tenantIds, processIds, isPolling };
    });
}
