/** A scenario is plain data, so that it can be run again, shrunk, and printed as a test. */
import type { Disturbance, Installation, Request } from './product.js';

/** A file to deploy. A process is written in the model language (`../model-language.ts`). */
export interface ScenarioFile {
  readonly name: string;
  readonly text: string;
}

export type Action =
  /**
   * An API call. Its request names keys by placeholders, because keys change when a scenario is shrunk: `$7.job.0` is the first
   * job in the records of step 7. A step with an unknown placeholder is skipped.
   */
  | { readonly kind: 'call'; readonly caller: string; readonly request: Request }
  | {
      readonly kind: 'deploy';
      readonly caller: string;
      readonly api: Request['api'];
      readonly tenantId?: string;
      readonly files: readonly ScenarioFile[];
    }
  | { readonly kind: 'advance'; readonly durationMs: number }
  | Disturbance;

/** A step in which the oracles inspect the product. They also do so after the last step. */
export interface Inspection {
  readonly kind: 'inspect';
}

/** The ways in which a bundle is read from the product. */
export const READERS = ['records', 'searches', 'export'] as const;
export type Reader = (typeof READERS)[number];

/** A step that imports the state into a new installation, which then has to continue like the original (`round-trip/`). */
export interface RoundTripStep {
  readonly kind: 'round-trip';
  readonly reader: Reader;
}

/**
 * A step of a scenario. Its ID stays the same when other steps are removed, which keeps the oracles' random choices in that step
 * stable.
 */
export type Step = (Action | Inspection | RoundTripStep) & { readonly id: number };

export interface Scenario {
  /** Seeds the product's own randomness and that of the oracles. */
  readonly seed: number;
  readonly installation: Installation;
  readonly steps: readonly Step[];
}
