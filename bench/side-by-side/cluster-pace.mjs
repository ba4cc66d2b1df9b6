// Three brokers at a fixed rate beside those of the last release: appends, latency and CPU time, and the memory of a new cluster.
import { LATEST_RELEASE } from './released.mjs';

const SELECTION = {
  PRODUCTS: `grevy,${LATEST_RELEASE}`,
  CLUSTER_TRANSPORTS: 'grpc,grpc-polls,rest',
  NEW_CLUSTER_PARTITIONS: '12',
  MODELS: 'realistic',
  BROKERS: '3',
  PHASES: 'paced',
  PACED_SECONDS: '120',
  AT_ONCE: 'true',
  SCALE: '0.5',
  STARTS: '0',
};

for (const [name, value] of Object.entries(SELECTION)) process.env[name] ??= value;
await import('./side-by-side.mjs');
