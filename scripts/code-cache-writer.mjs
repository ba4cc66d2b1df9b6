// Loaded into every thread of the server that `code-cache.mjs` runs: stores the thread's compiled code when it ends.
import { renameSync, statSync, writeFileSync } from 'node:fs';
import v8 from 'node:v8';
import { threadId } from 'node:worker_threads';
import { cacheFileOf, cacheOf, loadedChunks } from '../packages/grevy/dist/chunk-loader.js';

// V8 accepts code only under the flags that it was stored with, and a server changes one after it has started.
v8.setFlagsFromString = () => undefined;

process.on('exit', () => {
  for (const name of loadedChunks.keys()) {
    const file = cacheFileOf(name);
    const cache = cacheOf(name);
    // Of the threads that share a chunk, the one that has compiled most of it wins.
    if (cache.length <= (statSync(file, { throwIfNoEntry: false })?.size ?? 0)) continue;
    writeFileSync(`${file}.${threadId}`, cache);
    renameSync(`${file}.${threadId}`, file);
  }
});
