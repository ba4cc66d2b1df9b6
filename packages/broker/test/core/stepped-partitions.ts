// Leading cores that run one turn at a time, so that a test can act while the engine is busy. Each turn processes one command.
import { DEFAULT_LIMITS, Engine, EngineState, NO_JOB_STREAMS } from '@grevy/engine';
import { decodeRecords, DEFAULT_TENANT_ID, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { Replay } from '../../src/core/replay.js';
import { TURN_MS } from '../../src/limits.js';

const MAX_TURNS = 50_000;
const TICK_MS = 100;

export class SteppedPartitions {
  readonly cores;
  readonly records = [];
  readonly tasks = [];
  /** Of the first partition, which gets all requests. */
  readonly log = [];
  readonly responses = new Map();
  batchMs = TURN_MS;
  at = { nowMs: 1_700_000_000_000, monotonicMs: 0 };
  #seed = 1;

  constructor(
    model: string,
    private readonly options: {
      limits?: object;
      partitionCount?: number;
      settings?: object;
    } = {},
  ) {
    this.cores = Array.from({ length: options.partitionCount ?? 1 }, (_, index) =>
      this.lead(new Replay(this.newEngine(index + 1))),
    );
    const resources = [{ resourceName: 'p.bpmn', resource: Buffer.from(modelToXml(model)) }];
    this.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources });
    this.rest();
  }

  newEngine(partitionId = 1) {
    return new Engine(new EngineState(partitionId), {
      partitionId,
      partitionCount: this.options.partitionCount ?? 1,
      brokerVersion: '8.3.13',
      limits: { ...DEFAULT_LIMITS, ...this.options.limits },
      jobStreams: NO_JOB_STREAMS,
      zone: 'UTC',
      random: () => (this.#seed = (this.#seed * 48_271) % 2_147_483_647) / 2_147_483_647,
    });
  }

  lead(replay: Replay) {
    return replay.becomeLeader({ flowControl: 'none', ...this.options.settings }, this.at);
  }

  /** Replaces the leader of the first partition with one that has replayed the log. */
  restart(): void {
    const replay = new Replay(this.newEngine());
    for (const turn of this.log) if (turn.recordCount > 0) replay.apply(turn);
    this.cores[0] = this.lead(replay);
  }

  rows(tableOf) {
    return this.cores.flatMap(({ engine }) =>
      [...tableOf(engine.state).entries()].map(([key, row]) => ({ ...row, key })),
    );
  }

  get incidents() {
    return this.rows((state) => state.incidents);
  }

  count(intent: string, elementId: string): number {
    return this.records.filter((each) => each.intent === intent && each.value.elementId === elementId).length;
  }

  offer(valueType, intent, key, input = {}) {
    const value = VALUE_TYPES[valueType].value.create(input);
    return this.cores[0].offer(
      { partitionId: 1, valueType, intent, key, value, authorizedTenants: [DEFAULT_TENANT_ID] },
      0,
    );
  }

  /** Runs until the request is answered. */
  send(valueType, intent, key, input = {}) {
    const { requestId, message } = this.offer(valueType, intent, key, input);
    if (requestId === undefined) throw new Error(message);
    this.responses.delete(requestId);
    const turns = this.runUntil(() => this.responses.has(requestId));
    const { record, reason } = this.responses.get(requestId);
    if (record === undefined) throw new Error(reason);
    return { ...record.value, turns };
  }

  create(bpmnProcessId: string, variables = {}) {
    return this.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
      bpmnProcessId,
      variables: JSON.stringify(variables),
    });
  }

  rest(): void {
    this.runUntil(() => this.cores.every((core) => (core.dueInMs(this.at) ?? Infinity) > 5 * TICK_MS));
  }

  /** Returns the number of turns. */
  runUntil(isDone: () => boolean): number {
    for (let turns = 0; turns < MAX_TURNS; turns += 1) {
      if (isDone()) return turns;
      const due = this.cores.filter((core) => core.dueInMs(this.at) === 0);
      if (due.length === 0)
        this.at = { nowMs: this.at.nowMs + TICK_MS, monotonicMs: this.at.monotonicMs + TICK_MS };
      for (const core of due) this.turn(core);
    }
    throw new Error('The partitions do not get there');
  }

  turn(core = this.cores[0]): void {
    let readings = 0;
    const turn = core.turn(this.at, () => readings++ * this.batchMs);
    core.committed(core.lastPosition, 0);
    if (core.partitionId === 1) this.log.push(turn);
    for (const record of decodeRecords(turn.payload)) this.records.push(record);
    if (turn.exceptions.length > 0) throw turn.exceptions[0].error;
    for (const response of turn.responses) this.responses.set(response.requestId, response);
    for (const task of turn.postCommitTasks) {
      if (task.kind === 'send-command')
        this.cores[task.command.partitionId - 1].receive([task.command], this.at);
      else this.tasks.push(task);
    }
  }
}
