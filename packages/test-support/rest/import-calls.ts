// Moves the state of one server to another through `/v2/grevy/import`, without a bundle.
import { send } from './rest-calls.js';

type Server = { readonly restAddress: string; readonly headers?: Record<string, string> };

/** Entries are as `JSON.parse` returns them. */
export interface ExportedState {
  readonly highestKeys: readonly string[];
  readonly resources: readonly object[];
  readonly hierarchies: readonly {
    readonly rootKey: string;
    readonly entries: readonly object[];
    readonly isComplete: boolean;
  }[];
  readonly messages: readonly object[];
}

/** @param step below `/grevy/import/` */
export async function importCall(server: Server, step: string, body?: object, headers = server.headers) {
  const reply = await send(server, 'POST', `/grevy/import/${step}`, { body, headers });
  if (reply.status !== 200) throw new Error(`${step}: ${reply.status} ${JSON.stringify(reply.body)}`);
  return JSON.parse(JSON.stringify(reply.body));
}

/** The server stays on hold. A hierarchy that is larger than a page has several items. */
export async function exportState(server: Server): Promise<ExportedState> {
  const { partitions } = await importCall(server, 'hold');
  const read = async (section: string, partitionCount: number) => {
    const pages = [];
    for (let partitionId = 1; partitionId <= partitionCount; partitionId += 1) {
      for (let after = ''; after !== null; after = pages.at(-1).endCursor)
        pages.push(await importCall(server, 'state', { section, partitionId, after }));
    }
    return pages;
  };
  return {
    highestKeys: partitions.map(({ highestKey }) => highestKey),
    resources: (await read('RESOURCES', 1)).flatMap(({ entries }) => entries),
    hierarchies: (await read('INSTANCES', partitions.length)).flatMap(({ hierarchies }) => hierarchies),
    messages: (await read('MESSAGES', partitions.length)).flatMap(({ entries }) => entries),
  };
}

/** Begins the import and sends everything, with one request for each part of a hierarchy. Resolves to the outcomes. */
export async function applyState(
  server: Server,
  state: ExportedState,
  bundleId = 'bundle',
): Promise<string[]> {
  await importCall(server, 'begin', { bundleId, highestKeys: state.highestKeys });
  const results = [await importCall(server, 'resources', { bundleId, entries: state.resources })];
  for (const hierarchy of state.hierarchies) {
    const { rootKey, entries } = hierarchy;
    const parts = state.hierarchies.filter((other) => other.rootKey === rootKey);
    const part = { rootKey, entries, part: parts.indexOf(hierarchy) + 1, partCount: parts.length };
    results.push(await importCall(server, 'instances', { bundleId, hierarchies: [part] }));
  }
  results.push(await importCall(server, 'messages', { bundleId, entries: state.messages }));
  return results.flatMap(({ items }) => items.map(({ outcome, findings }) => findings[0]?.reason ?? outcome));
}
