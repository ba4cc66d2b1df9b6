/**
 * Recognises network file systems. The data directory and the checkpoints rely on locks and memory maps, which are less reliable
 * there than on a local disk.
 */
import { statfs } from 'node:fs/promises';

/** Numbers by which Linux names file systems (`statfs`). */
const NETWORK_FILE_SYSTEMS: ReadonlyMap<number, string> = new Map([
  [0x6969, 'NFS'],
  [0x517b, 'SMB'],
  [0xff534d42, 'SMB'],
  [0xfe534d42, 'SMB'],
  [0x5346414f, 'AFS'],
  [0x00c36400, 'CephFS'],
  [0x01021997, '9P'],
  [0x0bd00bd0, 'Lustre'],
  [0x47504653, 'GPFS'],
  [0x01161970, 'GFS2'],
]);

/** Returns the name of the network file system that contains the directory; undefined if the file system is local or unknown. */
export async function networkFileSystemOf(directory: string): Promise<string | undefined> {
  if (process.platform !== 'linux') return undefined;
  const { type } = await statfs(directory);
  return networkFileSystem(type);
}

/**
 * Returns the name of a network file system, or undefined for any other type of file system.
 * @param type the 32-bit type from `statfs`, which some platforms report as a negative number
 */
export function networkFileSystem(type: number): string | undefined {
  return NETWORK_FILE_SYSTEMS.get(type >>> 0);
}
