/** The base of a group of one partition's metrics. It registers each metric, and gives it the partition as a label. */
import { LATENCY_BUCKETS, TalliedCounter, TalliedHistogram } from '@grevy/management';
import { Gauge, type Registry } from '@prometheus-io/client';

type Labels = Readonly<Record<string, string>>;

/** The label that Zeebe gives to the group of all partitions. */
export const RAFT_GROUP = { partitionGroupName: 'raft-partition' };

/** The label values of a metric that has only constant labels. */
export const NO_LABELS: readonly string[] = [];

export abstract class MetricGroup {
  constructor(
    protected readonly registry: Registry,
    protected readonly partition: string,
  ) {}

  protected counter(name: string, help: string, labelNames = NO_LABELS, labels?: Labels): TalliedCounter {
    return new TalliedCounter({ name, help, labelNames, ...this.#with(labels) });
  }

  protected histogram(
    name: string,
    help: string,
    buckets = LATENCY_BUCKETS,
    labels?: Labels,
  ): TalliedHistogram {
    return new TalliedHistogram({ name, help, buckets, labelNames: NO_LABELS, ...this.#with(labels) });
  }

  /** Returns a gauge that has no series until it is set. */
  protected gauge(name: string, help: string, labels?: Labels): { set(value: number): void } {
    const { constantLabels, registers } = this.#with(labels);
    return new Gauge({ name, help, labelNames: Object.keys(constantLabels), registers }).labels(
      constantLabels,
    );
  }

  #with(labels: Labels | undefined) {
    return { constantLabels: { ...labels, partition: this.partition }, registers: [this.registry] };
  }
}
