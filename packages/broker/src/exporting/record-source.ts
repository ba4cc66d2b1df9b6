/** Where the export loop gets the committed records from, batch by batch. */
import type { ExporterLogger } from '@grevy/exporter-api';
import { LocalLogReader } from '@grevy/log';

export interface RecordSource {
  /** The records of the next batch up to the committed position; undefined when there is none yet. */
  next(committedPosition: number): Promise<Uint8Array | undefined>;
  close(): Promise<void>;
}

/** Opens a source that begins with the batch that holds a position, or with the oldest batch that is kept. */
export type OpenRecordSource = (from: number | 'start') => Promise<RecordSource>;

/** The options for rebuilding values that a record contains only in part, from earlier records. */
export interface RebuildOptions {
  readonly openSource: OpenRecordSource;
  readonly committedPosition: () => number;
  readonly logger: ExporterLogger;
  /**
   * Whether the log is only in memory, and so is small and does not survive a restart. In that case all variable values stay
   * cached, and the log need not keep earlier records to rebuild them.
   */
  readonly isLogInMemory: boolean;
}

/** Reads the segment files of a local log; works in any thread. */
export function logDirectorySource(directory: string): OpenRecordSource {
  return async (from) => {
    const cursor = await LocalLogReader.open({ directory }, from);
    return {
      async next(committedPosition) {
        const batch = await cursor.next(committedPosition);
        return batch?.payload;
      },
      close: () => cursor.close(),
    };
  };
}
