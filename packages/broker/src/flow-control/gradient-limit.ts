/**
 * The algorithms `gradient` and `gradient2` multiply the limit by the ratio of the acceptable latency to the observed latency,
 * and add an allowance for queueing. `gradient` derives the acceptable latency from the shortest latency. `gradient2` uses the
 * long-term average, so it tolerates drift.
 */
import { MAX_ADAPTIVE_LIMIT, SHORTEST_LATENCY_SAMPLES } from '../limits.js';
import { clamped, isUsed, type ConcurrencyLimit, type LatencySample } from './concurrency-limit.js';
import { ShortestLatency } from './shortest-latency.js';
import { UsualLatency } from './usual-latency.js';

export interface GradientSettings {
  readonly minLimit: number;
  readonly initialLimit: number;
  /** The factor by which the latency may exceed the reference latency before the limit falls; at least 1. */
  readonly rttTolerance: number;
}

export interface Gradient2Settings extends GradientSettings {
  /** Samples over which the usual latency is averaged. */
  readonly longWindow: number;
}

/** The smallest factor by which one step may multiply the limit. */
const STEEPEST_GRADIENT = 0.5;
/** The weight of a newly computed limit in the moving average, so that a single sample changes the limit only slightly. */
const SMOOTHING = 0.2;

export class GradientLimit implements ConcurrencyLimit {
  #limit: number;

  /**
   * Creates the limit.
   * @param reference records a latency sample, and returns the baseline latency to compare the sample with
   */
  constructor(
    private readonly settings: GradientSettings,
    private readonly reference: (latencyMs: number) => number,
    private readonly queueSize: (limit: number) => number,
  ) {
    this.#limit = Math.max(settings.initialLimit, settings.minLimit);
  }

  get limit(): number {
    return Math.floor(this.#limit);
  }

  observe(sample: LatencySample): void {
    const fineMs = this.reference(sample.latencyMs) * this.settings.rttTolerance;
    if (!isUsed(this.limit, sample)) return;
    const gradient = sample.hasSpareCapacity ? 1 : clamped(fineMs / sample.latencyMs, STEEPEST_GRADIENT, 1);
    const next = this.#limit * gradient + this.queueSize(this.#limit);
    const smoothed = this.#limit * (1 - SMOOTHING) + next * SMOOTHING;
    this.#limit = clamped(smoothed, this.settings.minLimit, MAX_ADAPTIVE_LIMIT);
  }
}

export function gradientLimit(settings: GradientSettings): ConcurrencyLimit {
  const shortest = new ShortestLatency(SHORTEST_LATENCY_SAMPLES);
  return new GradientLimit(settings, (latencyMs) => shortest.observe(latencyMs), Math.sqrt);
}

export function gradient2Limit(settings: Gradient2Settings): ConcurrencyLimit {
  const usual = new UsualLatency(settings.longWindow);
  return new GradientLimit(
    settings,
    (latencyMs) => usual.observe(latencyMs),
    () => 4,
  );
}
