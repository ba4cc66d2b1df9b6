/**
 * Reads the state of a server's import, including whether the server has received everything that `apply` announced (spec 37 §4,
 * ADR 213).
 */
import { IMPORT_PATHS, type ImportStatus } from '@grevy/api';
import { type ServerConnection, ServerError } from './server-connection.js';
import { ImportError } from './import-error.js';

export interface ImportCounts {
  readonly resources: number;
  readonly hierarchies: number;
  readonly messages: number;
}

export interface ImportState {
  /** The phase of the import. It is `none` again after an abort, and `exporting` while `grevy export` has the server on hold. */
  readonly phase: 'none' | 'importing' | 'releasing' | 'released' | 'exporting';
  /** The id of the running import, or of the import that was released. */
  readonly importId: string | undefined;
  readonly bundleId: string | undefined;
  readonly stored: ImportCounts;
  /**
   * The numbers of resources, hierarchies and messages that the `apply` command announced when it began the import. Undefined if
   * the import was not begun by that command.
   */
  readonly expected: ImportCounts | undefined;
  /** Whether the server has stored as many resources, hierarchies and messages as were announced at the start of the import. */
  readonly isComplete: boolean;
  readonly status: ImportStatus;
}

/**
 * Builds the import id, which the server stores in its log. The id includes the expected counts. The `release` command can thus
 * tell that an import was interrupted, without having to read the bundle.
 */
export function importIdOf(bundleId: string, { resources, hierarchies, messages }: ImportCounts): string {
  return `${bundleId}/${resources}/${hierarchies}/${messages}`;
}

export async function readImportState(server: ServerConnection): Promise<ImportState> {
  try {
    return stateOf(await server.json<ImportStatus>('GET', IMPORT_PATHS.status));
  } catch (error) {
    if (!(error instanceof ServerError) || error.status !== 404) throw error;
    throw new ImportError('The server cannot import or export, because it is not Grevy.');
  }
}

export function stateOf(status: ImportStatus): ImportState {
  const { partitions } = status;
  const sum = (name: 'hierarchies' | 'messages' | 'incompleteHierarchies') =>
    partitions.reduce((total, partition) => total + partition[name], 0);
  const stored = {
    resources: Math.min(...partitions.map(({ resources }) => resources)),
    hierarchies: sum('hierarchies'),
    messages: sum('messages'),
  };
  const importId = partitions.find(({ bundleId }) => bundleId !== null)?.bundleId ?? undefined;
  const [, bundleId = importId, ...counts] = /^(.*)\/(\d+)\/(\d+)\/(\d+)$/.exec(importId ?? '') ?? [];
  const [resources, hierarchies = 0, messages = 0] = counts.map(Number);
  const expected = resources === undefined ? undefined : { resources, hierarchies, messages };
  const isComplete =
    partitions.every((partition) => partition.bundleId === importId) &&
    sum('incompleteHierarchies') === 0 &&
    (expected === undefined || importIdOf('', expected) === importIdOf('', stored));
  return { phase: phaseOf(status, importId), importId, bundleId, stored, expected, isComplete, status };
}

function phaseOf({ partitions }: ImportStatus, importId: string | undefined): ImportState['phase'] {
  const holds = new Set(partitions.map(({ hold }) => hold));
  if (holds.has('RELEASING')) return 'releasing';
  if (holds.has('IMPORT')) return 'importing';
  if (holds.has('EXPORT')) return 'exporting';
  return importId === undefined ? 'none' : 'released';
}

/** Formats the stored counts, such as `3 of 3 resources, 40 of 100 root instances and 0 of 2 messages`. */
export function formatStored({ stored, expected }: ImportState): string {
  const count = (name: keyof ImportCounts) =>
    [stored[name], ...(expected === undefined ? [] : [expected[name]])]
      .map((each) => each.toLocaleString('en'))
      .join(' of ');
  return `${count('resources')} resources, ${count('hierarchies')} root instances and ${count('messages')} messages`;
}
