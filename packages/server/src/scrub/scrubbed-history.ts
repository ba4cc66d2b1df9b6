/** Lets the scrubber, which periodically checks stored data for damage, read the files of a broker's read model one at a time. */
import type { ScrubbedStore } from '@grevy/broker';
import type { ServerReadModel } from '../read-model/server-read-model.js';
import { identityOnDisk } from './identity-on-disk.js';
import { type ProgressPlace, type ScrubbedPart, StoredPasses } from './stored-passes.js';

type HistoryFile = ReturnType<ServerReadModel['files']>[number];

export function scrubbedHistory(
  history: Pick<ServerReadModel, 'files'>,
  place: ProgressPlace,
): ScrubbedStore {
  const schedule = new StoredPasses('scrub-history.json', place, () => history.files().map(partOf));
  return {
    name: 'history',
    isDamaged: () => history.files().some((file) => file.isDamaged()),
    verify: (pace) => schedule.runDue(pace),
    schedule,
  };
}

/**
 * Wraps a read model file for the scrubber, which checks files for damage. The scrubber saves its progress under the returned ID,
 * so the ID must change whenever that progress becomes invalid. The ID therefore includes the schema revision and the exporter's
 * ID. The latter changes if an older copy overwrites the file.
 */
function partOf(started: HistoryFile): ScrubbedPart {
  return {
    id: `${started.exporter.id} ${started.schemaRevision} ${identityOnDisk(started.file)}`,
    scrub: (pace, progress) => started.scrub(pace, progress),
  };
}
