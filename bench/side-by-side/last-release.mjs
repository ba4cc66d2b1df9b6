// The short comparison of this build with the last release, for every change to the path of a command.
import { LATEST_RELEASE } from './released.mjs';

const SELECTION = {
  PRODUCTS: `grevy,${LATEST_RELEASE}`,
  TRANSPORTS: 'rest',
  MODELS: 'one-task',
  BROKERS: '1',
  PHASES: 'saturated',
  SCALE: '0.5',
  ROUNDS: '7',
  STARTS: '9',
  IDLE_SECONDS: '0',
};

for (const [name, value] of Object.entries(SELECTION)) process.env[name] ??= value;
await import('./side-by-side.mjs');
