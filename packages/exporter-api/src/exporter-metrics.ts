/**
 * Creates an exporter's metrics, which appear among the broker's metrics with the label `partition`. The same name always returns
 * the same metric.
 */
export interface ExporterMetrics {
  /**
   * Returns the counter with this name.
   * @param name the Prometheus name, which ends with `_total` for a counter
   */
  counter(name: string, help: string): { increment(by?: number): void };
  gauge(name: string, help: string): { set(value: number): void };
  /**
   * Returns the histogram with this name.
   * @param buckets the upper bounds in ascending order. The default buckets suit durations in seconds.
   */
  histogram(name: string, help: string, buckets?: readonly number[]): { observe(value: number): void };
}
