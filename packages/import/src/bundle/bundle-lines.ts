/** The JSON of one line of each list of a bundle. Entries have the form that the API `/v2/grevy/import` takes. */
import {
  entryFromObject,
  entryToObject,
  IDENTITY_ENTITIES,
  type IdentityEntity,
  INSTANCE_ENTRIES,
  keyToText,
  MESSAGE_ENTRIES,
  NO_BYTES,
  RESOURCE_ENTRIES,
  type ResourceEntry,
  VALUE_TYPES,
  variantToObject,
} from '@grevy/protocol';
import { object, type VariantOf, type Variants } from '@grevy/protocol/schema';
import type { BundleDocument, BundleLists, ListName } from './bundle.js';
import type { BundleItem, Hierarchy } from './bundle-item.js';
import { type Folder, PLAIN_FILE_NAME } from './bundle-layout.js';
import { type DocumentReference, referenceOf } from './document-references.js';
import type { FolderReader } from './folder-reader.js';
import { isObject, JsonFields } from './json-fields.js';
import { type Checksum, checksumFromJson, findingFromJson, findingToJson } from './manifest.js';

/** A file in the folder `resources` or `documents`. */
export interface StoredFile extends Checksum {
  readonly name: string;
}

const CLUSTER_VARIABLES = {
  CLUSTER_VARIABLE: object((field) => ({ value: field.object(VALUE_TYPES.CLUSTER_VARIABLE.value) })),
};
const GLOBAL_LISTENERS = {
  GLOBAL_LISTENER: object((field) => ({ value: field.object(VALUE_TYPES.GLOBAL_LISTENER.value) })),
};

export function lineOfItem(item: Exclude<BundleItem, { kind: 'resource' }>): readonly [ListName, string] {
  const line = (name: ListName, json: unknown) => [name, JSON.stringify(json)] as const;
  switch (item.kind) {
    case 'hierarchy': {
      const { rootKey, bpmnProcessId, tenantId, entries, findings } = item.hierarchy;
      return line('hierarchies', {
        rootKey: keyToText(rootKey),
        bpmnProcessId,
        tenantId,
        findings: findings.map(findingToJson),
        entries: entries.map(entryToObject),
      });
    }
    case 'message':
      return line('messages', entryToObject(item.entry));
    case 'identity':
      return line('identity', variantToObject(IDENTITY_ENTITIES, withoutPasswordHash(item.entity)));
    case 'cluster-variable':
      return line(
        'clusterVariables',
        variantToObject(CLUSTER_VARIABLES, { type: 'CLUSTER_VARIABLE', value: item }),
      );
    case 'global-listener':
      return line(
        'globalListeners',
        variantToObject(GLOBAL_LISTENERS, { type: 'GLOBAL_LISTENER', value: item }),
      );
  }
}

export function resourceLine(entry: ResourceEntry, file: StoredFile | undefined): string {
  return JSON.stringify({ file, entry: entryToObject(withContent(entry, NO_BYTES)) });
}

export function documentLine(
  reference: DocumentReference,
  stored: StoredFile | { readonly missingBecause: string },
): string {
  return JSON.stringify({ reference, ...('missingBecause' in stored ? stored : { file: stored }) });
}

type LineReader<Item> = (json: unknown, folder: FolderReader) => Item | Promise<Item>;

/** The parser for the lines of each list. Each parser throws a TypeError for an invalid line. */
export const LINE_READERS: { readonly [Name in ListName]: LineReader<BundleLists[Name]> } = {
  resources: readResource,
  hierarchies: readHierarchy,
  messages: (json) => entryOf(MESSAGE_ENTRIES, json),
  identity: (json) => entryOf(IDENTITY_ENTITIES, json),
  clusterVariables: (json) => entryOf(CLUSTER_VARIABLES, json).value.value,
  globalListeners: (json) => entryOf(GLOBAL_LISTENERS, json).value.value,
  documents: readDocument,
};

/**
 * Parses one entry from its JSON object.
 * @throws TypeError if the entry is invalid
 */
export function entryOf<V extends Variants>(variants: V, json: unknown, place = ''): VariantOf<V> {
  const read = entryFromObject(variants, json);
  if (read.ok) return read.entry;
  throw new TypeError(read.message + place);
}

/** Clears a user's password hash. Grevy cannot verify another system's hashes, so keeping them would only be a risk (ADR 213). */
function withoutPasswordHash(entity: IdentityEntity): IdentityEntity {
  return entity.type === 'USER' ? { type: 'USER', value: { ...entity.value, passwordHash: '' } } : entity;
}

function withContent(entry: ResourceEntry, resource: Uint8Array): ResourceEntry {
  if (entry.type === 'DELETED_VERSION') return entry;
  // The cast is safe, because every other entry type has the field `resource`.
  return {
    type: entry.type,
    value: { ...entry.value, value: { ...entry.value.value, resource } },
  } as ResourceEntry;
}

async function readResource(json: unknown, folder: FolderReader): Promise<ResourceEntry> {
  const fields = new JsonFields(json, ['file', 'entry']);
  const entry = entryOf(RESOURCE_ENTRIES, fields.any('entry'));
  if (entry.type === 'DELETED_VERSION') return entry;
  return withContent(entry, await folder.file(...storedFile('resources', fields)));
}

function readHierarchy(json: unknown): Hierarchy {
  const fields = new JsonFields(json, ['rootKey', 'bpmnProcessId', 'tenantId', 'findings', 'entries']);
  return {
    rootKey: fields.key('rootKey'),
    bpmnProcessId: fields.text('bpmnProcessId'),
    tenantId: fields.text('tenantId'),
    findings: fields.list('findings').map(findingFromJson),
    entries: fields
      .list('entries')
      .map((entry, index) => entryOf(INSTANCE_ENTRIES, entry, ` in entry ${index + 1}`)),
  };
}

function readDocument(json: unknown, folder: FolderReader): BundleDocument {
  const fields = new JsonFields(json, ['reference', 'file', 'missingBecause']);
  const given = fields.any('reference');
  const reference = isObject(given) ? referenceOf(given) : undefined;
  if (reference === undefined) throw new TypeError(`Expected the field 'reference' to have a 'documentId'`);
  if (fields.any('file') === undefined) return { reference, missingBecause: fields.text('missingBecause') };
  const file = storedFile('documents', fields);
  return { reference, content: () => folder.file(...file) };
}

function storedFile(folder: Folder, line: JsonFields): readonly [path: string, Checksum] {
  if (line.any('file') === undefined) throw new TypeError(`Expected the field 'file'`);
  const file = new JsonFields(line.any('file'), ['name', 'bytes', 'sha256']);
  const name = file.text('name');
  if (!PLAIN_FILE_NAME.test(name))
    throw new TypeError(
      `Expected the name of a file in the folder '${folder}', but got '${name.slice(0, 200)}'`,
    );
  return [`${folder}/${name}`, checksumFromJson(file)];
}
