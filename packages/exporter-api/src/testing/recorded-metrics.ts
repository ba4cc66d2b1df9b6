/** Records an exporter's metrics, so that tests can inspect them. */
import type { ExporterMetrics } from '../exporter-metrics.js';

export class RecordedMetrics implements ExporterMetrics {
  readonly #values = new Map<string, number[]>();

  /** The value of a counter or gauge, the last observation of a histogram; undefined if there is none. */
  value(name: string): number | undefined {
    return this.#values.get(name)?.at(-1);
  }

  /** All observations of a histogram. */
  observations(name: string): readonly number[] {
    return this.#values.get(name) ?? [];
  }

  counter(name: string): { increment(by?: number): void } {
    const values = this.#of(name);
    if (values.length === 0) values.push(0);
    return {
      increment: (by = 1) => {
        values.push((values.at(-1) ?? 0) + by);
      },
    };
  }

  gauge(name: string): { set(value: number): void } {
    const values = this.#of(name);
    return { set: (value) => void values.push(value) };
  }

  histogram(name: string): { observe(value: number): void } {
    const values = this.#of(name);
    return { observe: (value) => void values.push(value) };
  }

  #of(name: string): number[] {
    const values = this.#values.get(name) ?? [];
    this.#values.set(name, values);
    return values;
  }
}
