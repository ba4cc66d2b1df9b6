// Measures what another process reads from its `read-model.db`, as if all caches were empty. It needs Linux and a C compiler.
//
// The disk is modelled, so the figures do not depend on the machine. A page that is not in the modelled cache costs one request.
// If the pages before it are cached, the request also reads ahead, twice as many pages as those and at most 128 KiB, much as Linux
// does by default. A full cache drops its oldest pages.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect } from '../../read-model/dist/storage/sqlite.js';

export const PAGE_BYTES = 4_096;
const MAX_READ_AHEAD_PAGES = 32;

export class ReadMeter {
  #trace;
  #cachedPages;

  /** The variables that the measured process needs in its environment. */
  env;

  /** Undefined where the instrument does not work. */
  static build({ cacheBytes = 200e6 } = {}) {
    if (process.platform !== 'linux') return undefined;
    const directory = mkdtempSync(join(tmpdir(), 'grevy-read-meter-'));
    process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
    const [library, trace] = [join(directory, 'trace-reads.so'), join(directory, 'trace')];
    const source = fileURLToPath(new URL('trace-reads.c', import.meta.url));
    if (spawnSync('cc', ['-std=c23', '-shared', '-fPIC', '-O2', '-o', library, source]).status !== 0)
      return undefined;
    writeFileSync(trace, '');
    return new ReadMeter(library, trace, cacheBytes);
  }

  constructor(library, trace, cacheBytes) {
    this.env = { LD_PRELOAD: library, GREVY_READ_TRACE: trace };
    this.#trace = trace;
    this.#cachedPages = cacheBytes / PAGE_BYTES;
  }

  /**
   * @returns the `bytes` that SQLite has read during the work, the `requests` to the modelled disk, and the different `pages`, each
   * of which would be a request without read-ahead
   */
  async measure(file, work) {
    emptyPageCaches(file);
    truncateSync(this.#trace);
    await work();
    const trace = readFileSync(this.#trace);
    const reads = [];
    for (let at = 0; at + 16 <= trace.length; at += 16)
      reads.push([trace.readDoubleLE(at), trace.readDoubleLE(at + 8)]);
    return costOf(reads, this.#cachedPages);
  }
}

/** Each connection of SQLite empties its cache when another one has committed. */
function emptyPageCaches(file) {
  const database = connect(file, false);
  try {
    const { user_version: version } = database.prepare('PRAGMA user_version').get();
    database.exec(`PRAGMA busy_timeout = 60000; PRAGMA synchronous = OFF; PRAGMA user_version = ${version};
      PRAGMA wal_checkpoint(PASSIVE)`);
  } finally {
    database.close();
  }
}

/** @param reads pairs of an offset and a length */
export function costOf(reads, cachedPages) {
  const [cache, seen, arrivals] = [new Set(), new Set(), []];
  let [bytes, requests, dropped] = [0, 0, 0];
  for (const [offset, length] of reads) {
    bytes += length;
    for (let page = Math.floor(offset / PAGE_BYTES); page * PAGE_BYTES < offset + length; page++) {
      seen.add(page);
      if (cache.has(page)) continue;
      requests += 1;
      let before = 0;
      while (2 * before < MAX_READ_AHEAD_PAGES && cache.has(page - before - 1)) before += 1;
      for (let next = page; next < page + Math.max(1, 2 * before) && !cache.has(next); next++) {
        cache.add(next);
        arrivals.push(next);
      }
      while (cache.size > cachedPages) cache.delete(arrivals[dropped++]);
    }
  }
  return { bytes, requests, pages: seen.size };
}
