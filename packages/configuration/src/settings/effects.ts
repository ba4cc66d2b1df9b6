/** The reasons why some of Zeebe's settings have no effect in Grevy, or stop the start. */
import type { Effect, NoEffect } from '../values/setting.js';

const none = (reason: string): NoEffect => ({ kind: 'none', reason });

export const NO_JVM = none('there is no Java virtual machine with thread pools to tune');
export const NO_ROCKSDB = none('the state is not kept in RocksDB');
export const NO_RAFT = none('NATS replicates the logs and has its own election timeouts');
export const NO_BROKER_TRAFFIC = none('brokers and gateways communicate only through the internal port');
export const ENGINE_FIXED = none('this behavior of the engine is fixed');
export const NO_APPENDER_LIMIT = none('commands are limited before they reach the log');
export const NO_BACKUP_STORES = none('backups go to a directory or to S3');
export const START_SCRIPT = none('the start script of the image reads it');
export const NO_COMPRESSION = none('backups are not compressed');

/**
 * The server refuses to start if gateway interceptors are configured. Grevy cannot run them, and one of them may be meant to
 * enforce access control.
 */
export const NO_INTERCEPTORS = {
  kind: 'refused',
  reason: 'this server has none, and calls would not be intercepted',
} as const satisfies Effect;
