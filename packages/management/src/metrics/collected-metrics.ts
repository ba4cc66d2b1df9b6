/** Gauges and counters whose values are read from a source at each scrape. */
import { Counter, Gauge, type Registry } from '@prometheus-io/client';

type Labels = Readonly<Record<string, string>>;

export class CollectedMetrics<Source> {
  constructor(
    private readonly registry: Registry,
    private readonly source: () => Source,
    private readonly labels: Labels = {},
  ) {}

  gauge(name: string, help: string, read: (source: Source) => number, ownLabels: Labels = {}): void {
    const labels = { ...ownLabels, ...this.labels };
    this.series(name, help, Object.keys(labels), (source) => [[labels, read(source)]]);
  }

  counter(name: string, help: string, read: (source: Source) => number): void {
    this.series(name, help, Object.keys(this.labels), (source) => [[this.labels, read(source)]], Counter);
  }

  /** Registers a metric with a series for each sample that `read` returns. A sample has all of its labels. */
  series(
    name: string,
    help: string,
    labelNames: readonly string[],
    read: (source: Source) => readonly (readonly [labels: Labels, value: number])[],
    Kind: typeof Gauge | typeof Counter = Gauge,
  ): void {
    const collect = () => {
      metric.reset();
      for (const [labels, value] of read(this.source())) metric.inc(labels, value);
    };
    const metric = new Kind({ name, help, labelNames, registers: [this.registry], collect });
  }
}
