/** Selects the parts of a bundle to import, by leaving out the keys that `--skip` names (spec 37 §6). */
import { keyOfResource } from '@grevy/engine';
import { type EntryOf, type Key, type MessageEntry, type ResourceEntry } from '@grevy/protocol';
import { type Bundle, readWhole } from '../bundle/bundle.js';
import type { Hierarchy } from '../bundle/bundle-item.js';

type Version = EntryOf<'DELETED_VERSION'>;

export class Selection {
  readonly #used = new Set<Key>();
  /** The root keys of the skipped hierarchies, which `--skip` may have named by the key of a called instance. */
  readonly #furtherRootKeys = new Set<Key>();

  constructor(private readonly skip: ReadonlySet<Key> = new Set()) {}

  /** The keys from `--skip` that have matched nothing so far. */
  get unusedKeys(): readonly Key[] {
    return [...this.skip].filter((key) => !this.#used.has(key));
  }

  /** Returns whether a hierarchy is skipped. The key of any of its process instances skips the whole hierarchy. */
  skipsHierarchy(hierarchy: Hierarchy): boolean {
    if (this.skip.size === 0) return false;
    const named = [hierarchy.rootKey, ...processInstanceKeysOf(hierarchy)].filter((key) => this.#skips(key));
    if (named.length > 0) this.#furtherRootKeys.add(hierarchy.rootKey);
    return named.length > 0;
  }

  /**
   * Returns whether the import skips a message entry. Call it only after `skipsHierarchy` has seen all hierarchies. An entry may
   * be the correlation key lock of an instance, which is skipped if that instance is.
   */
  skipsMessage(entry: MessageEntry): boolean {
    const key = keyOfMessage(entry);
    return this.#skips(key) || this.#furtherRootKeys.has(key);
  }

  /**
   * Returns the resources to import as `entries`, in deployment order. If the user skips the newest version of a resource, that
   * version is imported as deleted, so that its number is not reused. Such a version is also listed in `superseded` if an older
   * version of the resource is imported.
   */
  async resources(
    bundle: Bundle,
  ): Promise<{ readonly entries: readonly ResourceEntry[]; readonly superseded: readonly Version[] }> {
    const all = await readWhole(bundle, 'resources');
    const deployed = all.filter(({ type }) => type !== 'DELETED_VERSION');
    const kept = deployed.filter((entry) => !this.#skips(keyOfResource(entry)));
    const highestKept = highestVersions(kept);
    const above = (entries: readonly ResourceEntry[]) =>
      [...highestVersions(entries)].filter(
        ([id, { version }]) => version > (highestKept.get(id)?.version ?? 0),
      );
    return {
      entries: [
        ...kept.sort((one, other) => keyOfResource(one) - keyOfResource(other)),
        ...above(all).map(([, value]) => ({ type: 'DELETED_VERSION', value }) as const),
      ],
      superseded: above(deployed).flatMap(([id, version]) => (highestKept.has(id) ? [version] : [])),
    };
  }

  #skips(key: Key): boolean {
    if (!this.skip.has(key)) return false;
    this.#used.add(key);
    return true;
  }
}

export function processInstanceKeysOf({ entries }: Hierarchy): readonly Key[] {
  return entries.flatMap(({ type, value }) =>
    type === 'ELEMENT_INSTANCE' && value.key === value.value.processInstanceKey ? [value.key] : [],
  );
}

export function keyOfMessage({ type, value }: MessageEntry): Key {
  return type === 'START_LOCK' ? value.processInstanceKey : value.key;
}

/**
 * Returns the version of a resource entry, which is needed to keep version numbers from being reused. Returns undefined for
 * decisions, because the engine does not remember their deleted versions.
 */
function versionOf({ type, value }: ResourceEntry): Version | undefined {
  if (type === 'DELETED_VERSION') return value;
  if (type === 'DECISION_REQUIREMENTS') return undefined;
  const id =
    type === 'PROCESS'
      ? value.value.bpmnProcessId
      : type === 'FORM'
        ? value.value.formId
        : value.value.resourceId;
  return { resourceType: type, id, tenantId: value.value.tenantId, version: value.value.version };
}

function highestVersions(entries: readonly ResourceEntry[]): ReadonlyMap<string, Version> {
  const highest = new Map<string, Version>();
  for (const each of entries.flatMap((entry) => versionOf(entry) ?? [])) {
    const id = JSON.stringify([each.resourceType, each.tenantId, each.id]);
    if (each.version > (highest.get(id)?.version ?? 0)) highest.set(id, each);
  }
  return highest;
}
