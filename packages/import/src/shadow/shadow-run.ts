/** The shadow run: repeats every complete instance of a source in memory, and reports where Grevy differs (spec 37 §6). */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { keyToText, type AnyRecord } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { ShadowReport } from '@grevy/testing/replay';
import { listed } from '../records/listed.js';
import type { RecordSource } from '../records/record-source.js';
import { recordedHierarchies, type RecordedHierarchy } from '../records/recorded-hierarchies.js';
import { NotRepeatable, type Outcome } from './outcome.js';
import { batchesOf, neededForReplay } from './recorded-batches.js';
import { RecordedDefinitions, type ModelFile } from './recorded-definitions.js';
import { ReplayAttempts } from './replay-attempts.js';
import { ShadowTally } from './shadow-tally.js';
import { SourceFacts } from './source-facts.js';
import { UsedDefinitions } from './used-definitions.js';

export interface ShadowRunOptions {
  /** Only root instances of these processes. */
  readonly processIds?: readonly string[] | undefined;
  /** Only those that started at or after this time, and before `untilMs`; in epoch milliseconds. */
  readonly sinceMs?: number | undefined;
  readonly untilMs?: number | undefined;
  /** IANA zone of the source; by default one that fits the records. */
  readonly timeZone?: string | undefined;
  /** Processes and decisions whose deployments the records may lack. */
  readonly models?: readonly ModelFile[] | undefined;
  readonly onProgress?: ((text: string) => void) | undefined;
}

const PROGRESS_INSTANCES = 100;

/** @throws UnreadableSource; NotRepeatable if Grevy rejects one of the given models */
export async function shadowRun(source: RecordSource, options: ShadowRunOptions = {}): Promise<ShadowReport> {
  const { processIds, sinceMs = -Infinity, untilMs = Infinity, onProgress = () => undefined } = options;
  const run = new ShadowRun(options);
  const isWanted = (processId: string, { timestamp }: AnyRecord): boolean =>
    processIds?.includes(processId) !== false && timestamp >= sinceMs && timestamp < untilMs;
  let starts = 0;
  const hierarchies = recordedHierarchies(source, {
    keep: (event) => run.read(event),
    includes: (start) => isWanted(start.value.bpmnProcessId, start) && ++starts > 0,
    onProgress,
  });
  let repeated = 0;
  for await (const hierarchy of hierarchies) {
    const { rootKey, events, start } = hierarchy;
    const first = start ?? events.find((event) => event.valueType === 'PROCESS_INSTANCE');
    // An instance that began before the oldest record began before `sinceMs`, too.
    if (
      first === undefined ||
      (start === undefined && (sinceMs > -Infinity || !isWanted(first.value.bpmnProcessId, first)))
    )
      continue;
    const { bpmnProcessId, tenantId } = first.value;
    run.tally.add({ rootKey, bpmnProcessId, tenantId, events }, run.outcomeOf(hierarchy));
    if (start === undefined || ++repeated % PROGRESS_INSTANCES > 0) continue;
    onProgress(`Repeating: ${repeated} of ${starts} instances, ${run.tally.total.different} differ`);
    await nextTurn();
  }
  return run.report(source);
}

class ShadowRun {
  readonly tally = new ShadowTally();
  readonly #definitions: RecordedDefinitions;
  readonly #facts = new SourceFacts();
  readonly #attempts: ReplayAttempts;
  readonly #isZoneGiven: boolean;
  readonly #processesWithTaskJobs = new Set<string>();

  constructor({ models = [], timeZone }: ShadowRunOptions) {
    this.#definitions = new RecordedDefinitions(models);
    this.#attempts = new ReplayAttempts(timeZone);
    this.#isZoneGiven = timeZone !== undefined;
  }

  read(event: AnyRecord): AnyRecord | undefined {
    this.#definitions.add(event);
    this.#facts.add(event);
    return neededForReplay(event);
  }

  outcomeOf({ events, start, isTooLarge }: RecordedHierarchy): Outcome | 'incomplete' {
    if (start === undefined) return 'incomplete';
    try {
      if (isTooLarge) throw new NotRepeatable('Its records do not fit into memory (MAX_HIERARCHY_LENGTH).');
      const definitions = new UsedDefinitions(events, this.#definitions);
      if (definitions.runsUserTasksAsJobs) this.#processesWithTaskJobs.add(start.value.bpmnProcessId);
      return this.#attempts.outcomeOf({
        start,
        events,
        batches: batchesOf(events),
        definitions,
        facts: this.#facts,
      });
    } catch (error) {
      // Records that no engine would write must not end a run of hours.
      const reason =
        error instanceof NotRepeatable
          ? error.message
          : `The replay has failed: ${messageOf(error).replace(/\d{10,}/g, '…')}`;
      return { verdict: 'not-repeated', reason };
    }
  }

  report(source: RecordSource): ShadowReport {
    const diagrams = [...this.tally.examplePlaces].map(
      ([key, { bpmnProcessId }]) => [keyToText(key), this.#definitions.xmlOf(key, bpmnProcessId)] as const,
    );
    return {
      total: this.tally.total,
      processes: this.tally.processes(),
      findings: source.findings().map(({ kind, reason, remedy }) => ({ kind, reason, remedy })),
      notes: this.#notes(),
      diagrams: Object.fromEntries(diagrams),
    };
  }

  #notes(): readonly string[] {
    const notes: string[] = [];
    const { zone } = this.#attempts;
    if (!this.#isZoneGiven && zone !== 'UTC')
      notes.push(`The records fit the time zone ${zone}. Run Grevy in the zone of the source.`);
    if (this.#definitions.replacedIds.size > 0) {
      notes.push(
        `The given files were used for ${listed(this.#definitions.replacedIds)}. An instance that ran with another version may differ for that reason.`,
      );
    }
    if (this.#processesWithTaskJobs.size > 0) {
      notes.push(
        `The source ran the tasks with zeebe:userTask of ${listed(this.#processesWithTaskJobs)} as jobs, and so did the replay. Grevy runs them as native user tasks unless grevy.userTasks.runAsJobs is set.`,
      );
    }
    return notes;
  }
}
