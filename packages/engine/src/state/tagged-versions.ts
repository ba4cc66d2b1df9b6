/** The versions of processes, decisions, forms and resources by their version tag (spec 30 §6.2). */
import type { ReferenceKind } from '@grevy/bpmn';
import type { Key } from '@grevy/protocol';
import { deployedVersions, withoutVersion, withVersion } from './deployed-versions.js';
import { entityCodec } from './entity-codec.js';
import type { TableSet } from './table/table-set.js';

interface Tagged {
  readonly tenantId: string;
  /** The version tag. Versions with an empty tag are not stored in this table. */
  readonly versionTag: string;
}

export class TaggedVersions {
  readonly #table;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('tagged-versions', entityCodec(deployedVersions));
  }

  add(kind: ReferenceKind, id: string, tagged: Tagged, key: Key): void {
    if (tagged.versionTag === '') return;
    const name = nameOf(kind, id, tagged);
    this.#table.put(name, withVersion(this.#table.get(name), key));
  }

  remove(kind: ReferenceKind, id: string, tagged: Tagged, key: Key): void {
    if (tagged.versionTag === '') return;
    const name = nameOf(kind, id, tagged);
    const versions = this.#table.get(name);
    const remaining = versions && withoutVersion(versions, key);
    if (remaining === undefined) this.#table.delete(name);
    else this.#table.put(name, remaining);
  }

  newest(kind: ReferenceKind, id: string, tagged: Tagged): Key | undefined {
    return this.#table.get(nameOf(kind, id, tagged))?.keys.at(-1);
  }
}

/** Builds the row key as JSON, because ids and tags from JSON files may contain any character, so no separator is safe. */
function nameOf(kind: ReferenceKind, id: string, { tenantId, versionTag }: Tagged): string {
  return JSON.stringify([kind, tenantId, id, versionTag]);
}
