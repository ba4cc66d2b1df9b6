/**
 * Watches folders for file system events. The events only trigger an earlier poll, so a folder that cannot be watched is not an
 * error.
 */
import { type FSWatcher, watch } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import { MAX_WATCHED_FILES } from '../limits.js';

/**
 * Whether to watch recursively. On other platforms, Node.js would open a watcher for every file, including those in
 * `node_modules`.
 */
const IS_RECURSIVE = process.platform === 'darwin' || process.platform === 'win32';
const SKIPPED_FOLDER = /^(?:\..*|node_modules|site-packages|__pycache__)$/;

type Listener = (absolutePath: string, isNewFolder: boolean) => void;

export class FileEvents {
  readonly #watchers = new Map<string, FSWatcher>();
  readonly #listeners: Listener[] = [];
  #isClosed = false;

  listen(listener: Listener): void {
    this.#listeners.push(listener);
  }

  async watch(root: string): Promise<void> {
    const folders = [resolve(root)];
    for (const folder of folders) {
      if (!this.#open(folder) || IS_RECURSIVE) continue;
      for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => []))
        if (entry.isDirectory() && !SKIPPED_FOLDER.test(entry.name)) folders.push(join(folder, entry.name));
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const watcher of this.#watchers.values()) watcher.close();
  }

  #open(folder: string): boolean {
    if (this.#isClosed || this.#watchers.size >= MAX_WATCHED_FILES) return false;
    // An existing watcher may belong to a deleted folder of the same name, so it is replaced.
    this.#watchers.get(folder)?.close();
    try {
      const watcher = watch(folder, { recursive: IS_RECURSIVE }, (type, name) => {
        if (name !== null) void this.#publish(folder, name, type === 'rename');
      });
      this.#watchers.set(
        folder,
        watcher.on('error', () => watcher.close()),
      );
      return true;
    } catch {
      return false;
    }
  }

  async #publish(folder: string, name: string, mayBeNew: boolean): Promise<void> {
    const path = join(folder, name);
    const isSkipped = name.split(sep).some((part) => SKIPPED_FOLDER.test(part));
    if (isSkipped && name.includes(sep)) return;
    const isNewFolder =
      mayBeNew && !isSkipped && (await lstat(path).catch(() => undefined))?.isDirectory() === true;
    if (isNewFolder && !IS_RECURSIVE) await this.watch(path);
    for (const listener of this.#listeners) listener(path, isNewFolder);
  }
}
