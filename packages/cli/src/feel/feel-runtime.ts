/** Provides the clock and the time zone for FEEL expressions on the command line: those of this machine, or a fixed time. */
import { FeelDateTime, parseDateTime, type FeelRuntime } from '@grevy/feel';
import { systemZone } from '@grevy/runtime';
import { UsageFailure } from '../terminal/failure.js';

/**
 * Returns the clock, the time zone and the random numbers for evaluating an expression.
 * @param now a fixed time, such as `2024-02-29T14:14:15.678+01:00[Europe/Berlin]`, whose zone is optional; the current time if
 * undefined
 */
export function feelRuntime(now: string | undefined): FeelRuntime {
  if (now === undefined) {
    return { nowMs: Date.now(), zone: systemZone().id, random: Math.random };
  }
  const [, moment = now, region] = /^(.*?)(?:\[(.+)\])?$/s.exec(now) ?? [];
  const parsed = parseDateTime(moment);
  if (!(parsed instanceof FeelDateTime)) {
    throw new UsageFailure(
      `--now needs a date and time with an offset, such as 2024-02-29T14:14:15+01:00[Europe/Berlin], but got "${now}"`,
    );
  }
  const zone = region ?? offsetText(parsed.offsetSeconds);
  return { nowMs: parsed.epochMs, zone, random: Math.random };
}

function offsetText(offsetSeconds: number): string {
  if (offsetSeconds === 0) return 'Z';
  const minutes = Math.abs(offsetSeconds) / 60;
  const two = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  return `${offsetSeconds < 0 ? '-' : '+'}${two(minutes / 60)}:${two(minutes % 60)}`;
}
