/** Writes a bundle of exported data for `grevy import read` and `grevy export`, and prints the progress and the result. */
import { shellWord } from '@grevy/api/shell-word';
import { type BundleDescription, type DocumentSource, type SourceReading, writeBundle } from '@grevy/import';
import { counted } from '../terminal/counted.js';
import { type OutputOptions, printResult } from '../terminal/output.js';
import { ProgressLine } from '../terminal/progress-line.js';
import { formatBundle } from './format-bundle.js';

const HIERARCHIES_PER_UPDATE = 100;

/**
 * Writes a bundle to a directory, and shows the progress on the terminal.
 * @param documents provides the content of referenced documents; if it is omitted, the bundle only lists them
 */
export async function writeBundleWithProgress(
  directory: string,
  reading: SourceReading,
  options: OutputOptions,
  documents?: DocumentSource,
): Promise<BundleDescription> {
  const progress = new ProgressLine(options.json !== true);
  const onProgress = (hierarchies: number): void => {
    if (hierarchies % HIERARCHIES_PER_UPDATE === 0)
      progress.show(`${counted(hierarchies, 'instance')} written`);
  };
  try {
    return await writeBundle(directory, reading, { documents, onProgress });
  } finally {
    progress.clear();
  }
}

/**
 * Prints a summary of a bundle that has been written.
 * @param advice further lines for the human-readable output
 */
export function printWrittenBundle(
  directory: string,
  bundle: BundleDescription,
  options: OutputOptions,
  advice: readonly string[] = [],
): void {
  const { id, createdAt, counts, source } = bundle;
  const lines = [
    `Wrote the bundle ${directory}. It holds personal data, and only you can read it.`,
    formatBundle(bundle),
    ...source.findings.map(({ kind, reason, remedy }) => `${kind}: ${reason} ${remedy}`),
    ...advice,
    `Next: grevy import check ${shellWord(directory)}`,
  ];
  printResult(options, lines.join('\n'), {
    directory,
    bundleId: id,
    createdAt,
    counts,
    findings: source.findings,
  });
}
