// The versions of Node that installed packages are tried with. They come from conda-forge, by `micromamba`.
import { condaPrograms } from '../processes/tool-cache.js';

/** The oldest version that `engines` allows. */
export const OLDEST_NODE = '26.2.0';
/** That version, and the newest one of its line. */
export const SUPPORTED_NODES = [OLDEST_NODE, '26'];

export interface NodeVersion {
  readonly version: string;
  /** The directory of `node` and `npm`. */
  readonly bin: string;
}

/** Node in that version; undefined, with the reason printed, where it cannot be had. */
export async function installed(version: string): Promise<NodeVersion | undefined> {
  try {
    return { version, bin: await condaPrograms('nodejs', version) };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    console.log(`Not tried with Node ${version}: ${reason.slice(0, 500)}`);
    return undefined;
  }
}
