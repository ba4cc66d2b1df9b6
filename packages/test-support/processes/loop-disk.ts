/** A disk that can lose power: an ext4 image on a loop device. The image has what the kernel has written out, but not the page cache. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const HAS_LOOP_DEVICE =
  process.getuid?.() === 0 && existsSync(String(spawnSync('losetup', ['--find']).stdout).trim());

export class LoopDisk {
  readonly #folder = mkdtempSync(join(tmpdir(), 'grevy-disk-'));
  readonly #image = join(this.#folder, 'image');
  readonly path: string;

  /** @param path where it is mounted, which must not exist yet */
  constructor(path?: string) {
    this.path = path ?? join(this.#folder, 'mounted');
    mkdirSync(this.path);
    execFileSync('mkfs.ext4', [
      '-q',
      '-J',
      'size=16',
      '-E',
      'lazy_itable_init=1,lazy_journal_init=1',
      this.#image,
      '6G',
    ]);
    this.#mount();
  }

  /** Discards all writes that have not reached the disk. The processes that use the disk must have been killed. */
  cutPower(): void {
    const copy = `${this.#image}.cut`;
    let modifiedMs: number;
    do {
      modifiedMs = statSync(this.#image).mtimeMs;
      execFileSync('cp', ['--sparse=always', this.#image, copy]);
    } while (statSync(this.#image).mtimeMs !== modifiedMs);
    // A child of a killed process may still have a file open. Its writes go to the image that is dropped.
    execFileSync('umount', ['--lazy', this.path]);
    renameSync(copy, this.#image);
    this.#mount();
  }

  /** Makes every write wait until `thaw`. A process that waits cannot even be killed, so thaw the disk before ending it. */
  freeze(): void {
    execFileSync('fsfreeze', ['--freeze', this.path]);
  }

  /** Does nothing unless the disk is frozen. */
  thaw(): void {
    spawnSync('fsfreeze', ['--unfreeze', this.path]);
  }

  remove(): void {
    this.thaw();
    execFileSync('umount', ['--lazy', this.path]);
    rmSync(this.#folder, { recursive: true });
  }

  #mount(): void {
    execFileSync('mount', ['-o', 'loop,noinit_itable', this.#image, this.path]);
  }
}
