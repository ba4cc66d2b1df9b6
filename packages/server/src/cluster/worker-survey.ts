/**
 * Finds the job workers that are connected to any gateway. The log has no record of them, and the cluster has no list of its
 * standalone gateways. So a survey is broadcast, and collects responses for a fixed time. A late response is used by the next
 * surveys.
 */
import { WORKER_GONE_MS } from '@grevy/api/worker-presence';
import type { BrokerRequests } from '@grevy/cluster';
import type { GatewayServices, SeenWorker } from '@grevy/gateway';
import { FULL_ACCESS, type JobStreamSpec, type Runtime } from '@grevy/protocol';
import { WORKER_SURVEY } from '../limits.js';

export interface SurveyedWorker extends Pick<SeenWorker, 'jobType' | 'worker' | 'tenantIds' | 'processIds'> {
  /** Whether the worker has polled recently, by its gateway's clock. A worker at full capacity does not poll. */
  readonly isPolling?: boolean;
  readonly isStream?: true;
}

interface WorkerSurveyOptions {
  readonly gateway: Pick<GatewayServices, 'longPolling' | 'jobStreams'>;
  /** The local broker, which knows the job streams of all gateways, because every gateway opens its streams at every broker. */
  readonly broker?: { readonly jobStreams: Iterable<JobStreamSpec> };
  readonly cluster?: Pick<BrokerRequests, 'publish' | 'onNotification' | 'member'> | undefined;
  readonly runtime: Runtime;
}

interface Survey {
  /** The job types to survey, or undefined for all types. */
  readonly jobTypes: readonly string[] | undefined;
  readonly asker: string;
}

/** Surveys the workers of the cluster. It also responds to the surveys of other members, so a server has only one instance. */
export class WorkerSurvey {
  /** The responses, keyed by the JSON of the worker. All times are monotonic. */
  readonly #responses = new Map<string, { readonly worker: SurveyedWorker; readonly atMs: number }>();
  #latest:
    | {
        readonly jobTypes: ReadonlySet<string> | undefined;
        readonly atMs: number;
        readonly ended: Promise<void>;
      }
    | undefined;

  constructor(private readonly options: WorkerSurveyOptions) {
    const { cluster, runtime } = options;
    cluster?.onNotification((survey) => {
      const { jobTypes, asker } = survey as Survey;
      if (asker === cluster.member) return;
      // Each worker is a message of its own, so that no response exceeds the size limit of NATS.
      for (const worker of ofTypes(this.#ownWorkers(), jobTypes)) cluster.publish(worker, `workers.${asker}`);
    }, 'workers');
    cluster?.onNotification(
      (worker) =>
        this.#responses.set(JSON.stringify(worker), {
          worker: worker as SurveyedWorker,
          atMs: runtime.monotonicMs(),
        }),
      `workers.${cluster.member}`,
    );
  }

  async workers(jobTypes?: readonly string[]): Promise<readonly SurveyedWorker[]> {
    await this.#survey(jobTypes);
    const others = [...this.#responses.values()].map(({ worker }) => worker);
    return ofTypes([...this.#ownWorkers(), ...others], jobTypes);
  }

  async #survey(jobTypes: Survey['jobTypes']): Promise<void> {
    const { cluster, runtime } = this.options;
    if (cluster === undefined) return;
    const [latest, nowMs] = [this.#latest, runtime.monotonicMs()];
    if (
      latest &&
      nowMs - latest.atMs < WORKER_SURVEY.reusedMs &&
      (jobTypes?.every((type) => latest.jobTypes?.has(type)) ?? latest.jobTypes === undefined)
    )
      return latest.ended;
    for (const [id, { atMs }] of this.#responses)
      if (nowMs - atMs > WORKER_SURVEY.keptMs) this.#responses.delete(id);
    cluster.publish({ jobTypes, asker: cluster.member } satisfies Survey, 'workers');
    const ended = new Promise<void>((resolve) => runtime.after(WORKER_SURVEY.waitMs, resolve));
    this.#latest = { jobTypes: jobTypes && new Set(jobTypes), atMs: nowMs, ended };
    return ended;
  }

  #ownWorkers(): readonly SurveyedWorker[] {
    const { gateway, broker, runtime } = this.options;
    const polls = gateway.longPolling.workers.of(FULL_ACCESS).map((seen) => ({
      ...reachOf(seen),
      isPolling: Math.max(seen.waitsUntilMs, seen.lastAskedMs + WORKER_GONE_MS) > runtime.now(),
    }));
    const specs = broker?.jobStreams ?? gateway.jobStreams.all().map(({ spec }) => spec);
    const streams = [...specs].map((spec): SurveyedWorker => ({ ...reachOf(spec), isStream: true }));
    return [...polls, ...streams];
  }
}

function ofTypes(
  workers: readonly SurveyedWorker[],
  jobTypes: Survey['jobTypes'],
): readonly SurveyedWorker[] {
  const wanted = new Set(jobTypes);
  return jobTypes === undefined ? workers : workers.filter(({ jobType }) => wanted.has(jobType));
}

function reachOf({ jobType, worker, tenantIds, processIds }: SurveyedWorker): SurveyedWorker {
  return { jobType, worker, tenantIds, processIds };
}
