/** Reads the engine's state from a server that is on hold, page by page (spec 37 §6). */
import { IMPORT_PATHS, type StatePage } from '@grevy/api';
import {
  INSTANCE_ENTRIES,
  type InstanceEntry,
  type Key,
  keyFromText,
  keyToText,
  MESSAGE_ENTRIES,
  type MessageEntry,
  NO_KEY,
  RESOURCE_ENTRIES,
  type ResourceEntry,
} from '@grevy/protocol';
import type { Finding, Hierarchy } from '../bundle/bundle-item.js';
import { entryOf } from '../bundle/bundle-lines.js';
import type { ServerConnection } from './server-connection.js';

export async function* readResources(server: ServerConnection): AsyncGenerator<ResourceEntry> {
  for await (const { entries } of pagesOf(server, { section: 'RESOURCES' }))
    for (const json of entries) yield entryOf(RESOURCE_ENTRIES, json);
}

export async function* readMessages(
  server: ServerConnection,
  partitionId: number,
): AsyncGenerator<MessageEntry> {
  for await (const { entries } of pagesOf(server, { section: 'MESSAGES', partitionId }))
    for (const json of entries) yield entryOf(MESSAGE_ENTRIES, json);
}

/**
 * Yields the call hierarchies of a partition, each a root process instance with the instances that it has called.
 * @param rootKeys the keys of the root instances to read; by default all are read
 */
export async function* readHierarchies(
  server: ServerConnection,
  partitionId: number,
  rootKeys: readonly Key[] = [],
): AsyncGenerator<Hierarchy> {
  let entries: InstanceEntry[] = [];
  let findings: Finding[] = [];
  for await (const page of pagesOf(server, {
    section: 'INSTANCES',
    partitionId,
    rootKeys: rootKeys.map(keyToText),
  })) {
    for (const part of page.hierarchies) {
      for (const json of part.entries) entries.push(entryOf(INSTANCE_ENTRIES, json));
      findings.push(...part.findings);
      if (!part.isComplete) continue;
      const { bpmnProcessId, tenantId } = part;
      yield { rootKey: keyFromText(part.rootKey) ?? NO_KEY, bpmnProcessId, tenantId, entries, findings };
      [entries, findings] = [[], []];
    }
  }
}

async function* pagesOf(server: ServerConnection, request: object): AsyncGenerator<StatePage> {
  for (let after: string | null = ''; after !== null;) {
    const page: StatePage = await server.json('POST', IMPORT_PATHS.state, { ...request, after });
    yield page;
    after = page.endCursor;
  }
}
