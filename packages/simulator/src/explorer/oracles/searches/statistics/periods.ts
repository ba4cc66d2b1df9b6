/** Generates the periods for which statistics are requested. */
import { type Inspection, pick } from '../inspection.js';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;

export interface Period {
  /** The period as the query parameters of a statistics request. */
  readonly query: { readonly from: string; readonly to: string };
  readonly includes: (epochMs: number) => boolean;
}

export function startOfHour(epochMs: number): number {
  return Math.floor(epochMs / HOUR_MS) * HOUR_MS;
}

/** Generates a period of whole hours between the times of two random events. It is at most 30 days long. */
export function drawHours(inspection: Inspection): Period {
  const hour = () =>
    startOfHour(pick(inspection.history.events, inspection)?.timestamp ?? inspection.product.nowMs);
  const hours = [hour(), hour()];
  const lastMs = Math.max(...hours) + HOUR_MS - 1;
  const firstMs = Math.max(Math.min(...hours), lastMs + 1 - 30 * 24 * HOUR_MS);
  return {
    query: { from: new Date(firstMs).toISOString(), to: new Date(lastMs).toISOString() },
    includes: (epochMs) => epochMs >= firstMs && epochMs <= lastMs,
  };
}
