/**
 * How many cores this process may keep busy. The platform tells those that it may run on; a container often has a smaller
 * share of them, which Node.js 20 does not look at.
 */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

/** Of control groups version 2 (Linux): microseconds of processor time in each period, or `max`, and the period. */
const QUOTA_FILE = '/sys/fs/cgroup/cpu.max';

export function usableCores(): number {
  let quota: string;
  try {
    quota = readFileSync(QUOTA_FILE, 'utf8');
  } catch {
    return availableParallelism(); // another system, or no quota for this process
  }
  return Math.min(availableParallelism(), coresOfQuota(quota));
}

/** Infinite without a limit. */
export function coresOfQuota(text: string): number {
  const [, quota, period] = /^(\d+) (\d+)/.exec(text) ?? [];
  return quota === undefined || period === undefined ? Infinity : Number(quota) / Number(period);
}
