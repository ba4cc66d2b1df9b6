/**
 * The server that `grevy dev` runs. The command calls this class directly and not over the network, so it needs no credentials
 * even if authentication is on (ADR 305).
 */
import type { Job, ProblemList } from '@grevy/api';
import type { Caller } from '@grevy/gateway';
import { deployResources, type DeployResources } from '@grevy/gateway/commands/deploy-resources';
import { releaseJobs } from '@grevy/gateway/commands/recover-jobs';
import { readScheduleState } from '@grevy/gateway/commands/schedules';
import type { RunningServer } from '@grevy/gateway/model-check/release/running-server';
import { type Access, DEFAULT_TENANT_ID, type DeploymentValue, FULL_ACCESS } from '@grevy/protocol';
import type { Filter, Query, ReadModel } from '@grevy/read-model';
import { boundModels, formModel, type RestApiOptions } from '@grevy/rest';
import { MAX_LISTED_PROBLEMS, MAX_PROBLEM_GROUPS, MAX_PROBLEM_LAG_MS } from './limits.js';
import type { Server, ServerOptions } from './server-options.js';
import { startListening } from './server.js';

const OWNER: Caller = { access: FULL_ACCESS, gone: false };

export interface JobRelease {
  readonly released: number;
  /** The workers whose jobs were not released, because they are still connected. */
  readonly kept: readonly { readonly worker: string; readonly jobType: string }[];
}

export class DevelopmentServer {
  private constructor(
    readonly running: Server,
    private readonly api: RestApiOptions,
    private readonly readModel: ReadModel,
    private readonly maskedVariables: readonly string[],
  ) {}

  static async start(options: ServerOptions): Promise<DevelopmentServer> {
    const served: RestApiOptions[] = [];
    // The server gets only one gateway process, because this class could not see the job polls of other gateway processes.
    const gateway = { ...options.gateway, processes: 1 };
    // Developers add and drop exporters all the time, and should not have to confirm that.
    const { partitions } = options.broker ?? {};
    const exporting = { ...partitions?.exporting, forgetsMissing: true };
    const broker = { ...options.broker, partitions: { ...partitions, exporting } };
    const running = await startListening(
      { ...options, gateway, broker },
      { onRestApi: (api) => served.push(api) },
    );
    const [api] = served;
    if (api?.readModel !== undefined)
      return new DevelopmentServer(running, api, api.readModel, options.rest?.maskedVariables ?? []);
    await running.stop();
    throw new Error('The settings switch off the REST API or the read model, and grevy dev needs both.');
  }

  async deploy(files: DeployResources['files']): Promise<DeploymentValue> {
    const request = { files, tenantId: DEFAULT_TENANT_ID };
    const services = { ...this.api.gateway, reader: this.api.gateway.reader.withoutThreads() };
    return (await deployResources.execute(request, OWNER, services)).deployment;
  }

  get instances(): RunningServer {
    const { readModel, api } = this;
    return {
      versions: async () => {
        await this.#catchUp();
        return readModel.ask('running-versions', { tenantId: DEFAULT_TENANT_ID }, FULL_ACCESS);
      },
      modelsOf: (key) => boundModels(key, readModel, api.gateway, OWNER),
      formOf: (key) => formModel(key, readModel, OWNER),
      scheduleOf: (bpmnProcessId) =>
        readScheduleState({ tenantId: DEFAULT_TENANT_ID, bpmnProcessId }, OWNER, api.gateway),
      statesOf: (processDefinitionKey, request) =>
        readModel.ask('instance-states', { processDefinitionKey, ...request }, FULL_ACCESS),
    };
  }

  /** Returns whether the stored user has another password than the given one, and false if the user does not exist. */
  async hasOtherPassword(username: string, password: string): Promise<boolean> {
    const { identity, passwords } = this.api.gateway;
    const user = (await identity.current()).users.find((each) => each.username === username);
    return user !== undefined && !(await passwords.verify(password, user.passwordHash));
  }

  problems(): Promise<ProblemList> {
    return this.api.listProblems(this.readModel, this.#maskedAccess);
  }

  async polledJobTypes(): Promise<ReadonlySet<string>> {
    return new Set((await this.api.listWorkers()).map(({ jobType }) => jobType));
  }

  /** Returns the newest jobs that have failed at least once, even if a retry has succeeded since. */
  async failedJobs(): Promise<readonly Job[]> {
    const filter: Filter = {
      kind: 'field',
      field: 'failedAttempts',
      comparison: { operator: '$gt', value: 0 },
    };
    const query: Query = {
      filter,
      sort: [{ field: 'creationTime', order: 'DESC' }],
      page: { kind: 'offset', from: 0, limit: MAX_LISTED_PROBLEMS },
      maxTotal: MAX_LISTED_PROBLEMS,
    };
    return (await this.readModel.search('jobs', query, this.#maskedAccess)).items;
  }

  /**
   * Releases the active jobs of workers that have disconnected. A worker with an open stream or poll belongs to another program,
   * and keeps its jobs.
   */
  async releaseAbandonedJobs(): Promise<JobRelease> {
    const { gateway } = this.api;
    await this.#catchUp();
    const queues = await this.readModel.ask('job-queues', { limit: MAX_PROBLEM_GROUPS }, FULL_ACCESS);
    const polls = gateway.longPolling.waitingByType();
    const streams = gateway.jobStreams.all().map(({ spec }) => spec);
    const kept: JobRelease['kept'][number][] = [];
    let released = 0;
    for (const { holder: worker, jobType } of queues) {
      if (worker === null) continue;
      const isStreaming = streams.some((each) => each.jobType === jobType && each.worker === worker);
      if (isStreaming || (polls.get(jobType) ?? 0) > 0) kept.push({ worker, jobType });
      else released += await releaseJobs.execute({ worker, jobType }, OWNER, gateway);
    }
    return { released, kept };
  }

  /** Error messages are printed, so they are masked like those in the server's log. */
  get #maskedAccess(): Access {
    return { ...FULL_ACCESS, maskedVariables: this.maskedVariables };
  }

  async #catchUp(): Promise<void> {
    for (const { partitionId, position } of await this.api.server.partitions(true))
      await this.readModel.reached(partitionId, position, MAX_PROBLEM_LAG_MS);
  }
}
