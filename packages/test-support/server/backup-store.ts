// A backup store in a directory that lasts until the end of the test.
import { directoryWith } from '../mocks/temporary-files.js';

/** @returns the variables of a server that uses it */
export function temporaryBackupStore(): Readonly<Record<string, string>> {
  return {
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: directoryWith(),
  };
}
