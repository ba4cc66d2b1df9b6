/** Tracks when each counter and histogram was created, for the `…_created` series that Zeebe exposes with them (spec 15 §12). */
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { Gauge, type MetricObjectWithValues, type MetricValue, Registry } from '@prometheus-io/client';

type Labels = MetricValue<string>['labels'];

/** A counter or a histogram as the registry shows it; only the values of a histogram have names of their own. */
type ExposedMetric = MetricObjectWithValues<MetricValue<string> & { readonly metricName?: string }>;

export class CreatedSeries {
  /**
   * The creation time of each series, in epoch seconds. A series that exists at the first scrape gets the start time of the
   * process.
   */
  #sinceByName = new Map<string, number>();
  /** The creation times from the previous scrape. Older times are dropped, so that a removed series is forgotten. */
  #previous = new Map<string, number>();
  #isFirstScrape = true;

  /**
   * Returns the `…_created` series of these metrics as Prometheus text. A series that is new since the last scrape gets the
   * current time.
   */
  async exposition(metrics: readonly ExposedMetric[]): Promise<string> {
    const registry = new Registry();
    const now = SYSTEM_RUNTIME.now() / 1_000;
    const newSince = this.#isFirstScrape ? now - process.uptime() : now;
    this.#isFirstScrape = false;
    [this.#previous, this.#sinceByName] = [this.#sinceByName, new Map<string, number>()];
    for (const { name, type, help, values } of metrics) {
      const labelSets = labelSetsOf(type, name, values);
      if (labelSets.length === 0) continue;
      const created = new Gauge({
        name: `${name.replace(/_total$/, '')}_created`,
        help,
        labelNames: [...new Set(labelSets.flatMap((labels) => Object.keys(labels)))],
        registers: [registry],
      });
      for (const labels of labelSets) created.set(labels, this.#since(name, labels, newSince));
    }
    const text = await registry.metrics();
    return text === '' ? '' : `\n${text}`;
  }

  #since(name: string, labels: Labels, newSince: number): number {
    const series = JSON.stringify([name, labels]);
    const since = this.#previous.get(series) ?? newSince;
    this.#sinceByName.set(series, since);
    return since;
  }
}

function labelSetsOf(type: string, name: string, values: ExposedMetric['values']): readonly Labels[] {
  switch (type) {
    case 'counter':
      return values.map(({ labels }) => labels);
    case 'histogram':
      return values.filter(({ metricName }) => metricName === `${name}_count`).map(({ labels }) => labels);
    default:
      return [];
  }
}
