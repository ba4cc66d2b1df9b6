/** `grevy check PATH…`: reports, without a server, what a deployment would reject or ignore, and what the models need to run. */
import { findModelFiles } from '@grevy/client';
import { checkFiles } from '../../check/check-files.js';
import { formatReport } from '../../check/report.js';
import { counted } from '../../terminal/counted.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { SilentFailure } from '../../zbctl/zbctl-command.js';

export interface CheckOptions extends OutputOptions {
  readonly strict?: boolean;
}

/**
 * Checks the models and prints the report.
 * @throws SilentFailure if the report has an error, or a warning under `--strict`
 */
export async function check(paths: readonly string[], options: CheckOptions): Promise<void> {
  const files = await findModelFiles(...paths);
  const line = new ProgressLine(options.json !== true);
  const { report } = await line.during(
    `Checking ${counted(files.length, 'file')}`,
    checkFiles(files, 'project'),
  );
  const { errors, warnings } = report.summary;
  const ok = errors === 0 && (options.strict !== true || warnings === 0);
  printResult(options, formatReport(report), { ok, ...report });
  if (!ok) throw new SilentFailure();
}
