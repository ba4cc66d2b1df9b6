/**
 * A workload of jobs under a job policy, with a polling worker, a streaming worker, and an operator who cancels, suspends and
 * migrates the instances. It checks that the logs never show more active jobs or activations than the policy allows, that every
 * job ends, and that afterwards the whole `maxActive` limit can still be used.
 */
import type { GrevyClient } from '@grevy/client';
import { givenKey, type Caller, type GatewayServices } from '@grevy/gateway';
import { changeJobPolicy } from '@grevy/gateway/commands/change-job-policy';
import { migrateProcessInstance } from '@grevy/gateway/commands/migrate-process-instance';
import {
  resumeProcessInstance,
  suspendProcessInstance,
} from '@grevy/gateway/commands/suspend-process-instance';
import { FULL_ACCESS, keyToText, type AnyRecord, type Key } from '@grevy/protocol';
import { freesSlot } from './job-slots.js';
import { oneTask } from './simulated-broadcaster.js';
import type { SimulatedProcess } from './simulated-process.js';

const TYPE = 'limited';
const RATE = { activations: 3, periodMs: 2000 };
const CALLER: Caller = { access: FULL_ACCESS, gone: false };
const LONGEST_WORK_MS = 1500;
const LONGEST_PAUSE_MS = 6000;
const LONGEST_WAIT_MS = 150_000;

const modelOf = (id: string) => ({
  name: `${id}.bpmn`,
  content: oneTask(id, TYPE),
});

export class LimitedJobs {
  readonly #maxActive: number;
  #targetKey = '';
  #keepsJobs = false;

  /**
   * Creates the workload.
   * @param records the records of all partitions, to which the simulation keeps appending
   */
  constructor(
    private readonly client: GrevyClient,
    private readonly services: GatewayServices,
    private readonly process: SimulatedProcess,
    private readonly records: readonly AnyRecord[],
  ) {
    this.#maxActive = process.random() < 0.5 ? 1 : 2;
  }

  /** Deploys the models, sets the policies and opens the workers. It must be called while no faults are injected. */
  async start(): Promise<void> {
    const { client, process } = this;
    const { deployments } = await client.deployResource({ resources: [modelOf('migrated'), modelOf(TYPE)] });
    this.#targetKey = deployments[0]?.process?.processDefinitionKey ?? '';
    const policy = { intent: 'SET', tenantId: '', jobType: TYPE } as const;
    await changeJobPolicy.execute(
      { ...policy, maxActive: this.#maxActive, rate: RATE },
      CALLER,
      this.services,
    );
    await changeJobPolicy.execute(
      { ...policy, processDefinitionId: 'migrated', maxActive: 1 },
      CALLER,
      this.services,
    );
    for (const stream of [false, true]) {
      client.openWorker({
        type: TYPE,
        stream,
        timeoutMs: 10_000,
        autoComplete: false,
        onError: () => undefined,
        handler: async ({ key }) => {
          await process.sleep(process.random() * LONGEST_WORK_MS);
          while (this.#keepsJobs) await process.sleep(LONGEST_WORK_MS);
          await client.completeJob({ jobKey: key }).catch(() => undefined);
        },
      });
    }
  }

  /** Creates and disturbs instances while `goesOn` returns true. Failed calls are ignored, because only the logs are checked. */
  async workWhile(goesOn: () => boolean): Promise<void> {
    while (goesOn()) {
      await Promise.allSettled([1, 2, 3].map(() => this.#createAndDisturb()));
      await this.process.sleep(this.process.random() * LONGEST_PAUSE_MS);
    }
  }

  /**
   * Runs the final checks. It must be called after the faults have ended.
   * @throws {Error} if a check fails
   */
  async conclude(): Promise<void> {
    // All open instances are resumed again, because an earlier resumption may have been lost.
    await Promise.allSettled([...this.#readLogs().open.values()].map((key) => this.#resume(keyToText(key))));
    await this.#until('A limited job does not end.', () => this.#readLogs().open.size === 0);
    this.#keepsJobs = true;
    for (let count = 0; count < this.#maxActive; count++)
      await this.client.createProcessInstance({ bpmnProcessId: TYPE });
    await this.#until('A slot of the limit is lost.', () => this.#readLogs().active.size === this.#maxActive);
    this.#keepsJobs = false;
  }

  async #createAndDisturb(): Promise<void> {
    const { client, services, process } = this;
    const { processInstanceKey: key } = await client.createProcessInstance({ bpmnProcessId: TYPE });
    const processInstanceKey = givenKey(key);
    await process.sleep(process.random() * LONGEST_WORK_MS);
    const choice = process.random();
    if (choice < 0.2) {
      await client.cancelProcessInstance({ processInstanceKey: key });
    } else if (choice < 0.4) {
      const plan = {
        targetProcessDefinitionKey: givenKey(this.#targetKey),
        mappingInstructions: [],
        mapsEqualIds: true,
      };
      await migrateProcessInstance.execute({ processInstanceKey, ...plan }, CALLER, services);
    } else if (choice < 0.6) {
      await suspendProcessInstance.execute({ processInstanceKey }, CALLER, services);
      await process.sleep(process.random() * LONGEST_PAUSE_MS);
      await this.#resume(key);
    }
  }

  #resume(key: string): Promise<unknown> {
    return resumeProcessInstance.execute({ processInstanceKey: givenKey(key) }, CALLER, this.services);
  }

  async #until(problem: string, holds: () => boolean): Promise<void> {
    for (let waitedMs = 0; !holds(); waitedMs += 1000) {
      if (waitedMs >= LONGEST_WAIT_MS) throw new Error(problem);
      await this.process.sleep(1000);
    }
  }

  /**
   * Checks the limits against the logs, and returns the open and the active jobs. All brokers share one clock, so timestamps
   * order the records of different partitions.
   */
  #readLogs(): { readonly open: ReadonlyMap<Key, Key>; readonly active: ReadonlySet<Key> } {
    const open = new Map<Key, Key>();
    const active = new Set<Key>();
    const migrated = new Set<Key>();
    const activationsMs: number[] = [];
    const events = this.records
      .filter(({ recordType, value }) => recordType === 'EVENT' && 'type' in value && value.type === TYPE)
      .sort((one, other) => one.timestamp - other.timestamp);
    for (const { valueType, intent, key, value, timestamp } of events) {
      if (valueType === 'JOB' && intent === 'CREATED') open.set(key, value.processInstanceKey);
      if (intent === 'COMPLETED' || intent === 'CANCELED') open.delete(key);
      if (intent === 'MIGRATED') migrated.add(key);
      if (freesSlot(intent)) active.delete(key);
      for (const jobKey of valueType === 'JOB_BATCH' ? value.jobKeys : []) {
        if (active.add(jobKey).size > this.#maxActive)
          throw new Error(`Job ${keyToText(jobKey)} exceeds maxActive.`);
        if (timestamp - (activationsMs.at(-RATE.activations) ?? 0) < RATE.periodMs)
          throw new Error(`Job ${keyToText(jobKey)} exceeds the rate.`);
        activationsMs.push(timestamp);
      }
      if ([...active].filter((each) => migrated.has(each)).length > 1)
        throw new Error(
          `The record with the key ${keyToText(key)} exceeds maxActive of the migration's target.`,
        );
    }
    return { open, active };
  }
}
