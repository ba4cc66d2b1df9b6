/** Writes an RPA script or a generic file: RESOURCE CREATED for a new version (spec 30 §6.4). */
import type { ResourceMetadata } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { tenantScoped } from '../../state/process-definition.js';
import { isSameFile, type NamedResource, type NewVersions } from './deployed-resource.js';

/**
 * Returns the metadata of the resource's latest version if the deployed file is a duplicate of that version, and undefined
 * otherwise.
 */
export function findDuplicateResource(
  { state }: Processing,
  file: NamedResource,
  tenantId: string,
): ResourceMetadata | undefined {
  const versions = state.resourceVersions.get(tenantScoped(tenantId, file.id));
  const latest = versions && state.resources.get(versions.latestKey)?.value;
  if (latest === undefined || !isSameFile(file, latest.resourceName, latest.checksum)) return undefined;
  const { resource: _, ...metadata } = latest;
  return { ...metadata, resourceName: file.resourceName, duplicate: true };
}

export function createResource(
  processing: Processing,
  { id: resourceId, resourceName, checksum, resource, versionTag }: NamedResource,
  { tenantId, deploymentKey }: NewVersions,
): ResourceMetadata {
  const { state } = processing;
  const resourceKey = processing.newKey();
  const version = (state.resourceVersions.get(tenantScoped(tenantId, resourceId))?.latestVersion ?? 0) + 1;
  const metadata = {
    resourceId,
    version,
    resourceKey,
    resourceName,
    checksum,
    tenantId,
    versionTag,
    deploymentKey,
  };
  processing.event('RESOURCE', 'CREATED', resourceKey, { ...metadata, resource });
  return { ...metadata, duplicate: false };
}
