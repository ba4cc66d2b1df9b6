// The surroundings of the servers in one run of the side-by-side benchmark.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const CACHE = fileURLToPath(new URL('../../.cache/bench/', import.meta.url));
const SYNC_DELAY = join(CACHE, 'sync-ms');
const SLOW_SYNC = fileURLToPath(
  new URL('../../packages/test-support/processes/slow-sync.c', import.meta.url),
);
/** The version in the Dockerfile. */
const NODE_OF_IMAGE = '26';

const PROFILES = {
  defaults: { signIn: false, syncMs: 0, roundTripMs: 0 },
  'as-deployed': { signIn: true, syncMs: 3, roundTripMs: 2 },
};

const { PROFILE: name = 'defaults', ROUND_TRIP_MS, SERVER_NODE = NODE_OF_IMAGE } = process.env;
if (!(name in PROFILES))
  throw new Error(`PROFILE is "${name}", but there are only ${Object.keys(PROFILES).join(', ')}.`);

export const PROFILE = {
  ...PROFILES[name],
  roundTripMs: Number(ROUND_TRIP_MS ?? PROFILES[name].roundTripMs),
  node: SERVER_NODE,
};

/** The words of the command that starts Node.js in a profile. `node` is a path, or a version to install from conda-forge. */
export function nodeCommand({ node, syncMs }) {
  mkdirSync(CACHE, { recursive: true });
  const prefix = join(CACHE, `node-${node}`);
  const program = isAbsolute(node) ? node : join(prefix, 'bin/node');
  if (!existsSync(program))
    execFileSync('micromamba', ['create', '-q', '-y', '-p', prefix, '-c', 'conda-forge', `nodejs=${node}`]);
  if (syncMs === 0) return [program];
  const slowSync = join(CACHE, 'slow-sync');
  if (!existsSync(slowSync) || statSync(slowSync).mtimeMs < statSync(SLOW_SYNC).mtimeMs)
    execFileSync('cc', ['-std=c23', '-pthread', '-o', slowSync, SLOW_SYNC]);
  delaySyncs(syncMs);
  return [slowSync, SYNC_DELAY, program];
}

/** Changes the delay for the running servers whose profile has one. `syncMs` may be a range, such as `2-20`. */
export function delaySyncs(syncMs) {
  writeFileSync(SYNC_DELAY, String(syncMs));
}
