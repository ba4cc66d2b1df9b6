/** `grevy export`: writes the state of a Grevy server as a bundle (spec 37 §6). */
import {
  documentSourceOf,
  exportServer,
  liftHold,
  readImportState,
  type ServerConnection,
} from '@grevy/import';
import { confirmOnTerminal } from '../terminal/confirm.js';
import { UsageFailure } from '../terminal/failure.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { type OutputOptions, printResult } from '../terminal/output.js';
import { printWrittenBundle, writeBundleWithProgress } from './bundle-output.js';
import { withProgress, withServer } from './with-server.js';

export interface ExportOptions extends OutputOptions {
  readonly out?: string;
  readonly liftHold?: boolean;
  readonly yes?: boolean;
}

const STAYS_ON_HOLD =
  'The server stays on hold, also after a restart. "grevy export --lift-hold" lets it go on.';
const GOES_ON = 'The server goes on, so use this bundle only for a rehearsal.';

export async function exportBundle(flags: FlagValues, options: ExportOptions): Promise<void> {
  const { out } = options;
  if (out === undefined && options.liftHold !== true)
    throw new UsageFailure('Name a folder for the bundle with --out');
  await withProgress(options, (_, line) =>
    withServer(flags, line, (server) =>
      out === undefined ? lift(server, options) : write(server, out, options),
    ),
  );
}

async function lift(server: ServerConnection, options: ExportOptions): Promise<void> {
  const isLifted = await liftHold(server);
  printResult(
    options,
    isLifted ? 'The hold is lifted, and the server goes on.' : 'The server is not on hold for an export.',
    { isLifted },
  );
}

async function write(server: ServerConnection, folder: string, options: ExportOptions): Promise<void> {
  const { phase } = await readImportState(server);
  const wasRunning = phase === 'none' || phase === 'released';
  if (wasRunning)
    await confirmOnTerminal(
      'On hold, the server runs no instance and serves no worker until "grevy export --lift-hold". Go on',
      options,
    );
  const bundle = await writeBundleWithProgress(
    folder,
    exportServer(server),
    options,
    documentSourceOf(server),
  ).catch(async (error: unknown) => {
    // The server was put on hold so that its instances would not run both here and at the export's target. The export has failed,
    // so that cannot happen, and processing may resume.
    if (wasRunning)
      await liftHold(server).catch(() =>
        process.stderr.write(`The server may still be on hold: see "grevy import status".\n`),
      );
    throw error;
  });
  const goesOn = options.liftHold === true && (await liftHold(server));
  printWrittenBundle(
    folder,
    bundle,
    options,
    phase === 'importing' ? [] : [goesOn ? GOES_ON : STAYS_ON_HOLD],
  );
}
