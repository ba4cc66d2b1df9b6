/**
 * The settings of back-pressure, and the limit that they select (spec 15 §7). The settings are plain data, because they are sent
 * to partition threads.
 */
import { AimdLimit, type AimdSettings } from './aimd-limit.js';
import type { ConcurrencyLimit } from './concurrency-limit.js';
import {
  gradient2Limit,
  gradientLimit,
  type Gradient2Settings,
  type GradientSettings,
} from './gradient-limit.js';
import { VegasLimit, type VegasSettings } from './vegas-limit.js';
import { WindowedLimit } from './windowed-limit.js';

export type FlowControlAlgorithm =
  | ({ readonly algorithm: 'aimd' } & AimdSettings)
  | { readonly algorithm: 'fixed'; readonly limit: number }
  | ({ readonly algorithm: 'vegas' } & VegasSettings)
  | ({ readonly algorithm: 'gradient' } & GradientSettings)
  | ({ readonly algorithm: 'gradient2' } & Gradient2Settings);

/** The back-pressure algorithm with its parameters. `windowed` has no effect on a fixed limit. */
export type FlowControlSettings = FlowControlAlgorithm & { readonly windowed: boolean };

export const DEFAULT_FLOW_CONTROL: Extract<FlowControlSettings, { algorithm: 'aimd' }> = {
  algorithm: 'aimd',
  windowed: true,
  requestTimeoutMs: 200,
  initialLimit: 100,
  minLimit: 1,
  maxLimit: 1_000,
  backoffRatio: 0.9,
};

export function concurrencyLimit(settings: FlowControlSettings): ConcurrencyLimit {
  const limit = bareLimit(settings);
  return settings.windowed && settings.algorithm !== 'fixed' ? new WindowedLimit(limit) : limit;
}

function bareLimit(settings: FlowControlSettings): ConcurrencyLimit {
  switch (settings.algorithm) {
    case 'aimd':
      return new AimdLimit(settings);
    case 'fixed':
      return { limit: settings.limit, observe: () => undefined };
    case 'vegas':
      return new VegasLimit(settings);
    case 'gradient':
      return gradientLimit(settings);
    case 'gradient2':
      return gradient2Limit(settings);
  }
}
