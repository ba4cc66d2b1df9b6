/** Writes the process definitions of a BPMN resource: PROCESS CREATED for each new version (spec 14 §2.2, §3). */
import { SEMANTICS_LEVELS, type ExecutableProcess } from '@grevy/bpmn';
import { parseNumber } from '@grevy/feel';
import { DEFAULT_TENANT_ID, type ProcessMetadata } from '@grevy/protocol';
import { UpgradeNotFinishedError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import { tenantScoped } from '../../state/process-definition.js';
import { isSameFile, type BpmnResource, type NewVersions } from './deployed-resource.js';
import { keepsZeroSeconds } from './zero-seconds.js';

export function createProcess(
  processing: Processing,
  resource: BpmnResource,
  process: ExecutableProcess,
  { tenantId, deploymentKey }: NewVersions,
): ProcessMetadata {
  checkSemanticsLevel(processing, resource);
  checkSignalsOfTenant(processing, process, tenantId);
  checkNamesOfStartEvents(processing, process);
  const versions = processing.state.processVersions.get(tenantScoped(tenantId, process.id));
  const processDefinitionKey = processing.newKey();
  const metadata = {
    bpmnProcessId: process.id,
    version: (versions?.highestVersion ?? 0) + 1,
    processDefinitionKey,
    resourceName: resource.resourceName,
    checksum: resource.checksum,
    tenantId,
    ...semanticsOf(resource),
    keepsZeroSeconds: keepsZeroSeconds(processing.state, resource),
    versionTag: process.versionTag,
    deploymentKey,
  };
  processing.state.processModels.remember(processDefinitionKey, process);
  processing.event('PROCESS', 'CREATED', processDefinitionKey, { ...metadata, resource: resource.resource });
  return { ...metadata, duplicate: false };
}

/** Returns the fields that fix the execution semantics of a definition that is deployed now (ADR 119). */
export function semanticsOf({
  semantics,
}: BpmnResource): Pick<ProcessMetadata, 'semanticsLevel' | 'runsUserTasksAsJobs'> {
  return {
    semanticsLevel: semantics.requiredLevel,
    // The flag is not needed at the semantics level of Zeebe 8.3, where user tasks always run as jobs. It is left unset there, so
    // that older brokers can still read the record.
    runsUserTasksAsJobs:
      semantics.hasDeclinedUserTasks && semantics.requiredLevel > SEMANTICS_LEVELS.ZEEBE_8_3,
  };
}

/** Throws `UpgradeNotFinishedError` if an older broker of the cluster would execute the model differently. */
function checkSemanticsLevel(processing: Processing, { resourceName, semantics }: BpmnResource): void {
  const highestLevel = highestSemanticsLevel(processing);
  if (semantics.requiredLevel <= highestLevel) return;
  const tooNew = semantics.executedFeatures.filter(({ level }) => level > highestLevel);
  const features = tooNew.map(({ name }) => name).join(', ');
  throw new UpgradeNotFinishedError(`'${resourceName}', which has ${features},`);
}

/** Throws `UpgradeNotFinishedError` if an older broker would assign the process's signals to the default tenant. */
function checkSignalsOfTenant({ state }: Processing, process: ExecutableProcess, tenantId: string): void {
  if (tenantId === DEFAULT_TENANT_ID || state.featureLevel.has('ENGINE_OF_8_9')) return;
  if (process.elements.some(({ eventType }) => eventType === 'SIGNAL')) {
    throw new UpgradeNotFinishedError(`The process '${process.id}', which has signal events in a tenant,`);
  }
}

/**
 * Throws `UpgradeNotFinishedError` if an older broker would read a start event's message or signal name as a number, and so fail
 * to subscribe to it.
 */
function checkNamesOfStartEvents({ state }: Processing, process: ExecutableProcess): void {
  if (state.featureLevel.has('HARDENING')) return;
  for (const { event } of process.startEvents) {
    const name =
      event.type === 'MESSAGE' ? event.message.name : event.type === 'SIGNAL' ? event.name : undefined;
    if (name?.kind === 'static' && parseNumber(name.text) !== undefined) {
      throw new UpgradeNotFinishedError(
        `The process '${process.id}', which is started by the name '${name.text}',`,
      );
    }
  }
}

function highestSemanticsLevel({ state }: Processing): number {
  if (state.featureLevel.has('ENGINE_OF_8_10')) return SEMANTICS_LEVELS.CAMUNDA_8_10;
  return state.featureLevel.has('ENGINE_OF_8_9') ? SEMANTICS_LEVELS.CAMUNDA_8_9 : SEMANTICS_LEVELS.ZEEBE_8_3;
}

/**
 * Returns the latest version of the process if the deployed file duplicates it, with the same content and file name. The file is
 * not a duplicate if it would now run with newer execution semantics. Users opt in to newer semantics by redeploying the file.
 */
export function findDuplicateProcess(
  processing: Processing,
  resource: BpmnResource,
  bpmnProcessId: string,
  tenantId: string,
): ProcessMetadata | undefined {
  const versions = processing.state.processVersions.get(tenantScoped(tenantId, bpmnProcessId));
  const latest = versions && processing.state.processDefinitions.get(versions.latestKey);
  if (latest === undefined || versions === undefined) return undefined;
  const semanticsLevel = Math.min(resource.semantics.requiredLevel, highestSemanticsLevel(processing));
  if (latest.value.semanticsLevel < semanticsLevel) return undefined;
  const { runsUserTasksAsJobs } = latest.value;
  const hasNativeTasks = latest.value.semanticsLevel > SEMANTICS_LEVELS.ZEEBE_8_3 && !runsUserTasksAsJobs;
  if (resource.semantics.hasDeclinedUserTasks ? hasNativeTasks : runsUserTasksAsJobs) return undefined;
  if (!isSameFile(resource, latest.value.resourceName, versions.latestChecksum)) return undefined;
  if (!latest.value.keepsZeroSeconds && keepsZeroSeconds(processing.state, resource)) return undefined;
  const { version, processDefinitionKey, checksum, versionTag, deploymentKey } = latest.value;
  return {
    bpmnProcessId,
    version,
    processDefinitionKey,
    resourceName: resource.resourceName,
    checksum,
    duplicate: true,
    tenantId,
    semanticsLevel: latest.value.semanticsLevel,
    versionTag,
    deploymentKey,
    runsUserTasksAsJobs,
    keepsZeroSeconds: latest.value.keepsZeroSeconds,
  };
}
