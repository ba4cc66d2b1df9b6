/**
 * Finds the variables that a migrated instance will still need, but that the process writes only in steps which the instance has
 * already passed.
 */
import type { ExecutableProcess } from '../../model/elements.js';
import type { Point } from '../control-flow.js';
import type { ModelData } from '../model-data.js';
import type { InstanceState } from './instance-state.js';
import { keptMisfits } from './kept-misfits.js';
import type { KeptLink } from './kept-model.js';
import { resultsOf, type Need } from './needs.js';
import { Outlook } from './outlook.js';
import { RunningFlow } from './running-flow.js';
import { pathsOf, storedMisfits } from './stored-values.js';

export interface SkippedWrite {
  readonly name: string;
  /** The element that writes the variable, or an empty string if the process never writes it. */
  readonly writtenBy: string;
  /** The element that reads the variable, or an empty string for a result that a called instance returns to its caller. */
  readonly readBy: string;
}

export class SkippedWrites {
  readonly paths: ReturnType<typeof pathsOf>;
  readonly #version: RunningFlow;
  readonly #results: readonly Need[];
  readonly #known = new Map<string, readonly SkippedWrite[]>();

  /**
   * Analyses the process version to which the instances are migrated.
   * @param models the process, with its forms, decisions and called processes
   */
  constructor(process: ExecutableProcess, models: ModelData) {
    this.#version = new RunningFlow(process, models);
    this.#results = resultsOf(this.#version.flow, process).filter(
      ({ presence, isOptional }) => presence === 'present' && !isOptional,
    );
    this.paths = pathsOf([...this.#version.needs, ...this.#results]);
  }

  /**
   * Returns the variables that an instance would still read after its migration, although no remaining step writes them. Each
   * variable is listed once. The result is cached for instances in the same state.
   */
  of(state: InstanceState): readonly SkippedWrite[] {
    const present = new Set(state.variables);
    const key = JSON.stringify([
      state.tokens,
      state.jobs,
      state.values,
      state.replacedFormIds,
      state.isCalled,
      this.paths.map(([name = '']) => present.has(name)),
    ]);
    const skipped = this.#known.get(key) ?? this.#find(new Outlook(this.#version, state));
    this.#known.set(key, skipped);
    return skipped;
  }

  /**
   * A migrated instance may keep an open form or a called instance from its old version. Returns the reasons why that form or
   * called instance does not fit the target process.
   */
  misfitsOf(link: KeptLink, state: InstanceState): readonly string[] {
    const needs = [...this.#version.needs, ...(state.isCalled ? this.#results : [])];
    return keptMisfits(link, new Outlook(this.#version, state), needs).map(({ message }) => message);
  }

  /**
   * Finds the variables that an instance will read, but that are written only by steps that it has passed. A read is exempt only
   * if it has an explicit fallback. A comparison such as `isFraud = true` is not exempt, because it silently takes the wrong flow
   * if the variable is missing.
   */
  #find(outlook: Outlook): readonly SkippedWrite[] {
    const skipped = new Map<string, SkippedWrite>();
    const results = new Set(outlook.state.isCalled ? this.#results : []);
    for (const need of [...this.#version.needs, ...results]) {
      if (need.hasFallback === true) continue;
      const writer = need.writes.find((write) => !write.isDeclaredOptional && outlook.hasPassed(write));
      // An output mapping from `total` to `total` is assumed to read `total` from the job's result. So the variable need not come
      // from an earlier step.
      const readsResult =
        need.place.xml?.attribute('target') === need.name &&
        need.point.stage === 'result' &&
        outlook.meetsUnknownWriter(need);
      const isExpected =
        need.input || (need.place.field && !need.isOptional)
          ? !need.isOptional && (writer !== undefined || !outlook.meetsUnknownWriter(need))
          : writer !== undefined && !readsResult;
      const missing =
        isExpected &&
        (outlook.lacks(need, (point) => this.#needsValue(point, need.name)) ||
          lacksInReplacedForm(need, outlook))
          ? [need]
          : storedMisfits(need, outlook).filter(({ types }) => !types);
      for (const { name } of missing)
        if (!skipped.has(name))
          skipped.set(name, {
            name,
            writtenBy: writer?.by.element.id ?? '',
            readBy: results.has(need) ? '' : need.by.element.id,
          });
    }
    return [...skipped.values()];
  }

  /**
   * Whether a token can reach the point only if the variable has a value, because a gateway on the way tests it, as in `tip !=
   * null`.
   */
  #needsValue(point: Point, name: string): boolean {
    const guards = this.#version.flow.reaching.guards.at(point);
    return guards.some(({ nonNull }) => nonNull.some(([first]) => first === name));
  }
}

/**
 * Whether a task's new form, which the migration puts in place of the old one, needs a variable that the open task lacks. Input
 * mappings are not evaluated again, so the form gets only the variables that the task already has.
 */
function lacksInReplacedForm({ name, by, place }: Need, { state, version }: Outlook): boolean {
  if (!place.field || by.process !== version.process || !state.replacedFormIds?.includes(by.element.id))
    return false;
  const tasks = state.tokens.filter(
    (token) => token.elementId === by.element.id && !token.isMultiInstanceBody && !token.isRepeated,
  );
  return (
    !state.variables.includes(name) &&
    tasks.some(({ locals }) => !locals.some((local) => local.name === name))
  );
}
