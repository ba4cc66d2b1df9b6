/**
 * A program that verifies a whole checkpoint in its own process; see first-reading.ts. It reads in one transaction, so another
 * process may write checkpoints meanwhile. It exits with 0 if all is intact, 65 on damage, and otherwise 2.
 *
 * Its arguments are the directory and the map size. If a third argument names a source directory, that checkpoint is first copied
 * into the empty directory.
 */

import { messageOf } from '@grevy/protocol/message-of';
import { CheckpointCorruptionError } from './checkpoint-error.js';
import { readHeader } from './checkpoint-header.js';
import { DAMAGE_EXIT_CODE, guarded } from './corruption.js';
import { openEnvironment } from './environment.js';
import { copyEntries } from './rewrite.js';
import { scanTable } from './table-scan.js';

const [directory = '', mapSizeBytes = '0', source] = process.argv.slice(2);
try {
  guarded(directory, () => {
    const environment = openEnvironment(directory, Number(mapSizeBytes));
    if (source !== undefined) copyEntries(openEnvironment(source, Number(mapSizeBytes)), environment);
    for (const [table, summary] of readHeader(environment, directory).tables) {
      for (const _entity of scanTable(environment, directory, table, summary));
    }
  });
  process.exitCode = 0;
} catch (error) {
  console.error(messageOf(error));
  process.exitCode = error instanceof CheckpointCorruptionError ? DAMAGE_EXIT_CODE : 2;
}
