/** Sends history to a running server, one request at a time and at a limited rate (spec 37 §8). */
import { HISTORY_IMPORT_PATH, IMPORT_PATHS, type HistoryRetention, type Hold } from '@grevy/api';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { DEFAULT_HISTORY_RATE, HISTORY_REQUEST_ENTRIES, HISTORY_REQUEST_LENGTH } from '../limits.js';
import { ImportError } from '../target/import-error.js';
import { ServerError, type ServerConnection } from '../target/server-connection.js';
import type { HistoryPlan } from './history-plan.js';

export interface SentHistory {
  /** The number of entries that were too large to send, such as variables that exceed the server's message size. */
  readonly oversizedEntries: number;
}

export interface SendOptions {
  /** The maximum number of entries to send per second. */
  readonly rate?: number | undefined;
  onProgress(sent: number): void;
}

/**
 * Returns the server's retention settings. It also checks that the caller may import history, and that the server is not on hold.
 * @throws ImportError, ServerError
 */
export async function retentionOf(server: ServerConnection): Promise<HistoryRetention['retention']> {
  const { retention } = await server.json<HistoryRetention>('GET', HISTORY_IMPORT_PATH);
  const { hold } = await server.json<Hold>('GET', IMPORT_PATHS.hold);
  if (hold !== 'NONE')
    throw new ImportError('The server is on hold. Import the history after "grevy import release".');
  return retention;
}

/**
 * Sends the planned history to the server.
 * @throws ServerError or NoResponseError if a request fails
 */
export async function sendHistory(
  server: ServerConnection,
  plan: HistoryPlan,
  options: SendOptions,
): Promise<SentHistory> {
  const { rate = DEFAULT_HISTORY_RATE, onProgress } = options;
  const { transport } = server;
  let [sent, oversizedEntries] = [0, 0];
  let nextMs = 0;
  for (const list of plan.lists()) {
    for (const entries of requestsOf(list, Math.min(rate, HISTORY_REQUEST_ENTRIES))) {
      await transport.pause(Math.max(0, nextMs - transport.monotonicMs()));
      nextMs = transport.monotonicMs() + (entries.length * 1_000) / rate;
      try {
        await server.json('POST', HISTORY_IMPORT_PATH, `{"entries":[${entries.join(',')}]}`);
      } catch (error) {
        if (entries.length > 1 || !isAboutSize(error)) throw error;
        oversizedEntries++;
      }
      onProgress((sent += entries.length));
    }
  }
  return { oversizedEntries };
}

function* requestsOf(
  list: Iterable<{ readonly text: string }>,
  maxEntries: number,
): Generator<readonly string[], void> {
  let entries: string[] = [];
  let length = 0;
  for (const { text } of list) {
    if (
      entries.length > 0 &&
      (entries.length >= maxEntries || length + text.length > HISTORY_REQUEST_LENGTH)
    ) {
      yield entries;
      [entries, length] = [[], 0];
    }
    entries.push(text);
    length += text.length;
  }
  if (entries.length > 0) yield entries;
}

function isAboutSize(error: unknown): boolean {
  if (!(error instanceof ServerError)) return false;
  const kind = errorReasonOf(error.message)?.kind;
  return error.status === 413 || kind === 'COMMAND_TOO_LARGE' || kind === 'BATCH_TOO_LARGE';
}
