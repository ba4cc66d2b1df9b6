/**
 * The FEEL runtime for the few expressions that an import reader evaluates. The source system's time zone is unknown, so the
 * runtime uses UTC, the default of Camunda's images.
 */
import { CYCLE_FUNCTION } from '@grevy/bpmn';
import type { FeelRuntime } from '@grevy/feel';

export function feelRuntimeAt(nowMs: number): FeelRuntime {
  return { nowMs, zone: 'UTC', random: () => 0, functions: new Map([['cycle', CYCLE_FUNCTION]]) };
}
