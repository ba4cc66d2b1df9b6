/**
 * A counter for events that happen many thousand times a second, so that counting is a single addition. Labels are resolved once
 * for each series, and the counts reach the registry only when the metrics are read.
 */
import { Counter, type CounterConfiguration } from '@prometheus-io/client';
import { SeriesByLabels, type LabelsOfSeries, type LabelValues } from './series-by-labels.js';

/** One series of a counter. */
export interface Tally {
  /** The count that has not reached the registry yet. Callers add to it directly. */
  pending: number;
}

interface Series extends Tally {
  readonly labels: Readonly<Record<string, string>>;
}

export interface TalliedCounterOptions
  extends LabelsOfSeries, Omit<CounterConfiguration<string>, 'collect' | 'labelNames'> {}

export class TalliedCounter {
  readonly #series: SeriesByLabels<Series>;
  readonly #counter: Counter<string>;

  constructor({ labelNames, constantLabels = {}, ...options }: TalliedCounterOptions) {
    const all = new SeriesByLabels<Series>({ labelNames, constantLabels }, (labels) => ({
      labels,
      pending: 0,
    }));
    this.#series = all;
    this.#counter = new Counter({
      ...options,
      labelNames: [...labelNames, ...Object.keys(constantLabels)],
      collect() {
        for (const series of all) {
          this.inc(series.labels, series.pending);
          series.pending = 0;
        }
      },
    });
  }

  /**
   * Returns a series, for callers that increment the same one repeatedly. This call also makes the series appear in the metrics.
   */
  series(values: LabelValues): Tally {
    return this.#series.of(values);
  }

  /** Removes every series whose last label has this value. */
  remove(lastValue: string): void {
    for (const { labels } of this.#series.remove(lastValue)) this.#counter.remove(labels);
  }

  /**
   * Increments one series of the counter.
   * @param values the values of the labels, in the order of their names
   */
  inc(values: LabelValues, count = 1): void {
    this.#series.of(values).pending += count;
  }
}
