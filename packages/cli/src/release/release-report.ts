/** What a release breaks for running instances, for `grevy deploy` and `grevy dev`. */
import type { RunningVersion } from '@grevy/api';
import { readContract } from '@grevy/gateway/model-check/contract/read-contract';
import { readModels, type LocalFile } from '@grevy/gateway/model-check/read-models';
import { checkRelease, type ReleaseFinding } from '@grevy/gateway/model-check/release/check-release';
import type { RunningServer } from '@grevy/gateway/model-check/release/running-server';
import { formatWithKind } from '../check/report.js';
import { feelRuntime } from '../feel/feel-runtime.js';
import { counted } from '../terminal/counted.js';
import { CommandFailure } from '../terminal/failure.js';
import { formatText } from '../terminal/format-text.js';

/** @throws CommandFailure if the contract cannot be read */
export async function releaseFindings(
  files: readonly LocalFile[],
  versions: readonly RunningVersion[],
  server: RunningServer,
): Promise<readonly ReleaseFinding[]> {
  if (versions.length === 0) return [];
  const contract = await readContract(files.map(({ path }) => path));
  const [problem] = contract.problems;
  if (problem !== undefined) throw new CommandFailure(`${problem.file}: ${problem.message}`);
  return checkRelease(readModels(files, feelRuntime(undefined)), contract, versions, server);
}

/** One line for each finding that is not accepted. */
export function formatReleaseFindings(
  findings: readonly ReleaseFinding[],
  severity: 'warning' | 'error',
): readonly string[] {
  return findings
    .filter(({ accepted }) => accepted === undefined)
    .map((finding) => {
      const { processDefinitionId, version, count, processInstanceKey: key } = finding;
      const file = `${processDefinitionId}, version ${version}, ${counted(count, 'instance')}${key === undefined ? '' : ` such as ${key}`}`;
      return formatText(formatWithKind({ ...finding, file, severity }));
    });
}
