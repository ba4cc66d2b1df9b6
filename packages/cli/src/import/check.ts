/** `grevy import check`: the dry run of an import (spec 37 §6). */
import { writeFile } from 'node:fs/promises';
import {
  allFindingsOf,
  checkBundle,
  type CheckReport,
  openBundle,
  type ServerConnection,
} from '@grevy/import';
import { keyToText } from '@grevy/protocol';
import type { FlagValues } from '../terminal/flag-options.js';
import { printResult } from '../terminal/output.js';
import { SilentFailure } from '../zbctl/zbctl-command.js';
import { formatBundle } from './format-bundle.js';
import { formatReport, formatVerdict, paragraphs } from './format-report.js';
import { checkOptionsOf, type SelectionOptions } from './selection-options.js';
import { withProgress, withServer } from './with-server.js';

export interface CheckBundleOptions extends SelectionOptions {
  readonly listRejected?: string;
}

/**
 * The flags that make the check contact a server. Environment variables are ignored, because during a migration they often still
 * point to Camunda.
 */
const ADDRESS_FLAGS = ['restAddress', 'address', 'host', 'port'];

export async function check(folder: string, flags: FlagValues, options: CheckBundleOptions): Promise<void> {
  const selection = await checkOptionsOf(options);
  const bundle = await openBundle(folder);
  const report = await withProgress(options, (onProgress, line) => {
    const run = (server?: ServerConnection) => checkBundle(bundle, server, { ...selection, onProgress });
    return ADDRESS_FLAGS.some((name) => flags.isGiven(name)) ? withServer(flags, line, run) : run();
  });
  if (options.listRejected !== undefined)
    await writeFile(options.listRejected, skipFileOf(report, [...(selection.skip ?? [])].map(keyToText)));
  printResult(options, paragraphs(formatBundle(bundle), formatReport(report), formatVerdict(report)), {
    bundleId: bundle.id,
    ...report,
  });
  if (!report.canBeApplied) throw new SilentFailure();
}

/**
 * Returns the content of a skip file with the rejected keys. It includes the keys that are already skipped, so it can replace the
 * previous file.
 */
function skipFileOf(report: CheckReport, skipped: readonly string[]): string {
  const rejected = allFindingsOf(report).filter(({ verdict }) => verdict === 'rejected');
  const lines = [...skipped, ...rejected.flatMap(({ kind, keys }) => keys.map((key) => `${key} # ${kind}`))];
  return lines.map((line) => `${line}\n`).join('');
}
