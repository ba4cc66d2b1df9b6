/** The backup store belongs to the original, so a restored copy refuses every request for it, and says why. */
import { BackupRefusal, type Backups } from '@grevy/management';

const REASON = 'This is a restored copy, which does not use the backup store of its original.';

/** The status 400 is the same as for a server without a backup store. */
const refuse = () => Promise.reject(new BackupRefusal(400, REASON));

export const BACKUPS_OF_COPY: Backups = { schedule: refuse, all: refuse, remove: refuse };
