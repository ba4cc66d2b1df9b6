// A cluster in which a test deploys models, migrates instances between them, and asks what runs.
import { DEFAULT_TENANT_ID, NO_KEY, partitionOfKey, type Key } from '@grevy/protocol';
import { expect } from 'vitest';
import { publish } from '@grevy/test-support/transcripts/event-steps';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { strangersIn } from './one-definition.js';
import { replayedState } from '@grevy/test-support/engine/replay';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';

export class MigrationScene {
  readonly cluster: TestCluster;

  constructor(partitionCount = 1, limits = {}, featureLevel?: number) {
    // With the driver's constant random number, a `uuid()` that is evaluated again would pass for a kept one.
    let draws = 0;
    const random = () => ((draws += 1) * Math.SQRT2) % 1;
    this.cluster = new TestCluster(partitionCount, limits, undefined, {
      featureLevel,
      environment: { random },
    });
  }

  deploy(...models: readonly string[]): void {
    for (const model of models) {
      const resource = new TextEncoder().encode(modelToXml(model));
      expect(this.cluster.partition(1).deploy([{ resourceName: 'p.bpmn', resource }]).reason).toBeUndefined();
      this.cluster.deliver();
    }
  }

  create(processId: string, variables: object = {}): Key {
    const { record } = this.cluster.partition(1).create(processId, JSON.stringify(variables));
    this.cluster.deliver();
    return record.value.processInstanceKey;
  }

  publish(...words: readonly string[]): void {
    publish(this.cluster, words);
    this.cluster.deliver();
  }

  /** To the latest version of a process, with equal ids mapped. Returns the response. */
  migrate(key: Key, processId: string, fields: object = {}, intent = 'MIGRATE') {
    const partition = this.cluster.partition(partitionOfKey(key));
    const response = partition.send('PROCESS_INSTANCE_MIGRATION', intent, key, {
      processInstanceKey: intent === 'CHECK' ? NO_KEY : key,
      targetProcessDefinitionKey: partition.state.latestProcess(processId, DEFAULT_TENANT_ID).value
        .processDefinitionKey,
      mapsEqualIds: true,
      ...fields,
    });
    this.cluster.deliver();
    for (const each of this.cluster.partitions) {
      expect(strangersIn(each.state)).toEqual([]);
      expect(replayedState(each).tables.dump()).toEqual(each.state.tables.dump());
    }
    return response;
  }

  completeJob(elementId: string, fields: object = {}): void {
    const [key] = this.jobs().find(([, { value }]) => value.elementId === elementId);
    expect(
      this.cluster.partition(partitionOfKey(key)).send('JOB', 'COMPLETE', key, fields).reason,
    ).toBeUndefined();
    this.cluster.deliver();
  }

  jobs() {
    return this.cluster.partitions.flatMap(({ state }) => [...state.jobs.entries()]);
  }

  /** The active instances of a process or an element, oldest first. */
  active(elementId: string): readonly Key[] {
    return this.cluster.partitions
      .flatMap(({ state }) => [...state.elementInstances.entries()])
      .filter(([, { value }]) => value.elementId === elementId)
      .map(([key]) => key)
      .sort();
  }
}
