/** Writes the process definitions of a BPMN resource: PROCESS CREATED for each new version (spec 14 §2.2, §3). */
import { SEMANTICS_LEVELS, type ExecutableProcess } from '@grevy/bpmn';
import type { ProcessMetadata } from '@grevy/protocol';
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
    keepsZeroSeconds: keepsZeroSeconds(resource),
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
    // The flag is not needed at the semantics level of Zeebe 8.3, where user tasks always run as jobs.
    runsUserTasksAsJobs:
      semantics.hasDeclinedUserTasks && semantics.requiredLevel > SEMANTICS_LEVELS.ZEEBE_8_3,
  };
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
  if (latest.value.semanticsLevel < resource.semantics.requiredLevel) return undefined;
  const { runsUserTasksAsJobs } = latest.value;
  const hasNativeTasks = latest.value.semanticsLevel > SEMANTICS_LEVELS.ZEEBE_8_3 && !runsUserTasksAsJobs;
  if (resource.semantics.hasDeclinedUserTasks ? hasNativeTasks : runsUserTasksAsJobs) return undefined;
  if (!isSameFile(resource, latest.value.resourceName, versions.latestChecksum)) return undefined;
  if (!latest.value.keepsZeroSeconds && keepsZeroSeconds(resource)) return undefined;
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
