/** Deployed process definitions and the versions of each process id (spec 14 §3). */
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { NO_BYTES, object, type Infer } from '@grevy/protocol/schema';

export const processDefinition = object((field) => ({
  value: field.object(VALUE_TYPES.PROCESS.value),
  /** Whether PROCESS DELETING has been written. No new instance is started from such a definition. */
  deleting: field.boolean(false),
}));
export type ProcessDefinition = Infer<typeof processDefinition>;

/** All versions of one process id of one tenant. */
export const processVersions = object((field) => ({
  /** The highest version that was ever used; numbers of deleted versions are not used again. */
  highestVersion: field.int(0),
  /** Keys of the versions that exist, ascending by version. */
  keys: field.keys(),
  latestKey: field.key(NO_KEY),
  /**
   * The checksum of the latest deployed resource. It is emptied when the latest version is deleted, so that no file counts as its
   * duplicate.
   */
  latestChecksum: field.bytes(NO_BYTES),
}));

/** Combines a tenant id and another id, such as a process id, into one string key for a table. */
export function tenantScoped(tenantId: string, id: string): string {
  return `${tenantId}\u0000${id}`;
}

export function splitTenantScoped(name: string): { readonly tenantId: string; readonly id: string } {
  const end = name.indexOf('\u0000');
  return { tenantId: name.slice(0, end), id: name.slice(end + 1) };
}

/** Whether two checksums are equal. A deleted version has an empty checksum, which matches no file. */
export function isSameChecksum(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}
