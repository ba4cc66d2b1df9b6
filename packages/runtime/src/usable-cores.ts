/**
 * Determines how many cores this process may use. A container's CPU quota is often lower than the number of available cores, and
 * Node.js 20 ignores that quota.
 */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

/**
 * The CPU quota file of Linux cgroups v2. It contains the microseconds of CPU time per period (or `max`), and then the period.
 */
const QUOTA_FILE = '/sys/fs/cgroup/cpu.max';

export function usableCores(): number {
  let quota: string;
  try {
    quota = readFileSync(QUOTA_FILE, 'utf8');
  } catch {
    return availableParallelism(); // This is not Linux, or the process has no quota.
  }
  return Math.min(availableParallelism(), coresOfQuota(quota));
}

/** Converts the content of the quota file to a number of cores. Returns Infinity if there is no limit. */
export function coresOfQuota(text: string): number {
  const [, quota, period] = /^(\d+) (\d+)/.exec(text) ?? [];
  return quota === undefined || period === undefined ? Infinity : Number(quota) / Number(period);
}
