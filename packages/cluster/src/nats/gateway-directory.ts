/**
 * The temporary directory of the `nats-server` beside a standalone gateway. Neither outlives a gateway that is killed: a shell
 * that waits for the end of the gateway removes both. Where that is killed too, as in a container, the next gateway does.
 */
import { spawn } from 'node:child_process';
import { type FileHandle, lstat, mkdtemp, open, readdir, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Runtime } from '@grevy/protocol';
import { tryLock } from 'fs-native-extensions';
import { stopOrphan } from './orphaned-server.js';

const PREFIX = 'grevy-gateway-';
/** The gateway has it locked for as long as it lives. Process ids would not tell, since containers repeat them. */
const LOCK = 'gateway.lock';

/** Its input ends when the gateway does. The server keeps nothing that it would have to save. */
const CLEAN_UP = 'read -r line; kill -9 "$(cat "$1/server.pid")"; rm -rf "$1"';

export interface GatewayDirectory {
  readonly path: string;
  /** Stop the `nats-server` first. */
  readonly remove: () => Promise<void>;
}

export async function createGatewayDirectory(runtime: Runtime, parent = tmpdir()): Promise<GatewayDirectory> {
  for (const name of await readdir(parent).catch(() => [])) {
    // What cannot be removed is no reason not to start.
    if (name.startsWith(PREFIX)) await removeIfAbandoned(join(parent, name), runtime).catch(() => undefined);
  }
  const path = await mkdtemp(join(parent, PREFIX));
  const lock = await createLock(path);
  const cleaner = spawn('/bin/sh', ['-c', CLEAN_UP, 'grevy-cleanup', path], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  // Windows has no such shell.
  cleaner.on('error', () => undefined);
  cleaner.unref();
  return {
    path,
    async remove() {
      cleaner.kill('SIGKILL');
      await lock.close();
      await rm(path, { recursive: true, force: true });
    },
  };
}

/** It gets its name once it is locked, so that no other gateway takes the directory for abandoned in between. */
async function createLock(directory: string): Promise<FileHandle> {
  const unnamed = join(directory, `${LOCK}.new`);
  const lock = await open(unnamed, 'w');
  try {
    if (tryLock(lock.fd)) await rename(unnamed, join(directory, LOCK));
  } catch {
    // On a file system without locks, no other gateway touches the directory.
  }
  return lock;
}

/** @throws for a directory without a lock file, which may belong to a running gateway of an older release */
async function removeIfAbandoned(directory: string, runtime: Runtime): Promise<void> {
  const status = await lstat(directory);
  // The files of another user must not name a process to be stopped.
  if (!status.isDirectory() || status.uid !== (process.getuid?.() ?? status.uid)) return;
  const lock = await open(join(directory, LOCK), 'r+');
  try {
    if (!tryLock(lock.fd)) return;
  } finally {
    await lock.close();
  }
  await stopOrphan(directory, runtime);
  await rm(directory, { recursive: true, force: true });
}
