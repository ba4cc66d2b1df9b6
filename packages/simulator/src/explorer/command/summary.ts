/** Adds up the explorations of a run. Findings that break the same rule count as one. */
import type { Exploration } from '../exploration.js';

const LISTED_SEEDS = 5;

export class Summary {
  readonly #seedsByRule = new Map<string, number[]>();
  /** For each operation that was called, whether it ever succeeded. */
  readonly #operations = new Map<string, boolean>();
  /** The round trip counts for each import reader. */
  readonly #roundTrips = new Map<
    string,
    { trips: number; compared: number; inexact: number; damaged: number }
  >();
  readonly #counts = { seeds: 0, failed: 0, abandoned: 0, steps: 0, records: 0 };

  get hasFindings(): boolean {
    return this.#seedsByRule.size > 0;
  }

  /** Adds an exploration to the totals. Returns true if it has a finding for a rule that no earlier exploration has broken. */
  add({ scenario, finding, isAbandoned, operations, recordCount, roundTrips }: Exploration): boolean {
    const counts = this.#counts;
    counts.seeds += 1;
    counts.steps += scenario.steps.length;
    counts.records += recordCount;
    if (isAbandoned) counts.abandoned += 1;
    for (const [name, isSuccess] of Object.entries(operations)) {
      this.#operations.set(name, isSuccess || this.#operations.get(name) === true);
    }
    for (const { reader, compared, inexact, damaged } of roundTrips) {
      const sum = this.#roundTrips.get(reader) ?? { trips: 0, compared: 0, inexact: 0, damaged: 0 };
      this.#roundTrips.set(reader, {
        trips: sum.trips + 1,
        compared: sum.compared + compared,
        inexact: sum.inexact + inexact,
        damaged: sum.damaged + damaged,
      });
    }
    if (finding === undefined) return false;
    counts.failed += 1;
    const seeds = this.#seedsByRule.get(finding.rule) ?? [];
    this.#seedsByRule.set(finding.rule, seeds);
    return seeds.push(scenario.seed) === 1;
  }

  formatProgress(): string {
    const { seeds, failed } = this.#counts;
    return `Seeds: ${seeds}, failed: ${failed}, broken rules: ${this.#seedsByRule.size}`;
  }

  /** Formats the final report. `cpuMs` is the processor time of the whole run. */
  format(cpuMs: number): string {
    const { seeds, abandoned, steps, records } = this.#counts;
    const failing = [...this.#operations].flatMap(([name, isSuccess]) => (isSuccess ? [] : [name])).sort();
    const findings = [...this.#seedsByRule]
      .sort(([, a], [, b]) => b.length - a.length)
      .map(([rule, all]) => `  ${all.length} × ${rule} (seeds ${all.slice(0, LISTED_SEEDS).join(', ')})`);
    return [
      `Steps: ${steps}, records: ${records}, scenarios abandoned in an endless loop: ${abandoned}`,
      `Processor time: ${(cpuMs / seeds / 1000).toFixed(2)} s for each seed, including the shrinking`,
      `Operations called: ${this.#operations.size}, never with success: ${failing.join(', ') || 'none'}`,
      ...[...this.#roundTrips].map(
        ([reader, { trips, compared, inexact, damaged }]) =>
          `Round trips through ${reader}: ${trips}, instances compared: ${compared}, left out for a finding: ${inexact}, exact in damaged sources: ${damaged}`,
      ),
      this.formatProgress(),
      ...findings,
    ].join('\n');
  }
}
