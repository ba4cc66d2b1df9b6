/** The names of the files in a bundle (docs/reference/import-bundles.md). */
import type { ListName } from './bundle.js';

export const MANIFEST_FILE = 'manifest.json';

/** The checksum of the manifest, as `sha256sum` prints it. */
export const MANIFEST_CHECKSUM_FILE = 'manifest.sha256';

/** A marker file that the writer creates first and removes last. A folder that contains it is not a complete bundle. */
export const INCOMPLETE_MARKER = 'INCOMPLETE';

export const LIST_FILES: Readonly<Record<ListName, string>> = {
  resources: 'resources.jsonl',
  hierarchies: 'hierarchies.jsonl',
  messages: 'messages.jsonl',
  identity: 'identity.jsonl',
  clusterVariables: 'cluster-variables.jsonl',
  globalListeners: 'global-listeners.jsonl',
  documents: 'documents.jsonl',
};

export const LIST_NAMES = Object.keys(LIST_FILES) as readonly ListName[];

/** The lists whose items refer to files. Each list's files are in a folder of the same name. */
export const FOLDERS = ['resources', 'documents'] as const;
export type Folder = (typeof FOLDERS)[number];

/** Matches a file name that cannot escape its folder on any operating system. */
export const PLAIN_FILE_NAME = /^[A-Za-z0-9][\w.-]{0,127}$/;

export function forEachList<T>(valueOf: (name: ListName) => T): Record<ListName, T> {
  return Object.fromEntries(LIST_NAMES.map((name) => [name, valueOf(name)])) as Record<ListName, T>;
}

/** The optional evidence file. Its checksum is the second line of the manifest's checksum file. */
export const EVIDENCE_FILE = 'evidence.json';
