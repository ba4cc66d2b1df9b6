/** Replays the call hierarchies of a source one after the other, and collects the report of `grevy replay --all` (spec 37 §6). */
import { keyToText, type AnyRecord, type Key, type RecordOf, type ValueOf } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { NotRepeatable, type Outcome } from './replayer/outcome.js';
import { batchesOf, neededForReplay } from './replayer/recorded-batches.js';
import { RecordedDefinitions } from './replayer/recorded-definitions.js';
import { ReplayAttempts } from './replayer/replay-attempts.js';
import { SourceFacts } from './replayer/source-facts.js';
import { UsedDefinitions } from './replayer/used-definitions.js';
import type { ScenarioResource } from '../scenario/scenario-engine.js';
import type { ShadowCounts, ShadowReport } from './shadow-report.js';
import { ShadowTally } from './shadow-tally.js';

export interface ShadowRunSettings {
  /** The IANA time zone of the source. By default a zone is chosen that matches the records. */
  readonly timeZone?: string | undefined;
  /** Processes and decisions whose deployments the records may lack. */
  readonly models?: readonly ScenarioResource[] | undefined;
}

export interface RecordedHierarchy {
  readonly rootKey: Key;
  /**
   * The hierarchy's events in log order, including the signals that it waited for. Each has its command's sender if that was
   * exported.
   */
  readonly events: readonly AnyRecord[];
  /** The root instance's ELEMENT_ACTIVATING record, or undefined if the records begin after it. */
  readonly start: RecordOf<'PROCESS_INSTANCE'> | undefined;
  /** True if the hierarchy has too many events, so that `events` has only the first ones. */
  readonly isTooLarge: boolean;
}

export class ShadowRun {
  readonly #tally = new ShadowTally();
  readonly #definitions: RecordedDefinitions;
  readonly #facts = new SourceFacts();
  readonly #attempts: ReplayAttempts;
  readonly #processesWithTaskJobs = new Set<string>();

  constructor({ models = [], timeZone }: ShadowRunSettings) {
    this.#definitions = new RecordedDefinitions(models);
    this.#attempts = new ReplayAttempts(timeZone);
  }

  get total(): ShadowCounts {
    return this.#tally.total;
  }

  /**
   * Reads one event of the source, and returns it reduced to what a replay needs, or undefined if it is not needed. All events
   * must be read before the first call of `add`.
   */
  read(event: AnyRecord): AnyRecord | undefined {
    this.#definitions.add(event);
    this.#facts.add(event);
    return neededForReplay(event);
  }

  add(hierarchy: RecordedHierarchy, { bpmnProcessId, tenantId }: ValueOf<'PROCESS_INSTANCE'>): void {
    this.#tally.add({ ...hierarchy, bpmnProcessId, tenantId }, this.#outcomeOf(hierarchy));
  }

  #outcomeOf({ events, start, isTooLarge }: RecordedHierarchy): Outcome | 'incomplete' {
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
      // Any error only marks this instance as not repeatable, so that malformed records cannot abort a run that takes hours.
      const reason =
        error instanceof NotRepeatable
          ? error.message
          : `The replay has failed: ${messageOf(error).replace(/\d{10,}/g, '…')}`;
      return { verdict: 'not-repeated', reason };
    }
  }

  report(findings: ShadowReport['findings']): ShadowReport {
    const diagrams = [...this.#tally.examplePlaces].map(
      ([key, { bpmnProcessId }]) => [keyToText(key), this.#definitions.xmlOf(key, bpmnProcessId)] as const,
    );
    return {
      total: this.#tally.total,
      processes: this.#tally.processes(),
      findings: findings.map(({ kind, reason, remedy }) => ({ kind, reason, remedy })),
      notes: this.#notes(),
      diagrams: Object.fromEntries(diagrams),
    };
  }

  #notes(): readonly string[] {
    const notes: string[] = [];
    const { foundZones: zones } = this.#attempts;
    if (zones.size === 1)
      notes.push(`The records fit the time zone ${listed(zones)}. Run Grevy in the zone of the source.`);
    if (zones.size > 1)
      notes.push(
        `Instances are alike only in different time zones (${listed(zones)}), which may hide differences. Name the zone of the source with --time-zone.`,
      );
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

const listed = (ids: ReadonlySet<string>): string => [...ids].join(', ');
