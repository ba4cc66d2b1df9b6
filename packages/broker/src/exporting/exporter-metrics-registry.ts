/** The registry for the metrics that a partition's exporters record themselves. */
import type { ExporterMetrics } from '@grevy/exporter-api';
import { Counter, Gauge, Histogram, Registry, type Metric } from '@prometheus-io/client';

/** Upper bounds in seconds (spec 04 §A10). */
const DURATION_BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10];

export class ExporterMetricsRegistry implements ExporterMetrics {
  readonly #registry = new Registry();
  readonly #partition: string;

  constructor(partitionId: number) {
    this.#partition = String(partitionId);
  }

  counter(name: string, help: string): { increment(by?: number): void } {
    const counter = this.#metric<Counter<string>>(
      name,
      Counter,
      (common) => new Counter({ name, help, ...common }),
    );
    counter.inc({ partition: this.#partition }, 0);
    return {
      increment: (by = 1) => {
        counter.inc({ partition: this.#partition }, by);
      },
    };
  }

  gauge(name: string, help: string): { set(value: number): void } {
    const gauge = this.#metric<Gauge<string>>(name, Gauge, (common) => new Gauge({ name, help, ...common }));
    return {
      set: (value) => {
        gauge.set({ partition: this.#partition }, value);
      },
    };
  }

  histogram(name: string, help: string, buckets = DURATION_BUCKETS): { observe(value: number): void } {
    const histogram = this.#metric<Histogram<string>>(
      name,
      Histogram,
      (common) => new Histogram({ name, help, buckets: [...buckets], ...common }),
    );
    histogram.zero({ partition: this.#partition });
    return {
      observe: (value) => {
        histogram.observe({ partition: this.#partition }, value);
      },
    };
  }

  /** Returns the metrics as plain data, to be merged with the metrics of the partition. */
  snapshot(): Promise<object[]> {
    return this.#registry.getMetricsAsJSON();
  }

  #metric<M extends Metric<string>>(
    name: string,
    kind: abstract new (...args: never[]) => M,
    create: (common: { labelNames: string[]; registers: Registry[] }) => M,
  ): M {
    const known = this.#registry.getSingleMetric(name);
    if (known === undefined) return create({ labelNames: ['partition'], registers: [this.#registry] });
    if (known instanceof kind) return known;
    throw new Error(`Expected the metric ${name} to have one kind, but it has two.`);
  }
}
