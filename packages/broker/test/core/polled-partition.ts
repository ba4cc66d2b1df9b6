/** The core of a partition with its batches, and a worker that polls for all variables. */
import { DEFAULT_LIMITS, Engine, EngineState, NO_JOB_STREAMS } from '@grevy/engine';
import { DEFAULT_TENANT_ID, NO_KEY, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import type { PartitionCore } from '../../src/core/partition-core.js';
import { Replay } from '../../src/core/replay.js';
import type { TurnResult } from '../../src/core/turn.js';

const AT = { nowMs: 1_700_000_000_000, monotonicMs: 0 };

const MODELS = [
  `process order
    start: startEvent
    first: serviceTask type=work
    second: serviceTask type=work
    third: serviceTask type=work
    f1: start -> first
    f2: first -> second
    f3: second -> third`,
  `process loop
    start: startEvent
    work: serviceTask type=work loop.inputCollection="=items" loop.outputCollection=results loop.outputElement="=result"
    f1: start -> work`,
];

export const ORDER = JSON.stringify({ id: 1, note: 'ü'.repeat(1_000), items: Array(500).fill('item') });

export function newReplay(): Replay {
  const environment = { partitionId: 1, partitionCount: 1, brokerVersion: '8.3.13', zone: 'UTC' };
  const parts = { limits: DEFAULT_LIMITS, jobStreams: NO_JOB_STREAMS, random: () => 0.5 };
  return new Replay(new Engine(new EngineState(1), { ...environment, ...parts }));
}

export class PolledPartition {
  readonly batches: TurnResult[] = [];
  /** As the worker got them. */
  readonly activations: ValueOf<'JOB_BATCH'>[] = [];
  core: PartitionCore;
  at = AT;

  constructor() {
    this.failOver();
    const resources = MODELS.map((model, index) => ({
      resourceName: `${index}.bpmn`,
      resource: Buffer.from(modelToXml(model)),
    }));
    this.send('DEPLOYMENT', 'CREATE', { resources });
  }

  /** Without the deployment. */
  get logBytes(): number {
    return this.batches.slice(1).reduce((bytes, { payload }) => bytes + payload.length, 0);
  }

  failOver(): void {
    const replay = newReplay();
    for (const batch of this.batches) replay.apply(batch);
    this.core = replay.becomeLeader({ flowControl: 'none' }, this.at);
  }

  offer(valueType: string, intent: string, input: object, key = NO_KEY): void {
    const value = VALUE_TYPES[valueType].value.create(input);
    this.core.offer(
      { partitionId: 1, valueType, intent, key, value, authorizedTenants: [DEFAULT_TENANT_ID] },
      0,
    );
  }

  turn(elapsedMs = () => 0): TurnResult {
    const turn = this.core.turn(this.at, elapsedMs);
    if (turn.recordCount > 0) this.batches.push(turn);
    return turn;
  }

  /** Returns the value of the response. */
  send(valueType: string, intent: string, input: object, key = NO_KEY) {
    this.offer(valueType, intent, input, key);
    const responses = [];
    while (this.core.hasCommands) responses.push(...this.turn().responses);
    return responses[0].record?.value;
  }

  create(bpmnProcessId: string, variables: string) {
    return this.send('PROCESS_INSTANCE_CREATION', 'CREATE', { bpmnProcessId, variables });
  }

  activate(): ValueOf<'JOB_BATCH'> {
    this.activations.push(
      this.send('JOB_BATCH', 'ACTIVATE', { type: 'work', timeout: 1_000, maxJobsToActivate: 3 }),
    );
    return this.activations.at(-1);
  }

  /** Completes the jobs of one poll. Returns whether there were any. */
  work(): boolean {
    const { jobKeys } = this.activate();
    for (const key of jobKeys) this.send('JOB', 'COMPLETE', { variables: `{"result":"of job ${key}"}` }, key);
    return jobKeys.length > 0;
  }

  workUntilDone(): void {
    while (this.work());
  }
}
