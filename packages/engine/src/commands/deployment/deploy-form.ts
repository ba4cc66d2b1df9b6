/** Writes a form: FORM CREATED for a new version (spec 14 §2.2, §3). */
import type { FormMetadata } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { latestForm, latestFormVersion } from '../../state/latest-versions.js';
import { isSameFile, type NamedResource, type NewVersions } from './deployed-resource.js';

/** Returns the latest version of the form if it came from the same file. */
export function findDuplicateForm(
  processing: Processing,
  file: NamedResource,
  tenantId: string,
): FormMetadata | undefined {
  const latest = latestForm(processing.state, file.id, tenantId)?.value;
  if (latest === undefined || !isSameFile(file, latest.resourceName, latest.checksum)) return undefined;
  // A stored version may lack the tag of its file. Deploying the same file again then creates a version that has it.
  if (latest.versionTag !== file.versionTag) return undefined;
  const { resource: _, ...metadata } = latest;
  return { ...metadata, resourceName: file.resourceName, duplicate: true };
}

export function createForm(
  processing: Processing,
  { id: formId, resourceName, checksum, resource, versionTag }: NamedResource,
  { tenantId, deploymentKey }: NewVersions,
): FormMetadata {
  const formKey = processing.newKey();
  const version = latestFormVersion(processing.state, formId, tenantId) + 1;
  const form = { formId, version, formKey, resourceName, checksum, tenantId, versionTag, deploymentKey };
  processing.event('FORM', 'CREATED', formKey, { ...form, resource });
  return { ...form, duplicate: false };
}
