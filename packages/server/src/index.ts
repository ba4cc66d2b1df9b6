/** `@grevy/server`: an embeddable server. Its settings are `@grevy/server/configuration`. */
import type { readBackups as ReadBackups } from './backup/read-backups.js';
import type { restoreBackup as RestoreBackup } from './backup/restore.js';
import type { restoreHistory as RestoreHistory } from './backup/restore-history.js';
import type { verifyBackup as VerifyBackup } from './backup/verify-backup.js';
import type { acceptLoss as AcceptLoss } from './cluster/accept-loss.js';
import type { startStandaloneGateway as StartStandaloneGateway } from './standalone-gateway.js';

export { serverLog } from './logging/server-log.js';
export { openToOthers } from './open-to-others.js';
export type { EmbeddedOptions, EmbeddedServer } from './embedded-options.js';
export type { RestoreOptions } from './backup/restore-options.js';
export type { RestoredHistory } from './backup/restore-history.js';
export type { Server, ServerOptions } from './server-options.js';
export { startServer } from './start-server.js';

/** Starts a gateway without a broker. Its code is loaded on first use, so that other servers need not load it. */
export const startStandaloneGateway: typeof StartStandaloneGateway = async (...options) =>
  (await import('./standalone-gateway.js')).startStandaloneGateway(...options);

/**
 * Lets a partition continue after its log has lost acknowledged records. The code in `cluster/accept-loss.ts` is loaded on first
 * use.
 */
export const acceptLoss: typeof AcceptLoss = async (options) =>
  (await import('./cluster/accept-loss.js')).acceptLoss(options);

/** Lists the backups of a store. The code in `backup/read-backups.ts` is loaded on first use. */
export const readBackups: typeof ReadBackups = async (options) =>
  (await import('./backup/read-backups.js')).readBackups(options);

/** Restores a backup into an empty data directory. The code in `backup/restore.ts` is loaded on first use. */
export const restoreBackup: typeof RestoreBackup = async (options) =>
  (await import('./backup/restore.js')).restoreBackup(options);

/** Fills the gaps in a stopped broker's history from a backup. The code in `backup/restore-history.ts` is loaded on first use. */
export const restoreHistory: typeof RestoreHistory = async (options) =>
  (await import('./backup/restore-history.js')).restoreHistory(options);

/** Verifies a backup by restoring it into a temporary directory. The code in `backup/verify-backup.ts` is loaded on first use. */
export const verifyBackup: typeof VerifyBackup = async (options) =>
  (await import('./backup/verify-backup.js')).verifyBackup(options);
