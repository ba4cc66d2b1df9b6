// Runs a cluster under load, changes it, and lets its brokers fail by chance, for an hour or for as many minutes as the argument says:
// npm run chaos -- 5
// Clients order 20 times a second, so that it may run beside other work, or as often as the second argument says.
import { spawnSync } from 'node:child_process';

const [minutes = '60', orders = '20'] = process.argv.slice(2);
const { status } = spawnSync('npx', ['vitest', 'run', 'e2e/failover/chaos.test.ts'], {
  stdio: 'inherit',
  shell: process.platform === 'win32',
  env: { ...process.env, GREVY_CHAOS_MINUTES: minutes, GREVY_CHAOS_ORDERS: orders },
});
process.exit(status ?? 1);
