/**
 * Deletes the documents of process instances that were erased, or with `grevy.documents.deleteWithHistory` of all that were
 * removed from the history (ADR 125). The leader of partition 1 does this. The read model keeps the list of removed instances, so
 * a new leader can continue the work.
 */
import { FULL_ACCESS, type Runtime } from '@grevy/protocol';
import {
  catchUp,
  checksumOf,
  type DocumentReference,
  existingInstances,
  type LogEnds,
  type ReadModel,
  type ReleasedReferencesQuery,
} from '@grevy/read-model';
import { CaseDocuments, distinctStores, type DocumentStores, uploadsFor } from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { CASE_SWEEP_OVERLAP_MS, DOCUMENT_SWEEP_PERIOD_MS, MISSING_INSTANCE_GRACE_MS } from '../limits.js';

export interface CaseHistory {
  readonly readModel: ReadModel;
  /** Returns whether this broker leads partition 1, and that partition is not on hold for an import or export. */
  isResponsible(): boolean;
  logEnds(): Promise<LogEnds>;
}

export class CaseDocumentSweep {
  #releasedSinceMs = 1;
  #hasSeenDocuments = false;
  /**
   * The time of the next document check for each process instance or message that was removed from the history. The map holds
   * only those that the next sweep will find again. That happens while the removal date lies in the future, for example after a
   * test clock was moved ahead.
   */
  #dueTimes = new Map<string, number>();
  /**
   * For each partition, a checksum of the removed instances and messages that the last sweep found and that the next will find
   * again. Under a test clock, a sweep starts every few seconds. Such extra sweeps skip their work if the checksums have not
   * changed.
   */
  #checksums = new Map<number, number>();
  #nextReadMs = 0;

  constructor(
    private readonly stores: DocumentStores,
    private readonly history: CaseHistory,
    private readonly clock: Pick<Runtime, 'now'>,
    private readonly deletesWithHistory: boolean,
  ) {}

  async run(isFullSweep: boolean, stopped: AbortSignal): Promise<void> {
    if (!this.history.isResponsible() || !(await this.#hasDocuments())) return;
    const { readModel } = this.history;
    const startedMs = SYSTEM_RUNTIME.now();
    const documents = new CaseDocuments(this.stores, readModel, this.clock.now());
    const isOnlyErased = !this.deletesWithHistory;
    const { partitions } = await this.#catchUp();
    if (
      !isFullSweep &&
      SYSTEM_RUNTIME.monotonicMs() < this.#nextReadMs &&
      !(await this.#hasChanged(partitions))
    )
      return;
    const nextSinceMs = startedMs - CASE_SWEEP_OVERLAP_MS;
    const dueTimes = new Map<string, number>();
    const checksums = new Map<number, number>();
    for (const { partitionId } of partitions) {
      let after: ReleasedReferencesQuery['after'] | undefined = { releasedMs: this.#releasedSinceMs };
      while (after !== undefined && !stopped.aborted) {
        const page: readonly DocumentReference[] = await readModel.ask(
          'released-references',
          { partitionId, after, isOnlyErased },
          FULL_ACCESS,
        );
        for (const [reference, dueMs] of await this.#examine(documents, page)) {
          if ((reference.releasedMs ?? 0) < nextSinceMs) continue;
          dueTimes.set(idOf(reference), dueMs);
          checksums.set(partitionId, (checksums.get(partitionId) ?? 0) + checksumOf(reference));
        }
        after = page.at(-1);
      }
    }
    this.#releasedSinceMs = nextSinceMs;
    this.#dueTimes = dueTimes;
    this.#checksums = checksums;
    this.#nextReadMs = SYSTEM_RUNTIME.monotonicMs() + DOCUMENT_SWEEP_PERIOD_MS;
    if (isOnlyErased || !isFullSweep) return;
    // Documents that were uploaded for a process instance are checked separately, because they belong to it even if none of its
    // variables refers to them.
    const owners = [...(await documents.uploads()).keys()];
    const existing = await existingInstances(readModel, owners);
    const missing = owners.filter((key) => !existing.has(key));
    await this.#delete(
      documents,
      missing.map((key) => uploadsFor(key, startedMs - MISSING_INSTANCE_GRACE_MS)),
    );
  }

  async #hasChanged(partitions: LogEnds['partitions']): Promise<boolean> {
    const query = { after: { releasedMs: this.#releasedSinceMs }, isOnlyErased: !this.deletesWithHistory };
    for (const { partitionId } of partitions) {
      const knownChecksum = this.#checksums.get(partitionId) ?? 0;
      const page = await this.history.readModel.ask(
        'released-references',
        { ...query, partitionId, knownChecksum },
        FULL_ACCESS,
      );
      if (page.length > 0) return true;
    }
    return false;
  }

  /** Deletes the documents of the references that are due. @returns when each reference is due next, by the monotonic clock */
  async #examine(
    documents: CaseDocuments,
    references: readonly DocumentReference[],
  ): Promise<ReadonlyMap<DocumentReference, number>> {
    const nowMs = SYSTEM_RUNTIME.monotonicMs();
    const dueTimes = new Map(references.map((each) => [each, this.#dueTimes.get(idOf(each)) ?? nowMs]));
    const due = [...dueTimes].filter(([, dueMs]) => dueMs <= nowMs).map(([reference]) => reference);
    const holders = await this.#delete(documents, due);
    // If a removed instance or message still had documents, check it again later. A document is kept while another instance
    // refers to it, and a lagging replica may have reported such a reference although it is gone.
    for (const each of due)
      dueTimes.set(each, holders.has(each.holder) ? nowMs + DOCUMENT_SWEEP_PERIOD_MS : Infinity);
    return dueTimes;
  }

  /**
   * Deletes the documents of these references unless something else refers to them.
   * @returns the keys of the instances and messages whose documents were found
   */
  async #delete(
    documents: CaseDocuments,
    references: readonly DocumentReference[],
  ): Promise<ReadonlySet<number>> {
    const { own } = await documents.find(references);
    if (own.length > 0) {
      await this.#catchUp();
      await documents.deleteUnreferenced(own);
    }
    return new Set(own.flatMap(({ holders }) => holders));
  }

  /**
   * Waits until the read model has reached the end of every log, and returns those ends.
   * @throws unless every partition has a leader, and its history is current
   */
  async #catchUp(): Promise<LogEnds> {
    const logEnds = await this.history.logEnds();
    await catchUp(this.history.readModel, logEnds);
    return logEnds;
  }

  /** Returns whether any store has had a document. If none has, the sweep is skipped, so that its queries start no threads. */
  async #hasDocuments(): Promise<boolean> {
    for (const { storage } of distinctStores(this.stores))
      this.#hasSeenDocuments ||= (await storage.list('entries')).length > 0;
    return this.#hasSeenDocuments;
  }
}

function idOf({ holder, document, proof, releasedMs, isErased }: DocumentReference): string {
  return [holder, document, proof, releasedMs, isErased].join();
}
