/** Measures how long each part of the server takes to start and to stop (spec 15 §12.2), and logs the slow ones. */
import type { BrokerLogger } from '@grevy/broker';
import { SYSTEM_RUNTIME, whileWaiting } from '@grevy/runtime';
import type { Registry } from '@prometheus-io/client';
import { registerScrapedMetrics, type Sample } from './scraped-metrics.js';

export type ServerStep = 'management' | 'broker' | 'read-model' | 'gateway' | 'rest';

const PARTS: Readonly<Record<ServerStep, string>> = {
  management: 'the management port',
  broker: 'the broker and its partitions',
  'read-model': 'the read model',
  gateway: 'the gateway',
  rest: 'the REST API',
};

export class StepTimes {
  readonly #started = new Map<string, number>();
  readonly #closed = new Map<string, number>();

  constructor(private readonly logger: Pick<BrokerLogger, 'info'>) {}

  register(registry: Registry): void {
    const metric = (name: string, help: string, times: ReadonlyMap<string, number>) => ({
      name,
      help,
      labelNames: ['stepName'],
      read: () => Array.from(times, ([stepName, durationMs]): Sample => [{ stepName }, durationMs]),
    });
    registerScrapedMetrics(registry, () => this, [
      metric('zeebe_broker_start_step_latency', 'Milliseconds that a part took to start', this.#started),
      metric('zeebe_broker_close_step_latency', 'Milliseconds that a part took to stop', this.#closed),
    ]);
  }

  starting<T>(step: ServerStep, work: () => Promise<T>): Promise<T> {
    return measured(this.#started, step, () => this.#reported('starting', step, work()));
  }

  closing<T>(step: ServerStep, work: () => Promise<T>): Promise<T> {
    return measured(this.#closed, step, () => this.#reported('stopping', step, work()));
  }

  #reported<T>(doing: string, step: ServerStep, work: Promise<T>): Promise<T> {
    return whileWaiting(work, SYSTEM_RUNTIME, (seconds) =>
      this.logger.info({ step }, `Still ${doing} ${PARTS[step]} after ${seconds} s`),
    );
  }
}

async function measured<T>(times: Map<string, number>, step: string, work: () => Promise<T>): Promise<T> {
  const startedAt = SYSTEM_RUNTIME.monotonicMs();
  const result = await work();
  times.set(step, SYSTEM_RUNTIME.monotonicMs() - startedAt);
  return result;
}
