/** Takes the caller's span from the header `traceparent`, so that the trace of a process instance can link to it (ADR 210). */
import { FEATURE_LEVELS, remoteSpanOf, traceparentOf } from '@grevy/protocol';
import type { Caller } from './caller.js';
import type { CommandServices } from './command.js';

/**
 * Returns the `traceparent` to store with a command, or an empty string. Proxies and libraries add the header unasked, so it never
 * causes a rejection: it is left out if it is invalid, if nobody exports traces, or if a broker could not read it yet.
 */
export function storedTraceparent(caller: Caller, { settings, bus }: CommandServices): string {
  if (settings.tracing === undefined) return '';
  const span = remoteSpanOf(caller.traceparentHeader ?? '');
  if (span === undefined) return '';
  const topology = bus.topology();
  const isReadable =
    topology !== undefined && (topology.lowerFeatureLevel ?? Infinity) >= FEATURE_LEVELS.GREVY_2_1;
  return isReadable ? traceparentOf(span) : '';
}
