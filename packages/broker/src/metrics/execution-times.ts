/**
 * The optional metrics for how long process instances run, and how long jobs live and wait (spec 15 §12.1). Only instances and
 * jobs that begin while the partition is running are measured.
 */
import type { AnyRecord, Key } from '@grevy/protocol';
import { MAX_MEASURED_EXECUTIONS } from '../limits.js';
import type { TalliedHistogram } from '@grevy/management';
import { MetricGroup, NO_LABELS } from './metric-group.js';

export class ExecutionTimes extends MetricGroup {
  readonly #instancesSince = new Map<Key, number>();
  readonly #jobsSince = new Map<Key, number>();
  readonly #instanceTime = this.histogram(
    'zeebe_process_instance_execution_time',
    'Seconds from the activation of a process instance to its end',
  );
  readonly #jobLifeTime = this.histogram(
    'zeebe_job_life_time',
    'Seconds from the creation of a job to its end',
  );
  readonly #jobActivationTime = this.histogram(
    'zeebe_job_activation_time',
    'Seconds from the creation of a job to its activation',
  );

  count(event: AnyRecord): void {
    switch (event.valueType) {
      case 'PROCESS_INSTANCE':
        if (event.value.bpmnElementType !== 'PROCESS') return;
        if (event.intent === 'ELEMENT_ACTIVATED') remember(this.#instancesSince, event.key, event.timestamp);
        else this.#ended(this.#instancesSince, event.key, event.timestamp, this.#instanceTime);
        return;
      case 'JOB':
        if (event.intent === 'CREATED') remember(this.#jobsSince, event.key, event.timestamp);
        else if (['COMPLETED', 'CANCELED', 'ERROR_THROWN'].includes(event.intent)) {
          this.#ended(this.#jobsSince, event.key, event.timestamp, this.#jobLifeTime);
        }
        return;
      case 'JOB_BATCH':
        for (const key of event.value.jobKeys) {
          const since = this.#jobsSince.get(key);
          if (since !== undefined) this.#observe(this.#jobActivationTime, event.timestamp - since);
        }
        return;
      default:
    }
  }

  #ended(sinces: Map<Key, number>, key: Key, now: number, histogram: TalliedHistogram): void {
    const since = sinces.get(key);
    if (since === undefined) return;
    sinces.delete(key);
    this.#observe(histogram, now - since);
  }

  #observe(histogram: TalliedHistogram, durationMs: number): void {
    histogram.observe(NO_LABELS, durationMs / 1_000);
  }
}

/** Stores a start time, unless the map is full, in which case the execution is not measured. */
function remember(sinces: Map<Key, number>, key: Key, now: number): void {
  if (sinces.size < MAX_MEASURED_EXECUTIONS) sinces.set(key, now);
}
