// The versions of Node that installed packages are tried with. They come from conda-forge, by `micromamba`.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
const CACHE = process.env['GREVY_TEST_NODES_CACHE'] ?? join(homedir(), '.cache', 'grevy-test-nodes');

/** The oldest version that `engines` allows and conda-forge has. It cannot `require` ES modules. */
export const OLDEST_NODE = '20.17.0';
/** That version, and the newest one of each later line with long-term support. */
export const SUPPORTED_NODES = [OLDEST_NODE, '22', '24', '26'];

export interface NodeVersion {
  readonly version: string;
  /** The directory of `node` and `npm`. */
  readonly bin: string;
}

/** Node in that version; undefined, with the reason printed, where it cannot be had. */
export async function installed(version: string): Promise<NodeVersion | undefined> {
  const directory = join(CACHE, version);
  const bin = join(directory, 'bin');
  try {
    if (!existsSync(join(bin, 'node'))) {
      const packages = ['-c', 'conda-forge', `nodejs=${version}`];
      await run('micromamba', ['create', '-q', '-y', '-p', directory, ...packages], { timeout: 240_000 });
    }
    return { version, bin };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    console.log(`Not tried with Node ${version}: ${reason.slice(0, 500)}`);
    return undefined;
  }
}
