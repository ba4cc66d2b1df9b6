/** Reports what a deployment breaks for running instances and how it affects start timers, for `grevy deploy` and `grevy dev`. */
import type { RunningVersion } from '@grevy/api';
import { commandToSet } from '@grevy/api/migration-words';
import { shellWord } from '@grevy/api/shell-word';
import { withAcceptance } from '@grevy/gateway/model-check/contract/acceptances';
import { readContract } from '@grevy/gateway/model-check/contract/read-contract';
import { readModels, type LocalFile } from '@grevy/gateway/model-check/read-models';
import { checkRelease, type ReleaseFinding } from '@grevy/gateway/model-check/release/check-release';
import type { RunningServer } from '@grevy/gateway/model-check/release/running-server';
import { checkStartTimers, type StartTimerFinding } from '@grevy/gateway/model-check/release/start-timers';
import { formatWithKind } from '../check/report.js';
import { feelRuntime } from '../feel/feel-runtime.js';
import { counted } from '../terminal/counted.js';
import { CommandFailure } from '../terminal/failure.js';
import { formatText } from '../terminal/format-text.js';
import { mayHaveTimers } from './timer-files.js';

type Finding = ReleaseFinding | StartTimerFinding;

/**
 * Returns the findings of a deployment about start timers and running instances.
 * @throws CommandFailure if the contract cannot be read
 */
export async function releaseFindings(
  files: readonly LocalFile[],
  versions: readonly RunningVersion[],
  server: RunningServer,
): Promise<readonly Finding[]> {
  return [...(await startTimerFindings(files, server)), ...(await instanceFindings(files, versions, server))];
}

export async function startTimerFindings(
  files: readonly LocalFile[],
  server: Pick<RunningServer, 'scheduleOf'>,
): Promise<readonly Finding[]> {
  const runtime = feelRuntime(undefined);
  const findings = await checkStartTimers(readModels(files.filter(mayHaveTimers), runtime), server, runtime);
  if (findings.length === 0) return [];
  const { acceptances = [] } = await readContract(files.map(({ path }) => path));
  return findings.map((finding) => withAcceptance(finding, acceptances));
}

/**
 * Returns the findings about what the files would break for running instances.
 * @throws CommandFailure if the contract cannot be read
 */
export async function instanceFindings(
  files: readonly LocalFile[],
  versions: readonly RunningVersion[],
  server: RunningServer,
): Promise<readonly Finding[]> {
  if (versions.length === 0) return [];
  const contract = await readContract(files.map(({ path }) => path));
  const [problem] = contract.problems;
  if (problem !== undefined) throw new CommandFailure(`${problem.file}: ${problem.message}`);
  return checkRelease(readModels(files, feelRuntime(undefined)), contract, versions, server);
}

/**
 * Returns whether a finding fails the dry run. A shifted timer is only a warning, because every change of a process with an
 * interval shifts it.
 */
export function failsDryRun({ kind, accepted }: Finding): boolean {
  return accepted === undefined && kind !== 'start-timer';
}

/** One line for each finding that is not accepted, and notes on their remedies. */
export function formatReleaseFindings(
  findings: readonly Finding[],
  severity: 'warning' | 'error',
): readonly string[] {
  const open = findings.filter(({ accepted }) => accepted === undefined);
  const notes = open.flatMap((finding) =>
    ('version' in finding ? (finding.migrationAdvice ?? []) : [])
      .filter((advice) => !finding.message.includes(advice))
      .map(
        (advice) =>
          `${finding.processDefinitionId}: note: A migration keeps open forms and called instances. ${advice}`,
      ),
  );
  const lines = open.map((finding) =>
    formatWithKind({
      ...finding,
      file: subjectOf(finding),
      severity: failsDryRun(finding) ? severity : 'warning',
    }),
  );
  return [...lines, ...new Set([...notes, ...open.flatMap(noteToSet)])].map((line) => formatText(line));
}

function noteToSet(finding: Finding): readonly string[] {
  if (!('version' in finding) || finding.missingVariable === undefined) return [];
  const { processDefinitionId: id, version, missingVariable: name } = finding;
  const command = commandToSet([{ name }], `${shellWord(`process:${id}`)} version:${version}`);
  return command === undefined ? [] : [`${id}: note: To set one value in all of them, run: ${command}`];
}

function subjectOf(finding: Finding): string {
  if (!('version' in finding)) return finding.processDefinitionId;
  const { processDefinitionId, version, count, processInstanceKey: key } = finding;
  return `${processDefinitionId}, version ${version}, ${counted(count, 'instance')}${key === undefined ? '' : ` such as ${key}`}`;
}
