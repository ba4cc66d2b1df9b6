/** Writes a form: FORM CREATED for a new version (spec 14 §2.2, §3). */
import type { FormMetadata } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { latestForm, latestFormVersion } from '../../state/latest-versions.js';
import { isSameFile, type NamedResource, type NewVersions } from './deployed-resource.js';
import { checkVersionTag, lacksVersionTag } from './version-tags.js';

/** Returns the latest version of the form if it came from the same file. */
export function findDuplicateForm(
  processing: Processing,
  file: NamedResource,
  tenantId: string,
): FormMetadata | undefined {
  const latest = latestForm(processing.state, file.id, tenantId)?.value;
  if (latest === undefined || !isSameFile(file, latest.resourceName, latest.checksum)) return undefined;
  if (lacksVersionTag(processing, latest.versionTag, file.versionTag)) return undefined;
  const { formId, version, formKey, checksum, versionTag, deploymentKey } = latest;
  return {
    formId,
    version,
    formKey,
    resourceName: file.resourceName,
    checksum,
    duplicate: true,
    tenantId,
    versionTag,
    deploymentKey,
  };
}

export function createForm(
  processing: Processing,
  { id: formId, resourceName, checksum, resource, versionTag }: NamedResource,
  { tenantId, deploymentKey }: NewVersions,
): FormMetadata {
  checkVersionTag(processing, resourceName, versionTag);
  const formKey = processing.newKey();
  const version = latestFormVersion(processing.state, formId, tenantId) + 1;
  const form = { formId, version, formKey, resourceName, checksum, tenantId, versionTag, deploymentKey };
  processing.event('FORM', 'CREATED', formKey, { ...form, resource });
  return { ...form, duplicate: false };
}
