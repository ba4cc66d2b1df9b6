/**
 * Writes the rows of deployed resources. Every partition has the same deployment events, so a row is inserted immediately, and
 * only if it is new. All partitions then find the same row, whichever of them is projected first.
 */
import { deflateRawSync } from 'node:zlib';
import type { Tables } from '../../projection/tables.js';

type DefinitionTable = 'definitions' | 'decisionRequirements' | 'decisions' | 'forms' | 'linkedResources';

export function isKnown({ database }: Tables, table: DefinitionTable, key: number): boolean {
  return database.prepare(`SELECT 1 FROM ${table} WHERE key = ?`).get(key) !== undefined;
}

export function markDeleted({ database }: Tables, table: DefinitionTable, key: number): void {
  database.prepare(`UPDATE ${table} SET isDeleted = 1 WHERE key = ?`).run(key);
}

/** Records which deployment has created a file. A file that an older release has deployed has no deployment key. */
export function keepDeployment({ database }: Tables, key: number, deploymentKey: number): void {
  if (deploymentKey > 0)
    database
      .prepare('INSERT OR IGNORE INTO deployedFiles (deployment, key) VALUES (?, ?)')
      .run(deploymentKey, key);
}

export function keepResource({ database }: Tables, key: number, resource: Uint8Array): void {
  database
    .prepare('INSERT OR IGNORE INTO resources (key, content) VALUES (?, ?)')
    .run(key, deflateRawSync(resource));
}
