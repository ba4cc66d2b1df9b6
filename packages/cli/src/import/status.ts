/** `grevy import status`: whether a server is on hold, and how far its import is. */
import { formatStored, type ImportState, readImportState } from '@grevy/import';
import type { FlagValues } from '../terminal/flag-options.js';
import { type OutputOptions, printResult } from '../terminal/output.js';
import { withProgress, withServer } from './with-server.js';

export async function status(flags: FlagValues, options: OutputOptions): Promise<void> {
  const state = await withProgress(options, (_, line) => withServer(flags, line, readImportState));
  const bundle = state.bundleId === undefined ? '' : `\nBundle: ${state.bundleId}`;
  printResult(options, formatPhase(state) + bundle, statusJson(state));
}

export function statusJson({
  phase,
  bundleId,
  isComplete,
  stored,
  expected,
  status: { partitions },
}: ImportState): object {
  return {
    phase,
    bundleId: bundleId ?? null,
    isComplete: bundleId !== undefined && isComplete,
    stored,
    expected: expected ?? null,
    partitions,
  };
}

function formatPhase(state: ImportState): string {
  switch (state.phase) {
    case 'none':
      return state.status.partitions.every(({ isEmpty }) => isEmpty)
        ? 'The server has no import. It is empty, so it can take one.'
        : 'The server has no import. It is not empty, so it cannot take one.';
    case 'importing':
      return `The server is on hold for an import, and has ${formatStored(state)}.\n${
        state.isComplete
          ? 'Next: grevy import verify, and then grevy import release'
          : 'If "grevy import apply" is not running, run it again.'
      }`;
    case 'releasing':
      return 'The import is being released. That goes on by itself.';
    case 'released':
      return `The import of ${formatStored(state)} has been released.`;
    case 'exporting':
      return 'The server is on hold for an export. "grevy export --lift-hold" lets it go on.';
  }
}
