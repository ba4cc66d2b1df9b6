/** Removes all history that has ended, as the cleanup of a server with a very short retention does. */
import type { Projection } from '@grevy/read-model';
import { removeExpired } from '../../../read-model/src/retention/remove-expired.js';
import { InstanceTrimming } from '../../../read-model/src/retention/trim-instances.js';
import { removeUnusedRows } from '../../../read-model/src/retention/unused-rows.js';

const RETENTION = { afterEndMs: 1, whileRunningMs: 1, auditMs: 1, ofProcess: {} };

/** @returns how often instances were removed */
export function expire(projection: Projection, nowMs: number): number {
  let count = 0;
  for (let removed; (removed = removeExpired(projection, RETENTION, nowMs)); projection.write())
    count += Number(removed === 'instances');
  projection.write();
  for (const pass of [
    new InstanceTrimming(projection, RETENTION).pass(nowMs),
    removeUnusedRows(projection, RETENTION, nowMs),
  ]) {
    for (const outcome of pass) {
      if (outcome === 'waiting') break;
      projection.write();
    }
  }
  projection.write();
  return count;
}
