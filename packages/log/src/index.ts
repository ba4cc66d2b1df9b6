/** The log of a partition: its interface, and the implementations in files, in memory and on a replicated stream. */
export type {
  AppendOutcome,
  AppendRequest,
  FollowedBatch,
  LeadershipTransfer,
  LeaderInfo,
  Leadership,
  LogBatch,
  LogCursor,
  LogWriter,
  PartitionLog,
} from './partition-log.js';
export { LOG_START, logStartAt } from './chain-position.js';
export type { EntryStream, PublishOutcome, StreamEntry } from './entry-stream.js';
export { StreamLog } from './stream/stream-log.js';
export { LogError, CorruptLogError, isTrimmed, systemErrorCode, whenMissing } from './log-error.js';
export { SegmentLog, type SegmentLogSettings, type LogObserver } from './segment-log.js';
export { VolatileLog, type VolatileLogSettings } from './volatile-log.js';
export { LocalLogReader } from './local-log-reader.js';
export { decodeRecords, encodeRecords } from './record-batch.js';
export { readLog } from './read-log.js';
export { crc32 } from './checksum.js';
export { createDirectory, moveDurably, syncDirectory } from './directories.js';
export { MAX_READ_ENTRIES } from './limits.js';
