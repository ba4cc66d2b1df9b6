/** `grevy deploy FILE|FOLDER…`: deploys processes, decisions, forms and the files that tasks link, all or none. */
import {
  findModelFiles,
  readModelFiles,
  type Deployment,
  type GatewayError,
  type ModelFile,
  type ModelWarning,
} from '@grevy/client';
import { inPlainWords } from '@grevy/api/plain-words';
import { isGenericFile } from '@grevy/protocol/resource-name';
import { CommandFailure, isGatewayError, UsageFailure } from '../terminal/failure.js';
import { GREVY_CLIENT, withClient, type GatewayOptions } from '../terminal/gateway-options.js';
import { printModelNotes } from '../terminal/model-notes.js';
import { ProgressLine } from '../terminal/progress-line.js';
import { printResult, type OutputOptions } from '../terminal/output.js';

export interface DeployOptions extends OutputOptions {
  readonly tenant?: string;
  readonly watch?: boolean;
}

/** A resource is named after its path as given: the same path again is a new version of the same resource. */
export async function deploy(
  paths: readonly string[],
  gateway: GatewayOptions,
  options: DeployOptions,
): Promise<void> {
  // An unset variable in a script must not deploy to the default tenant.
  if (options.tenant === '') throw new UsageFailure('--tenant needs the ID of a tenant');
  const tenant = options.tenant === undefined ? {} : { tenantId: options.tenant };
  const progress = new ProgressLine(options.json !== true);
  const files = await findModelFiles(...paths);
  const resources: ModelFile[] = [];
  try {
    for (const [index, file] of files.entries()) {
      progress.show(`Reading ${index + 1} of ${files.length}: ${file}`);
      resources.push(...(await readModelFiles(file)));
    }
  } finally {
    progress.clear();
  }
  const { omittedWarnings, ...response } = await withClient(gateway, GREVY_CLIENT, (client) =>
    progress.during(`Deploying ${files.length} files`, client.deployResource({ resources, ...tenant })),
  ).catch(async (error: unknown) => {
    if (!isGatewayError(error) || error.code !== 'INVALID_ARGUMENT') throw error;
    // That a model was made for another engine is often why it is rejected.
    if (options.json !== true) printModelNotes({ warnings: await warningsOf(resources) });
    throw await withAllPlaces(error, resources);
  });
  if (omittedWarnings !== undefined) response.warnings = await warningsOf(resources);
  if (options.json !== true) printModelNotes(response);
  // The gRPC response has no entry for an RPA script or a generic file.
  const linked = resources.flatMap(({ name, content }) =>
    name.endsWith('.rpa') ? `RPA script ${name}` : isGenericFile(name, content) ? `file ${name}` : [],
  );
  printResult(options, [...response.deployments.map(formatDeployment), ...linked].join('\n'), response);
}

/** The places come last, so a long rejection may have lost them on its way. */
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

/** For when the response does not have them all: the gateway finds them with the same code. */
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
