// Runs a program in a network namespace that has nothing but loopback, for servers that listen on all addresses.
import { spawnSync } from 'node:child_process';
import { networkInterfaces } from 'node:os';

const MARK = 'BENCH_IS_IN_NAMESPACE';
const UNSHARE = ['--user', '--map-root-user', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];

export function isInNamespace() {
  const addresses = Object.values(networkInterfaces()).flat();
  return process.env[MARK] === '1' && addresses.every(({ internal }) => internal);
}

export function canEnterNamespace() {
  return process.env[MARK] === undefined && spawnSync('unshare', [...UNSHARE, 'true']).status === 0;
}

/** Runs this program again in such a namespace, and returns its exit code. */
export function runAgainInNamespace() {
  const env = { ...process.env, [MARK]: '1' };
  return spawnSync('unshare', [...UNSHARE, ...process.argv], { env, stdio: 'inherit' }).status ?? 1;
}
