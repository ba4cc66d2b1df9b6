/** `grevy import verify`: reads the state back from the engine, and compares it with the bundle (spec 37 §6). */
import {
  entryDifferences,
  entryName,
  entryToJson,
  type Key,
  keyToText,
  type MessageEntry,
  partitionOfKey,
} from '@grevy/protocol';
import type { Bundle } from '../bundle/bundle.js';
import type { Hierarchy } from '../bundle/bundle-item.js';
import { sha256Of } from '../bundle/folder-writer.js';
import {
  INSTANCE_REQUESTS_IN_FLIGHT,
  ITEMS_PER_REQUEST,
  MAX_KEPT_DIFFERENCES,
  MAX_VERIFIED_ENTRIES,
  SHARED_DATA_REQUESTS_IN_FLIGHT,
} from '../limits.js';
import type { CheckOptions } from './check/check-bundle.js';
import { differenceOfDocument } from './documents.js';
import { ImportError } from './import-error.js';
import { type ImportCounts, type ImportState, readImportState } from './import-status.js';
import { pipeline } from './pipeline.js';
import { Selection } from './selection.js';
import type { ServerConnection } from './server-connection.js';
import { readHierarchies, readMessages, readResources } from './server-state.js';
import type { Conflict } from './shared-data/shared-data.js';
import { planSharedData } from './shared-data/shared-data-plan.js';

export type VerifyOptions = Pick<CheckOptions, 'accept' | 'skip' | 'onProgress'>;

export interface VerifyResult {
  /** The number of items of each kind that were compared. */
  readonly counts: ImportCounts & { readonly documents: number };
  readonly differenceCount: number;
  /** The first differences, each described in a sentence. */
  readonly differences: readonly string[];
}

/**
 * Compares the state of the server with the bundle.
 * @throws ImportError unless the server is on hold with this bundle
 */
export async function verifyBundle(
  bundle: Bundle,
  server: ServerConnection,
  options: VerifyOptions = {},
): Promise<VerifyResult> {
  const state = await readImportState(server);
  if (state.bundleId !== bundle.id)
    throw new ImportError(
      `The server has ${state.bundleId === undefined ? 'no import' : 'imported another bundle'}. Run "grevy import apply" first.`,
    );
  if (state.phase !== 'importing')
    throw new ImportError(
      'The import has been released, so its instances have moved on and cannot be compared.',
    );
  const verification = new Verification(bundle, server, options, state);
  await verification.resources();
  await verification.hierarchies();
  await verification.messages();
  await verification.sharedData();
  const { counts, differenceCount, differences } = verification;
  return { counts, differenceCount, differences };
}

class Verification {
  readonly counts = { resources: 0, hierarchies: 0, messages: 0, documents: 0 };
  readonly differences: string[] = [];
  differenceCount = 0;
  readonly #selection: Selection;

  constructor(
    private readonly bundle: Bundle,
    private readonly server: ServerConnection,
    private readonly options: VerifyOptions,
    private readonly state: ImportState,
  ) {
    this.#selection = new Selection(options.skip);
  }

  async resources(): Promise<void> {
    const { entries } = await this.#selection.resources(this.bundle);
    const stored = await Array.fromAsync(readResources(this.server));
    for (const difference of entryDifferences(entries, stored)) this.#differs(difference);
    for (const { partitionId, resources } of this.state.status.partitions)
      if (resources !== entries.length)
        this.#differs(`Partition ${partitionId} has ${resources} of ${entries.length} resources`);
    this.counts.resources = entries.length;
  }

