/** Finds the variables that a process needs ahead of a migrated instance, but writes only in steps that the instance has passed. */
import type { ExecutableProcess } from '../../model/elements.js';
import type { ModelData } from '../model-data.js';
import type { InstanceState } from './instance-state.js';
import { Outlook } from './outlook.js';
import { RunningFlow } from './running-flow.js';
import { pathsOf, storedMisfits } from './stored-values.js';

export interface SkippedWrite {
  readonly name: string;
  /** Empty for an input of a worker that the process never writes. */
  readonly writtenBy: string;
  readonly readBy: string;
}

export class SkippedWrites {
  readonly paths: ReturnType<typeof pathsOf>;
  readonly #version: RunningFlow;
  readonly #known = new Map<string, readonly SkippedWrite[]>();

  /** @param models the process, with its forms, decisions and called processes */
  constructor(process: ExecutableProcess, models: ModelData) {
    this.#version = new RunningFlow(process, models);
    this.paths = pathsOf(this.#version.needs);
  }

  /** At most one for each name. Instances in the same state share their result. */
  of(state: InstanceState): readonly SkippedWrite[] {
    const present = new Set(state.variables);
    const key = JSON.stringify([
      state.tokens,
      state.jobs,
      state.values,
      this.paths.map(([name = '']) => present.has(name)),
    ]);
    const skipped = this.#known.get(key) ?? this.#find(new Outlook(this.#version, state));
    this.#known.set(key, skipped);
    return skipped;
  }

  /** Reads that expect null count too: without its variable, `isFraud = true` silently takes the wrong flow. */
  #find(outlook: Outlook): readonly SkippedWrite[] {
    const skipped = new Map<string, SkippedWrite>();
    for (const need of this.#version.needs) {
      const writer = need.writes.find((write) => !write.isDeclaredOptional && outlook.hasPassed(write));
      // The output mapping `total` = `total` reads the worker's result.
      const readsResult =
        need.place.xml?.attribute('target') === need.name &&
        need.point.stage === 'result' &&
        outlook.meetsUnknownWriter(need);
      const isExpected = need.input
        ? !need.isOptional && (writer !== undefined || !outlook.meetsUnknownWriter(need))
        : writer !== undefined && !readsResult;
      const missing =
        isExpected && outlook.lacks(need)
          ? [need]
          : storedMisfits(need, outlook).filter(({ types }) => !types);
      for (const { name } of missing)
        if (!skipped.has(name))
          skipped.set(name, { name, writtenBy: writer?.by.element.id ?? '', readBy: need.by.element.id });
    }
    return [...skipped.values()];
  }
}
