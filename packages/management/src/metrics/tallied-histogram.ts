/**
 * A histogram for values that are observed many thousand times a second. An observation costs one bucket search and two
 * additions. The library's histogram resolves the labels for every value, but this one does so only when the metrics are read.
 */
import { Histogram, type HistogramConfiguration, type MetricObjectWithValues } from '@prometheus-io/client';
import { SeriesByLabels, type LabelsOfSeries, type LabelValues } from './series-by-labels.js';

interface Series {
  readonly labels: Readonly<Record<string, string>>;
  /** The number of values in each bucket, not cumulative. The last entry counts the values above all buckets. */
  readonly counts: number[];
  sum: number;
}

type ExposedValue = Awaited<ReturnType<Histogram<string>['get']>>['values'][number];

export interface TalliedHistogramOptions
  extends LabelsOfSeries, Omit<HistogramConfiguration<string>, 'collect' | 'labelNames' | 'buckets'> {
  /** The upper bounds of the buckets, in ascending order. */
  readonly buckets: readonly number[];
}

export class TalliedHistogram {
  readonly #buckets: readonly number[];
  readonly #series: SeriesByLabels<Series>;

  constructor({ labelNames, constantLabels = {}, buckets, ...options }: TalliedHistogramOptions) {
    this.#buckets = buckets;
    this.#series = new SeriesByLabels({ labelNames, constantLabels }, (labels) => ({
      labels,
      counts: Array.from({ length: buckets.length + 1 }, () => 0),
      sum: 0,
    }));
    const configuration = {
      ...options,
      labelNames: [...labelNames, ...Object.keys(constantLabels)],
      buckets: [...buckets],
    };
    new ExposedHistogram(configuration, () =>
      [...this.#series].flatMap((series) => exposedValues(options.name, buckets, series)),
    );
  }

  /**
   * Records a value in one series of the histogram.
   * @param values the values of the labels, in the order of their names
   */
  observe(values: LabelValues, value: number): void {
    const series = this.#series.of(values);
    const { counts } = series;
    let bucket = 0;
    while (value > (this.#buckets[bucket] ?? Infinity)) bucket += 1;
    counts[bucket] = (counts[bucket] ?? 0) + 1;
    series.sum += value;
  }
}

/**
 * Exposes the tallied values to the registry, which reads them through one of two methods, depending on whether it renders text.
 */
class ExposedHistogram extends Histogram<string> {
  /** A histogram that supplies the name, help and type in the library's format. It is created on first use. */
  #description: Histogram<string> | undefined;

  constructor(
    private readonly configuration: HistogramConfiguration<string>,
    private readonly read: () => ExposedValue[],
  ) {
    // The base class gets no buckets, because it counts nothing itself.
    super({ ...configuration, buckets: [] });
  }

  override async get(): Promise<MetricObjectWithValues<ExposedValue>> {
    this.#description ??= new Histogram({ ...this.configuration, registers: [] });
    return { ...(await this.#description.get()), values: this.read() };
  }

  getForPromString(): Promise<MetricObjectWithValues<ExposedValue>> {
    return this.get();
  }
}

/** Converts the counts to the cumulative buckets that Prometheus expects. */
function exposedValues(
  name: string,
  buckets: readonly number[],
  { labels, counts, sum }: Series,
): ExposedValue[] {
  let count = 0;
  const exposed: ExposedValue[] = [...buckets, '+Inf'].map((le, index) => {
    count += counts[index] ?? 0;
    return { metricName: `${name}_bucket`, labels: { le, ...labels }, value: count };
  });
  exposed.push({ metricName: `${name}_sum`, labels, value: sum });
  exposed.push({ metricName: `${name}_count`, labels, value: count });
  return exposed;
}
