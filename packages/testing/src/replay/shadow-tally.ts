/** Counts the outcomes of a shadow run by process and cause. Its size does not depend on the number of instances. */
import { keyToText, type AnyRecord, type Key } from '@grevy/protocol';
import type { DifferenceExample, ShadowCounts, ShadowProcess, UncomparedPart } from './shadow-report.js';
import { MAX_REPORTED_CAUSES, MAX_REPORTED_EXAMPLES } from '../limits.js';
import { timeOf } from './replayer/compared-events.js';
import type { Difference, NotCompared, Outcome, Place } from './replayer/outcome.js';

type Counts = { -readonly [Name in keyof ShadowCounts]: number };

interface ProcessTally {
  readonly processId: string;
  readonly tenantId: string;
  readonly counts: Counts;
  readonly causes: Map<
    string,
    { summary: string; processId: string; elementId: string; count: number; examples: DifferenceExample[] }
  >;
  readonly obstacles: Map<string, { reason: string; count: number; processInstanceKeys: string[] }>;
  readonly notCompared: Map<string, UncomparedPart>;
}

export interface TalliedInstance {
  readonly rootKey: Key;
  readonly bpmnProcessId: string;
  readonly tenantId: string;
  readonly events: readonly AnyRecord[];
}

const noCounts = (): Counts => ({
  alike: 0,
  different: 0,
  notRepeated: 0,
  incomplete: 0,
  running: 0,
  withRecordedResults: 0,
});

export class ShadowTally {
  readonly total = noCounts();
  /**
   * For each process definition key, the BPMN element at which a replayed instance differed from its recording. It covers only
   * the instances that the report shows as examples.
   */
  readonly examplePlaces = new Map<Key, Place>();
  readonly #processes = new Map<string, ProcessTally>();

  add(instance: TalliedInstance, outcome: Outcome | 'incomplete'): void {
    const { bpmnProcessId: processId, tenantId } = instance;
    const id = `${tenantId} ${processId}`;
    const process = this.#processes.get(id) ?? {
      processId,
      tenantId,
      counts: noCounts(),
      causes: new Map(),
      obstacles: new Map(),
      notCompared: new Map(),
    };
    this.#processes.set(id, process);
    const count = (name: keyof Counts): void => {
      process.counts[name]++;
      this.total[name]++;
    };
    if (outcome === 'incomplete') count('incomplete');
    else if (outcome.verdict === 'alike') {
      count('alike');
      if (outcome.isRunning) count('running');
      if (outcome.hasRecordedResults) count('withRecordedResults');
      addNotCompared(process, outcome.notCompared);
    } else if (outcome.verdict === 'different') {
      count('different');
      this.#addDifference(process, instance, outcome);
    } else {
      count('notRepeated');
      addObstacle(process, instance, outcome.reason);
    }
  }

  processes(): readonly ShadowProcess[] {
    const byCount = <T extends { count: number }>(items: Iterable<T>): T[] =>
      [...items].sort((one, other) => other.count - one.count);
    return [...this.#processes.values()]
      .map(({ processId, tenantId, counts, causes, obstacles, notCompared }) => ({
        ...{ processId, tenantId, ...counts },
        causes: byCount(causes.values()),
        obstacles: byCount(obstacles.values()),
        notCompared: byCount(notCompared.values()),
      }))
      .sort(
        (one, other) =>
          other.different - one.different ||
          other.notRepeated - one.notRepeated ||
          one.processId.localeCompare(other.processId),
      );
  }

  #addDifference({ causes }: ProcessTally, instance: TalliedInstance, difference: Difference): void {
    const { place, summary } = difference;
    const id = `${place.bpmnProcessId} ${place.elementId} ${summary}`;
    const isListed = causes.has(id) || causes.size < MAX_REPORTED_CAUSES;
    const named = isListed
      ? { summary, processId: place.bpmnProcessId, elementId: place.elementId }
      : OTHER_CAUSES;
    const cause = causes.get(isListed ? id : '') ?? { ...named, count: 0, examples: [] };
    causes.set(isListed ? id : '', cause);
    if (++cause.count > MAX_REPORTED_EXAMPLES) return;
    cause.examples.push(exampleOf(instance, difference));
    this.examplePlaces.set(place.processDefinitionKey, place);
  }
}

const OTHER_CAUSES = { summary: 'Further causes', processId: '', elementId: '' };

function addObstacle({ obstacles }: ProcessTally, { rootKey }: TalliedInstance, given: string): void {
  const reason = obstacles.has(given) || obstacles.size < MAX_REPORTED_CAUSES ? given : 'Further reasons.';
  const obstacle = obstacles.get(reason) ?? { reason, count: 0, processInstanceKeys: [] };
  obstacles.set(reason, obstacle);
  if (++obstacle.count <= MAX_REPORTED_EXAMPLES) obstacle.processInstanceKeys.push(keyToText(rootKey));
}

function addNotCompared({ notCompared, processId }: ProcessTally, parts: readonly NotCompared[]): void {
  const further = { processId, elementId: processId, subject: 'further values', reason: 'see above' };
  const counted = new Set<string>();
  for (const { place, subject, reason } of parts) {
    const given = { processId: place.bpmnProcessId, elementId: place.elementId, subject, reason };
    const part =
      notCompared.has(JSON.stringify(given)) || notCompared.size < MAX_REPORTED_CAUSES ? given : further;
    const id = JSON.stringify(part);
    if (!counted.has(id)) notCompared.set(id, { ...part, count: (notCompared.get(id)?.count ?? 0) + 1 });
    counted.add(id);
  }
}

function exampleOf({ rootKey, events }: TalliedInstance, difference: Difference): DifferenceExample {
  const { place, position, timestamp, recorded, replayed, recordedNextId, replayedNextId } = difference;
  const passed = events.flatMap((event) =>
    event.valueType === 'PROCESS_INSTANCE' &&
    event.position < position &&
    event.value.processDefinitionKey === place.processDefinitionKey
      ? [event.value.elementId]
      : [],
  );
  return {
    processInstanceKey: keyToText(rootKey),
    processDefinitionKey: keyToText(place.processDefinitionKey),
    version: place.version,
    time: timeOf(timestamp),
    sharedPath: [...new Set(passed)],
    ...{ recorded, replayed, recordedNextId, replayedNextId },
  };
}
