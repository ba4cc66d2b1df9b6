/** Finds the changes in a release that break the running instances of one process version (ADR 304). */
import type { ExecutableProcess } from '../../model/elements.js';
import { Exchanges } from '../exchanges.js';
import type { ModelData } from '../model-data.js';
import { absentVariables, formatReader } from './absent-variables.js';
import { changedValues, droppedFields, outdatedValues } from './changed-values.js';
import type { InstanceState } from './instance-state.js';
import { keptMisfits } from './kept-misfits.js';
import type { KeptLink } from './kept-model.js';
import { lostPartners, unservedJobs, type WasServed } from './lost-partners.js';
import { Outlook } from './outlook.js';
import type { BreakingChange, Comparison, Hazard, Release } from './release.js';
import { RunningFlow } from './running-flow.js';
import { pathsOf, storedMisfits } from './stored-values.js';

interface RunningVersion {
  readonly process: ExecutableProcess;
  /**
   * The process with the forms, decisions and called processes that it uses before the release. `after` is the same process with
   * those that it would use after the release.
   */
  readonly before: ModelData;
  readonly after: ModelData;
  /** Whether a process belongs to the application that is released. */
  readonly isOwn: (processId: string) => boolean;
  /**
   * The latest deployed version of the models. If there is no contract file, the job types in these models are taken as the job
   * types that the application's workers have served so far.
   */
  readonly latest: ModelData | undefined;
  /** The elements that refer to another model which the analysis cannot examine, each with the reason. */
  readonly unfollowed: readonly {
    readonly processId: string;
    readonly elementId: string;
    readonly message: string;
  }[];
}

export class BreakingChanges {
  readonly paths: ReturnType<typeof pathsOf>;
  readonly #comparison: Comparison;
  readonly #hazards: readonly Hazard[];
  readonly #wasServed: WasServed;

  constructor(release: Release, { process, isOwn, latest, unfollowed, ...models }: RunningVersion) {
    const before = new RunningFlow(process, models.before);
    const after = models.after === models.before ? before : new RunningFlow(process, models.after);
    const served = latest && new Exchanges(release.flow.exchanges.contract, latest).all;
    this.#wasServed = ({ by, section, name }) =>
      isOwn(by.process.id) && served?.some((use) => use.section === section && use.name === name) !== false;
    this.#comparison = { release, before, after };
    this.#hazards = [
      ...absentVariables(this.#comparison),
      ...changedValues(this.#comparison),
      ...droppedFields(this.#comparison),
      ...outdatedValues(this.#comparison),
      ...lostPartners(this.#comparison, this.#wasServed),
      ...unfollowed.flatMap(({ processId, elementId, message }) =>
        models.after.elements
          .filter((by) => by.process.id === processId && by.element.id === elementId)
          .map((by): Hazard => ({
            kind: 'unchecked',
            by,
            message,
            hits: ({ ahead }) => ahead.has(after.flow.positionOf(by, 'active').point),
          })),
      ),
    ];
    this.paths = pathsOf(after.needs);
  }

  /**
   * Whether the release can break any instance. If not, as for the process of another application, the instances' state is
   * irrelevant.
   */
  get isAffected(): boolean {
    const { release, before, after } = this.#comparison;
    return (
      this.#hazards.length > 0 ||
      after !== before ||
      after.needs.some(({ input }) => input) ||
      release.hasProcess(after.process.id)
    );
  }

  /**
   * Returns the changes that break an instance in the given state.
   * @param outdated the instance's open forms and called instances whose versions differ from those that the release would select
   */
  of(state: InstanceState, outdated: readonly KeptLink[]): readonly BreakingChange[] {
    const { release, before, after } = this.#comparison;
    const outlook = new Outlook(after, state, after !== before);
    const earlier = after === before ? outlook : new Outlook(before, state);
    const misfits = after.needs
      .filter(({ writes }) => !writes.some((write) => outlook.isFixed(write)))
      .flatMap((need) =>
        storedMisfits(need, outlook).map(({ name, types }): BreakingChange => {
          const problem = types
            ? ` as ${types.needed}, but the instances have ${types.stored}`
            : ', which the instances lack';
          const message = `${formatReader(need, this.#comparison)} needs '${name}'${problem}. Accept the old value too, or correct it in the instances first.`;
          return { kind: 'breaking-change', by: need.by, message };
        }),
      );
    return [
      ...this.#hazards.filter(({ hits }) => hits(outlook, earlier)),
      ...misfits,
      ...outdated.flatMap((link) =>
        keptMisfits(link, outlook).flatMap(({ by, message, isProven }): BreakingChange | [] =>
          isProven ? { kind: 'breaking-change', by, message, link } : [],
        ),
      ),
      ...unservedJobs(outlook, release, this.#wasServed),
    ];
  }
}
