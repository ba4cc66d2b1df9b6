/** Looks up the series of a metric by its label values, without building a string key. */

/** Values of the labels, in the order of their names. */
export type LabelValues = readonly string[];

/** A node in the tree of label values. It has the series for the values so far, and a branch for each value of the next label. */
interface Branch<Series> {
  series: Series | undefined;
  readonly branches: Map<string, Branch<Series>>;
}

export interface LabelsOfSeries {
  /** The labels whose values are given with each use. */
  readonly labelNames: readonly string[];
  /** Labels whose value is always the same. */
  readonly constantLabels?: Readonly<Record<string, string>>;
}

export class SeriesByLabels<Series> implements Iterable<Series> {
  readonly #root = newBranch<Series>();
  readonly #all = new Set<Series>();

  /**
   * Creates an empty set of series.
   * @param create creates the series for a combination of label values when that combination is first used
   */
  constructor(
    private readonly labels: LabelsOfSeries,
    private readonly create: (labels: Readonly<Record<string, string>>) => Series,
  ) {}

  of(values: LabelValues): Series {
    let branch = this.#root;
    for (const value of values) {
      let next = branch.branches.get(value);
      if (next === undefined) branch.branches.set(value, (next = newBranch()));
      branch = next;
    }
    return (branch.series ??= this.#new(values));
  }

  /** Removes every series whose last label has this value, and returns them. */
  remove(lastValue: string, branch = this.#root): readonly Series[] {
    const series = branch.branches.get(lastValue)?.series;
    if (series === undefined)
      return [...branch.branches.values()].flatMap((next) => this.remove(lastValue, next));
    branch.branches.delete(lastValue);
    this.#all.delete(series);
    return [series];
  }

  [Symbol.iterator](): IterableIterator<Series> {
    return this.#all.values();
  }

  #new(values: LabelValues): Series {
    const { labelNames, constantLabels } = this.labels;
    const given = Object.fromEntries(labelNames.map((name, index) => [name, values[index] ?? '']));
    const series = this.create({ ...given, ...constantLabels });
    this.#all.add(series);
    return series;
  }
}

function newBranch<Series>(): Branch<Series> {
  return { series: undefined, branches: new Map() };
}
