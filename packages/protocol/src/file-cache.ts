/**
 * Keeps what has been computed from a file, by its content, for programs that read the same files again and again: tests and
 * `grevy dev` (ADR 185). A server leaves the cache off. Results are shared, so they must be immutable, and depend only on the
 * content and on their key.
 */
import { decodeUtf8 } from './codec/text-encoding.js';
import { MAX_CACHED_FILE_BYTES } from './limits.js';

/** Returns the file's result with this key, and computes it if it is not cached. A key always stands for the same type. */
export type FileResults = <Result>(key: string, compute: () => Result) => Result;

/** The results of each file by its text. The file that was used last comes last. */
let files: Map<string, Map<string, unknown>> | undefined;
let cachedLength = 0;

/** Turns the cache on for the rest of this thread's life. */
export function cacheFiles(): void {
  files ??= new Map();
}

export function resultsOf(content: Uint8Array): FileResults {
  const results = entryOf(content);
  return <Result>(key: string, compute: () => Result): Result => {
    if (results === undefined) return compute();
    if (!results.has(key)) results.set(key, compute());
    return results.get(key) as Result;
  };
}

function entryOf(content: Uint8Array): Map<string, unknown> | undefined {
  if (files === undefined || content.length > MAX_CACHED_FILE_BYTES) return undefined;
  const text = decodeUtf8(content);
  if (text === undefined) return undefined;
  const results = files.get(text) ?? new Map<string, unknown>();
  if (!files.delete(text)) cachedLength += text.length;
  files.set(text, results);
  for (const oldest of files.keys()) {
    if (cachedLength <= MAX_CACHED_FILE_BYTES) break;
    files.delete(oldest);
    cachedLength -= oldest.length;
  }
  return results;
}
