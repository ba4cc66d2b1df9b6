/** Checks the saved models, deploys them and writes their types. */
import { findModelFiles } from '@grevy/client';
import type { LocalFile } from '@grevy/gateway/model-check/read-models';
import type { DeploymentValue } from '@grevy/protocol';
import type { DevelopmentServer } from '@grevy/server/development';
import { existsSync } from 'node:fs';
import { checkFiles } from '../check/check-files.js';
import { projectOf } from '../check/read-project.js';
import { formatFinding } from '../check/report.js';
import { writeTypes } from '../commands/models/types.js';
import { formatReleaseFindings, releaseFindings } from '../release/release-report.js';
import { counted } from '../terminal/counted.js';
import { printError, printLine } from './dev-output.js';
import { findTypesFile } from './types-file.js';

export class ProjectModels {
  #deployed: ReadonlyMap<string, number> = new Map();
  #typesFile: string | undefined;

  constructor(private readonly paths: readonly string[]) {}

  async apply(server: DevelopmentServer): Promise<void> {
    const { files, report } = await checkFiles(await findModelFiles(...this.paths));
    for (const finding of report.findings)
      if (finding.severity !== 'note' || (finding.suspected && !finding.accepted))
        printLine(formatFinding(finding));
    const { errors } = report.summary;
    if (errors > 0) return printLine(`Nothing was deployed, because of ${counted(errors, 'error')}.`);

    await printReleaseWarnings(files, server).catch(printError);
    const versions = versionsOf(await server.deploy(files));
    const changed = [...versions].filter(([name, version]) => this.#deployed.get(name) !== version);
    for (const [name, version] of changed) printLine(`Deployed ${name}, version ${version}.`);
    if (changed.length === 0) printLine('The models have no errors, and need no new version.');
    for (const name of this.#deployed.keys())
      if (!versions.has(name)) printLine(`The ${name} is no longer among the models, but stays deployed.`);
    this.#deployed = versions;
    if (this.#typesFile === undefined || !existsSync(this.#typesFile))
      this.#typesFile = await findTypesFile();
    const out = this.#typesFile;
    const sorted = files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
    if (out !== undefined) await writeTypes(await projectOf(sorted, `${out} was not changed`), { out });
  }
}

async function printReleaseWarnings(
  files: readonly LocalFile[],
  { instances }: DevelopmentServer,
): Promise<void> {
  const findings = await releaseFindings(files, await instances.versions(), instances);
  for (const line of formatReleaseFindings(findings, 'warning')) printLine(line);
}

function versionsOf(deployment: DeploymentValue): ReadonlyMap<string, number> {
  return new Map<string, number>([
    ...deployment.processesMetadata.map((each) => [`process ${each.bpmnProcessId}`, each.version] as const),
    ...deployment.decisionsMetadata.map((each) => [`decision ${each.decisionId}`, each.version] as const),
    ...deployment.formMetadata.map((each) => [`form ${each.formId}`, each.version] as const),
    ...deployment.resourceMetadata.map((each) => [`file ${each.resourceId}`, each.version] as const),
  ]);
}
