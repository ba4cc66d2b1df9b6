/** `grevy deploy --dry-run FILE|FOLDER…`: reports what a deployment would break for the running instances. */
import { findModelFiles } from '@grevy/client';
import { ACCEPTABLE_KINDS } from '@grevy/gateway/model-check/finding';
import { messageOf } from '@grevy/protocol/message-of';
import { checkFiles } from '../../check/check-files.js';
import { formatFinding } from '../../check/report.js';
import { knowsRestAddress } from '../../release/deployment-target.js';
import { failsDryRun, formatReleaseFindings, releaseFindings } from '../../release/release-report.js';
import { runningServerAt } from '../../release/rest-server.js';
import { withRest } from '../../rest/with-rest.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure } from '../../terminal/failure.js';
import type { FlagValues } from '../../terminal/flag-options.js';
import { printResult } from '../../terminal/output.js';
import { SilentFailure } from '../../zbctl/zbctl-command.js';
import { tenantOf, type DeployOptions } from './deploy.js';

const UNCHECKED = 'The running instances could not be checked.';

/**
 * Checks the files against the running instances, and prints a report without deploying anything.
 * @throws SilentFailure if the report has an error that the contract does not accept
 */
export async function deployDryRun(
  paths: readonly string[],
  flags: FlagValues,
  options: DeployOptions,
): Promise<void> {
  const { tenantId } = tenantOf(options);
  const { files, report } = await checkFiles(await findModelFiles(...paths));
  const errors = report.findings.filter(
    ({ kind, severity }) => severity === 'error' && !ACCEPTABLE_KINDS.includes(kind),
  );
  if (errors.length > 0)
    throw new CommandFailure(
      [`${UNCHECKED} The files have errors:`, ...errors.map(formatFinding)].join('\n'),
    );
  await withRest(flags, async (rest, { settings }) => {
    if (!knowsRestAddress(flags, settings))
      throw new CommandFailure(
        `${UNCHECKED} Name the REST API of ${settings.address} with --rest-address or ZEEBE_REST_ADDRESS.`,
      );
    const server = runningServerAt(rest, tenantId ?? settings.tenantId);
    const versions = await server.versions().catch((error: unknown) => {
      throw new CommandFailure(`${UNCHECKED} ${messageOf(error)}`);
    });
    const findings = await releaseFindings(files, versions, server);
    const lines = formatReleaseFindings(findings, 'error');
    const instances = versions.reduce((sum, version) => sum + version.instances, 0);
    const open = findings.filter((finding) => finding.accepted === undefined).length;
    const accepted = findings.length > open ? `, ${findings.length - open} accepted` : '';
    const total = `${counted(instances, 'running instance')} of ${counted(versions.length, 'version')}: ${counted(open, 'finding')}${accepted}. Nothing was deployed.`;
    const ok = !findings.some(failsDryRun);
    printResult(options, [...lines, total].join('\n'), {
      ok,
      findings,
      summary: { versions: versions.length, instances },
    });
    if (!ok) throw new SilentFailure();
  });
}
