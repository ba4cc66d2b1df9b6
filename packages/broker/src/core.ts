/** `@grevy/broker/core`: the loop of a partition without log, disk and threads, for callers that drive it in memory. */
export { PartitionCore } from './core/partition-core.js';
export { Replay } from './core/replay.js';
export { DEFAULT_CHECKS } from './core/check-settings.js';
export type { Moment } from './core/moment.js';
export type { TurnResult } from './core/turn.js';
export { OpenJobStreams } from './open-job-streams.js';
export { outcomeOf } from './partition/waiting-requests.js';
