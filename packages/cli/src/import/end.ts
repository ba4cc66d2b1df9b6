/** `grevy import release` and `grevy import abort`: the two ways to end an import (spec 37 §4). */
import { abortImport, formatStored, releaseImport } from '@grevy/import';
import { confirmOnTerminal } from '../terminal/confirm.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { type OutputOptions, printResult } from '../terminal/output.js';
import { statusJson } from './status.js';
import { withProgress, withServer } from './with-server.js';

export interface EndOptions extends OutputOptions {
  readonly yes?: boolean;
}

export async function release(flags: FlagValues, options: EndOptions): Promise<void> {
  const state = await withProgress(options, (_, line) =>
    withServer(flags, line, (server) =>
      releaseImport(server, (held) =>
        confirmOnTerminal(
          `A release cannot be undone, and the source must be stopped. Release ${formatStored(held)}`,
          options,
        ),
      ),
    ),
  );
  printResult(
    options,
    'The import is released, and its instances go on. Point your clients at this server.',
    statusJson(state),
  );
}

export async function abort(flags: FlagValues, options: EndOptions): Promise<void> {
  const isAborted = await withProgress(options, (_, line) =>
    withServer(flags, line, (server) =>
      abortImport(server, (held) => confirmOnTerminal(`Delete ${formatStored(held)}`, options)),
    ),
  );
  const text = isAborted
    ? 'The import is deleted, and the server is ready for another one. Identity data, cluster variables, global listeners and documents stay.'
    : 'The server has no import.';
  printResult(options, text, { isAborted });
}
