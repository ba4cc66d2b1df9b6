// A process instance that a test operates with the steps of transcripts, and whose state it reads instead of its records.
import { expect } from 'vitest';
import type { EngineLimits } from '../../engine/src/index.js';
import { TranscriptPlayer } from '../transcripts/transcript.js';
import { replayedState } from './replay.js';

export class OperatedInstance {
  readonly #player: TranscriptPlayer;

  /** Deploys the models, each of which has one process, and creates an instance of `p`. */
  constructor(models: readonly string[], limits: Partial<EngineLimits> = {}) {
    const blocks = models.map((text, index) => ({ kind: 'model' as const, name: `m${index}.bpmn`, text }));
    this.#player = new TranscriptPlayer(blocks, 1, limits);
    this.play(...blocks.map(({ name }) => `deploy ${name}`), 'create p');
  }

  get driver() {
    return this.#player.cluster.partition(1);
  }

  /** Every step must be accepted, and the log must replay to the same state. */
  play(...steps: readonly string[]): this {
    for (const step of steps) expect(this.answerTo(step), step).not.toMatch(/^< [A-Z_]+ "/);
    expect(replayedState(this.driver).tables.dump()).toEqual(this.driver.state.tables.dump());
    return this;
  }

  answerTo(step: string): string {
    return this.#player.play(step).at(-1) ?? '';
  }

  /** Migrates the instance of `p` to the newest version of a process, with equal ids mapped. */
  migrateTo(processId: string, from = 'p') {
    const { state } = this.driver;
    const [, { key }] = [...state.elementInstances.entries()].find(
      ([, { value }]) => value.elementId === from,
    );
    return this.driver.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', key, {
      processInstanceKey: key,
      targetProcessDefinitionKey: state.latestProcess(processId, '<default>').value.processDefinitionKey,
      mappingInstructions: [],
      mapsEqualIds: true,
    });
  }

  /** The ids of all element instances, sorted. */
  get elements(): string[] {
    return [...this.driver.state.elementInstances.entries()].map(([, { value }]) => value.elementId).sort();
  }

  /** The types of all jobs, sorted. */
  get jobs(): string[] {
    return [...this.driver.state.jobs.entries()].map(([, { value }]) => value.type).sort();
  }

  /** How many element instances, jobs, user tasks, incidents and variables the engine holds. */
  get entityCount(): number {
    const { elementInstances, jobs, userTasks, incidents, variables } = this.driver.state;
    return elementInstances.size + jobs.size + userTasks.native.size + incidents.size + variables.size;
  }

  /** The events of a value type and intent. */
  events(valueType: string, intent: string) {
    return this.driver.records.filter(
      (record) => record.recordType === 'EVENT' && record.valueType === valueType && record.intent === intent,
    );
  }
}
