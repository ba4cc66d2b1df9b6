// Uses a server in all ways for two hours, or for as many minutes as the argument says, and watches its memory:
// npm run soak -- 10
import { spawnSync } from 'node:child_process';

const [minutes = '120'] = process.argv.slice(2);
const { status } = spawnSync('npx', ['vitest', 'run', 'e2e/gateway/soak.test.ts'], {
  stdio: 'inherit',
  shell: process.platform === 'win32',
  env: { ...process.env, GREVY_SOAK_MINUTES: minutes },
});
process.exit(status ?? 1);
