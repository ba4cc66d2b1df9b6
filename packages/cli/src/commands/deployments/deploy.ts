/** `grevy deploy FILE|FOLDER…`: atomically deploys processes, decisions, forms and the files that tasks link to. */
import {
  findModelFiles,
  readModelFiles,
  type Deployment,
  type GatewayError,
  type ModelFile,
  type ModelWarning,
} from '@grevy/client';
import { inPlainWords } from '@grevy/api/plain-words';
import type { LocalFile } from '@grevy/gateway/model-check/read-models';
import { isGenericFile } from '@grevy/protocol/resource-name';
import { releaseWarnings } from '../../release/deployment-target.js';
import { CommandFailure, isGatewayError, UsageFailure } from '../../terminal/failure.js';
import type { FlagValues } from '../../terminal/flag-options.js';
import { GREVY_CLIENT, gatewayOptions, withClient } from '../../terminal/gateway-options.js';
import { printModelNotes } from '../../terminal/model-notes.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { joinLines } from '../../terminal/format-text.js';

export interface DeployOptions extends OutputOptions {
  readonly tenant?: string;
  readonly dryRun?: boolean;
  readonly watch?: boolean;
}

/**
 * Deploys the files. Each resource is named after its path as given, so deploying a changed file under the same path creates a
 * new version of that resource.
 */
export async function deploy(
  paths: readonly string[],
  flags: FlagValues,
  options: DeployOptions,
): Promise<void> {
  const tenant = tenantOf(options);
  const progress = new ProgressLine(options.json !== true);
  const files = await findModelFiles(...paths);
  const read: LocalFile[] = [];
  try {
    for (const [index, file] of files.entries()) {
      progress.show(`Reading ${index + 1} of ${files.length}: ${file}`);
      for (const model of await readModelFiles(file)) read.push({ ...model, path: file });
    }
  } finally {
    progress.clear();
  }
  const resources = read.map(({ name, content }) => ({ name, content }));
  let warnings: readonly string[] = [];
  const { omittedWarnings, ...response } = await withClient(
    gatewayOptions(flags),
    GREVY_CLIENT,
    async (client) => {
      // The warnings are computed before deploying, because they compare the old files with the new ones. Afterwards, running
      // instances would already resolve their bindings to the new files.
      warnings = await releaseWarnings(read, flags, { ...client.settings, ...tenant });
      return progress.during(
        `Deploying ${files.length} files`,
        client.deployResource({ resources, ...tenant }),
      );
    },
  ).catch(async (error: unknown) => {
    if (!isGatewayError(error) || error.code !== 'INVALID_ARGUMENT') throw error;
    // Show the warnings too, because a model is often rejected for having been made for another engine.
    if (options.json !== true) printModelNotes({ warnings: await warningsOf(resources) });
    throw await withAllPlaces(error, resources);
  });
  if (omittedWarnings !== undefined) response.warnings = await warningsOf(resources);
  if (options.json !== true) printModelNotes(response);
  for (const warning of warnings) process.stderr.write(`${warning}\n`);
  // The gRPC response has no entry for an RPA script or a generic file.
  const linked = resources.flatMap(({ name, content }) =>
    name.endsWith('.rpa') ? `RPA script ${name}` : isGenericFile(name, content) ? `file ${name}` : [],
  );
  printResult(options, joinLines([...response.deployments.map(formatDeployment), ...linked]), response);
}

/**
 * Returns the tenant of `--tenant`. An empty value is rejected, so that an unset shell variable does not select the default
 * tenant.
 */
export function tenantOf({ tenant }: DeployOptions): { readonly tenantId?: string } {
  if (tenant === '') throw new UsageFailure('--tenant needs the ID of a tenant');
  return tenant === undefined ? {} : { tenantId: tenant };
}

/**
 * Recomputes the source locations in a rejection message. The locations come last, so they may be missing from a truncated
 * message.
 */
async function withAllPlaces(
  error: GatewayError,
  resources: readonly ModelFile[],
): Promise<RefusedDeployment> {
  const { PLACES_HEADING, withPlaces } = await import('@grevy/gateway/model-warnings/rejection-places');
  const [reason = ''] = error.description.split(`${PLACES_HEADING}\n`);
  const message = inPlainWords(withPlaces(reason, resources).trimEnd());
  return new RefusedDeployment(`${message} (${error.code})`, { cause: error });
}

class RefusedDeployment extends CommandFailure {
  override readonly name = 'RefusedDeployment';
  override readonly code = 'INVALID_ARGUMENT';
}

/** Computes the warnings locally with the gateway's own code, for cases in which the response does not contain all of them. */
async function warningsOf(resources: readonly ModelFile[]): Promise<readonly ModelWarning[]> {
  const { modelWarnings } = await import('@grevy/gateway/model-warnings');
  return modelWarnings(resources);
}

function formatDeployment({ process, decision, decisionRequirements, form }: Deployment): string {
  if (process !== undefined) {
    return `process ${process.bpmnProcessId}, version ${process.version}, key ${process.processDefinitionKey}`;
  }
  if (decision !== undefined) {
    return `decision ${decision.dmnDecisionId}, version ${decision.version}, key ${decision.decisionKey}`;
  }
  if (decisionRequirements !== undefined) {
    const { dmnDecisionRequirementsId, version, decisionRequirementsKey } = decisionRequirements;
    return `decision requirements ${dmnDecisionRequirementsId}, version ${version}, key ${decisionRequirementsKey}`;
  }
  return form === undefined ? '' : `form ${form.formId}, version ${form.version}, key ${form.formKey}`;
}
