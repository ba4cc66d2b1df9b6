/** Gauges and counters with one series, whose value is read from a source at each scrape. */
import { Counter, Gauge, type Registry } from 'prom-client';

type Labels = Readonly<Record<string, string>>;

export class CollectedMetrics<Source> {
  constructor(
    private readonly registry: Registry,
    private readonly source: () => Source,
    private readonly labels: Labels = {},
  ) {}

  gauge(name: string, help: string, read: (source: Source) => number, ownLabels: Labels = {}): void {
    const { registry, source } = this;
    const labels = { ...ownLabels, ...this.labels };
    new Gauge({
      name,
      help,
      labelNames: Object.keys(labels),
      registers: [registry],
      collect() {
        this.set(labels, read(source()));
      },
    });
  }

  counter(name: string, help: string, read: (source: Source) => number): void {
    const { registry, source, labels } = this;
    new Counter({
      name,
      help,
      labelNames: Object.keys(labels),
      registers: [registry],
      collect() {
        this.reset();
        this.inc(labels, read(source()));
      },
    });
  }
}
