/**
 * Analyses the target process of a migration, so that a dry run can report missing variables and the forms and called instances
 * that stay on old versions.
 */
import type { BoundModel, KeptModel, OpenLink } from '@grevy/api';
import {
  readModelData,
  SkippedWrites,
  withMappedIds,
  type Contract,
  type InstanceState,
  type SkippedWrite,
} from '@grevy/bpmn/data-flow';
import { follow, readBound, type Linked } from './linked-models.js';
import { OpenModels } from './open-models.js';
import type { OpenFiles } from './running-server.js';

export interface TargetPlan {
  readonly mappingInstructions: Parameters<typeof withMappedIds>[1];
  readonly replaceFormElementIds?: readonly string[];
  readonly recreateJobElementIds?: readonly string[] | undefined;
  readonly updateTaskElementIds?: readonly string[];
}

export interface MigratedInstances {
  readonly target: readonly BoundModel[];
  readonly plan: TargetPlan;
  readonly openFiles: OpenFiles;
  /** The models of the version that the instances run, unless the caller may not read them. */
  readonly source: readonly BoundModel[] | undefined;
  readonly instances: readonly (InstanceState & { readonly openLinks: readonly OpenLink[] })[];
}

export interface MigratedData {
  readonly missingVariables: readonly SkippedWrite[];
  readonly keptModels: readonly Omit<KeptModel, 'count' | 'processInstanceKeys'>[];
}

export class MigrationTarget {
  readonly #linked: Linked;
  readonly #skipped: SkippedWrites;
  readonly #open: OpenModels;
  readonly #sources = new Map<readonly BoundModel[], SkippedWrites>();

  /**
   * Analyses the data flow of a migration's target process.
   * @throws Error if the target is too large
   */
  constructor(
    target: readonly BoundModel[],
    private readonly plan: TargetPlan,
    openFiles: OpenFiles,
    private readonly contract?: Contract,
  ) {
    this.#linked = follow(readBound(target));
    const models = readModelData(this.#linked.sources, contract);
    this.#skipped = new SkippedWrites(this.#linked.process, models);
    this.#open = new OpenModels(openFiles, contract);
    if (models.budget.isExhausted) throw new Error('The target is too large for the data-flow analysis.');
  }

  get paths(): SkippedWrites['paths'] {
    return this.#skipped.paths;
  }

  /**
   * Checks one instance.
   * @param source the models of the version that the instance runs
   */
  check(
    instance: InstanceState,
    openLinks: readonly OpenLink[],
    source?: readonly BoundModel[],
  ): MigratedData {
    const { mappingInstructions, replaceFormElementIds: replacedFormIds = [] } = this.plan;
    const state = { ...withMappedIds(instance, mappingInstructions), replacedFormIds };
    const links = openLinks.flatMap((link) => {
      if (link.calledProcessId !== null) return link;
      const elementId = this.#targetIdOf(link.elementId);
      return replacedFormIds.includes(elementId) ? [] : { ...link, elementId };
    });
    const keptModels = this.#open.keptAgainst(this.#linked, links).flatMap((link) => {
      const { calledProcessId, elementId, kind, id } = link;
      const misfits = this.#skipped.misfitsOf(link, state);
      // Called instances are not migrated, so they keep their old forms and processes. Report such a model only if the variables
      // that it produces do not fit what the target process expects.
      return calledProcessId !== null && misfits.length === 0
        ? []
        : { calledProcessId, elementId, kind, id, misfits };
    });
    // A variable that the instance misses at the same places of its own version is no fault of the migration.
    const isCaused = (missing: SkippedWrite) =>
      source === undefined ||
      !this.#skippedIn(source)
        .of(instance)
        .some(
          ({ name, writtenBy, readBy }) =>
            name === missing.name &&
            this.#targetIdOf(writtenBy) === missing.writtenBy &&
            this.#targetIdOf(readBy) === missing.readBy,
        );
    return { missingVariables: this.#skipped.of(this.#beforeInputs(state)).filter(isCaused), keptModels };
  }

  #skippedIn(source: readonly BoundModel[]): SkippedWrites {
    const known = this.#sources.get(source);
    if (known !== undefined) return known;
    const { process, sources } = follow(readBound(source));
    const skipped = new SkippedWrites(
      process,
      readModelData(sources, this.contract && withoutReads(this.contract)),
    );
    this.#sources.set(source, skipped);
    return skipped;
  }

  #targetIdOf(elementId: string): string {
    return (
      this.plan.mappingInstructions.find((each) => each.sourceElementId === elementId)?.targetElementId ??
      elementId
    );
  }

  /**
   * Returns the instance's state with `isRepeated` set on some tokens, to say that their elements will read their input variables
   * again. That applies if the migration recreates the element's job or updates its user task.
   */
  #beforeInputs(state: InstanceState): InstanceState {
    const { recreateJobElementIds = [], updateTaskElementIds = [] } = this.plan;
    const ids = new Set([...recreateJobElementIds, ...updateTaskElementIds]);
    const tokens = state.tokens.map((token) =>
      ids.has(token.elementId) && !token.isMultiInstanceBody ? { ...token, isRepeated: true } : token,
    );
    return { ...state, tokens };
  }
}

/** Checks the data of instances against the target of their migration, and returns one result per instance. */
export function checkMigratedData({
  target,
  plan,
  openFiles,
  source,
  instances,
}: MigratedInstances): readonly MigratedData[] {
  const analysed = new MigrationTarget(target, plan, openFiles);
  const byState = new Map<string, MigratedData>();
  return instances.map((instance) => {
    const { tokens, variables, openLinks, isCalled } = instance;
    const state = JSON.stringify([tokens, variables, openLinks, isCalled]);
    const data = byState.get(state) ?? analysed.check(instance, openLinks, source);
    byState.set(state, data);
    return data;
  });
}

/** The contract describes the target's workers. What they read may be new, so it excuses no variable that an instance misses. */
function withoutReads(contract: Contract): Contract {
  const jobs = [...contract.jobs].map(
    ([type, job]) => [type, { ...job, reads: { ...job.reads, schema: {} } }] as const,
  );
  return { ...contract, jobs: new Map(jobs) };
}
