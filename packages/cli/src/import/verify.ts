/** `grevy import verify`: compares the state of a server with a bundle (spec 37 §6). */
import { openBundle, verifyBundle } from '@grevy/import';
import { counted } from '../terminal/counted.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { printResult } from '../terminal/output.js';
import { SilentFailure } from '../zbctl/zbctl-command.js';
import { firstOf } from './format-report.js';
import { checkOptionsOf, type SelectionOptions } from './selection-options.js';
import { withProgress, withServer } from './with-server.js';

export async function verify(folder: string, flags: FlagValues, options: SelectionOptions): Promise<void> {
  const selection = await checkOptionsOf(options);
  const bundle = await openBundle(folder);
  const result = await withProgress(options, (onProgress, line) =>
    withServer(flags, line, (server) => verifyBundle(bundle, server, { ...selection, onProgress })),
  );
  const { counts, differenceCount, differences } = result;
  const compared = `${counted(counts.hierarchies, 'root instance')}, ${counted(counts.resources, 'resource')}, ${counted(counts.messages, 'message')} and ${counted(counts.documents, 'document')}`;
  const lines =
    differenceCount === 0
      ? [
          `The server has what the bundle has: ${compared}.`,
          'Next: stop the source, and then run grevy import release',
        ]
      : [
          `The comparison of ${compared} has found ${counted(differenceCount, 'difference')}:`,
          ...firstOf(differences, differenceCount).map((difference) => `  ${difference}`),
          'Do not release. Give the same --skip and --accept as for "grevy import apply", or run that command again if it was interrupted.',
        ];
  printResult(options, lines.join('\n'), result);
  if (differenceCount > 0) throw new SilentFailure();
}