  async hierarchies(): Promise<void> {
    let found = 0;
    await pipeline(this.#groups(), INSTANCE_REQUESTS_IN_FLIGHT, async ([partitionId, group]) => {
      const size = group.size;
      for await (const { rootKey, entries } of readHierarchies(this.server, partitionId, [...group.keys()])) {
        for (const difference of entryDifferences(group.get(rootKey)?.entries ?? [], entries))
          this.#differs(`Instance ${keyToText(rootKey)}: ${difference}`);
        group.delete(rootKey);
        found++;
      }
      for (const rootKey of group.keys()) this.#differs(`Instance ${keyToText(rootKey)} is missing`);
      this.counts.hierarchies += size;
      this.options.onProgress?.('verifying', this.counts.hierarchies, this.bundle.counts.hierarchies);
    });
    const further = this.state.stored.hierarchies - found;
    if (further > 0)
      this.#differs(`The server has ${further} instances that are skipped or not in the bundle`);
  }

  /** Yields the bundle's hierarchies in groups, each of which is read from one partition with one request. */
  async *#groups(): AsyncGenerator<readonly [partitionId: number, Map<Key, Hierarchy>]> {
    const groups = new Map<number, Map<Key, Hierarchy>>();
    let [hierarchies, entries] = [0, 0];
    for await (const hierarchy of this.bundle.read('hierarchies')) {
      if (this.#selection.skipsHierarchy(hierarchy)) continue;
      const partitionId = partitionOfKey(hierarchy.rootKey);
      groups.set(
        partitionId,
        (groups.get(partitionId) ?? new Map<Key, Hierarchy>()).set(hierarchy.rootKey, hierarchy),
      );
      entries += hierarchy.entries.length;
      if (++hierarchies < ITEMS_PER_REQUEST && entries < MAX_VERIFIED_ENTRIES) continue;
      yield* groups;
      groups.clear();
      [hierarchies, entries] = [0, 0];
    }
    yield* groups;
  }

  /** Compares the messages. Only their checksums are kept, because they may be many and come back in a different order. */
  async messages(): Promise<void> {
    const checksums = new Map<string, string>();
    for await (const entry of this.bundle.read('messages'))
      if (!this.#selection.skipsMessage(entry)) checksums.set(entryName(entry), checksumOf(entry));
    this.counts.messages = checksums.size;
    for (const { partitionId } of this.state.status.partitions) {
      for await (const entry of readMessages(this.server, partitionId)) {
        const name = entryName(entry);
        const expected = checksums.get(name);
        if (expected !== checksumOf(entry))
          this.#differs(`${name} ${expected === undefined ? 'is unexpected' : 'differs'}`);
        checksums.delete(name);
      }
    }
    for (const name of checksums.keys()) this.#differs(`${name} is missing`);
  }

  async sharedData(): Promise<void> {
    const differs = ({ kind, subject, reason }: Conflict): void => {
      if (this.options.accept?.includes(kind) !== true) this.#differs(`${subject}: ${reason}`);
    };
    const { stages, conflicts } = await planSharedData(this.bundle, this.server);
    for (const addition of stages.flat()) differs({ ...addition, reason: 'The server does not show it' });
    for (const conflict of conflicts) differs(conflict);
    await pipeline(this.bundle.read('documents'), SHARED_DATA_REQUESTS_IN_FLIGHT, async (document) => {
      if (!('content' in document)) return;
      const reason = await differenceOfDocument(this.server, document.reference, await document.content());
      if (reason !== undefined)
        differs({ kind: 'document', subject: `document '${document.reference.documentId}'`, reason });
      this.counts.documents++;
    });
  }

  #differs(difference: string): void {
    if (++this.differenceCount <= MAX_KEPT_DIFFERENCES) this.differences.push(difference);
  }
}

/** Returns a message's checksum. It ignores the publication time and the order of receivers, which the engine does not keep. */
function checksumOf(entry: MessageEntry): string {
  if (entry.type === 'START_LOCK') return sha256Of(entryToJson(entry));
  const correlatedProcessIds = [...entry.value.correlatedProcessIds].sort();
  return sha256Of(entryToJson({ ...entry, value: { ...entry.value, createdMs: 0, correlatedProcessIds } }));
}
