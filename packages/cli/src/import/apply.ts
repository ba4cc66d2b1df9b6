/** `grevy import apply`: loads a bundle into a server, which stays on hold (spec 37 §4). */
import { shellWord } from '@grevy/api/shell-word';
import { applyBundle, type ApplyResult, openBundle } from '@grevy/import';
import { counted } from '../terminal/counted.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { printResult } from '../terminal/output.js';
import { SilentFailure } from '../zbctl/zbctl-command.js';
import { formatBundle } from './format-bundle.js';
import { formatFindings, formatReport, formatVerdict, paragraphs } from './format-report.js';
import { checkOptionsOf, type SelectionOptions } from './selection-options.js';
import { withProgress, withServer } from './with-server.js';

export async function apply(folder: string, flags: FlagValues, options: SelectionOptions): Promise<void> {
  const selection = await checkOptionsOf(options);
  const bundle = await openBundle(folder);
  const result = await withProgress(options, (onProgress, line) =>
    withServer(flags, line, (server) => applyBundle(bundle, server, { ...selection, onProgress })),
  );
  const text = paragraphs(
    formatBundle(bundle),
    formatReport(result.report),
    formatFindings('The server has not taken these', result.rejections),
    formatOutcome(result, folder, options),
  );
  printResult(options, text, { bundleId: bundle.id, ...result });
  if (result.outcome !== 'applied') throw new SilentFailure();
}

function formatOutcome(
  { outcome, report, rejections, unchangedHierarchies }: ApplyResult,
  folder: string,
  options: SelectionOptions,
): string {
  switch (outcome) {
    case 'not-begun':
      return `${formatVerdict(report)}\nThe server is unchanged.`;
    case 'stopped': {
      const open = rejections.filter(({ isAccepted }) => !isAccepted);
      const wayOn = open.every(({ verdict }) => verdict === 'derived')
        ? `Run the command again after the remedy, or with --accept ${[...new Set(open.map(({ kind }) => kind))].join(',')}`
        : 'Run "grevy import abort", and then apply a corrected bundle, or this one with the keys above in the file of --skip.';
      return `The import has stopped, and the server stays on hold.\n${wayOn}`;
    }
    case 'applied': {
      const { resources, hierarchies, messages } = report.counts;
      const earlier =
        unchangedHierarchies === 0
          ? ''
          : ` An earlier attempt had imported ${unchangedHierarchies.toLocaleString('en')} of the instances.`;
      const same = [
        ...(options.skip === undefined ? [] : [` --skip ${shellWord(options.skip)}`]),
        ...(options.accept === undefined ? [] : [` --accept ${shellWord(options.accept.join(','))}`]),
      ];
      return (
        `Imported ${counted(hierarchies, 'root instance')}, ${counted(resources, 'resource')} and ${counted(messages, 'message')}.${earlier}\n` +
        `The server is on hold. Next: grevy import verify ${shellWord(folder)}${same.join('')}`
      );
    }
  }
}
