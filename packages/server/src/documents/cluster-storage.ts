/** The built-in storage as any gateway of a cluster reaches it: through the brokers of partition 1, which hold it. */
import type { BrokerRequests } from '@grevy/cluster';
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { type ObjectFolder, type ObjectStorage, StorageError } from '@grevy/rest';
import { sleep } from '@grevy/runtime';
import { callBroker } from '../cluster/call-broker.js';
import { DOCUMENT_FAILOVER_TIMEOUT_MS, DOCUMENT_RETRY_DELAY_MS, DOCUMENT_SPACE_CHECK } from '../limits.js';
import type { StorageRequest, StorageResponse } from './storage-requests.js';

export class ClusterStorage implements ObjectStorage {
  /** For each broker's node ID, the reason that it last gave for having no space. */
  readonly #full = new Map<number, string | undefined>();
  #spaceCheck: { readonly atMs: number; readonly done: Promise<unknown> } | undefined;

  constructor(
    private readonly requests: BrokerRequests,
    private readonly runtime: Runtime,
    private readonly stopped: AbortSignal,
  ) {}

  async create(folder: ObjectFolder, name: string, bytes: Uint8Array): Promise<boolean> {
    await this.#checkSpaceOfHolders();
    const { isCreated } = await this.#ask({ method: 'create', folder, name, bytes: bytes.toBase64() });
    return isCreated === true;
  }

  async read(folder: ObjectFolder, name: string): Promise<Uint8Array | undefined> {
    const { bytes } = await this.#ask({ method: 'read', folder, name });
    return bytes === undefined ? undefined : Buffer.from(bytes, 'base64');
  }

  async remove(folder: ObjectFolder, name: string, expected?: Uint8Array): Promise<void> {
    await this.#ask({ method: 'remove', folder, name, expected: expected?.toBase64() });
  }

  async list(folder: ObjectFolder): Promise<readonly string[]> {
    return (await this.#ask({ method: 'list', folder })).names ?? [];
  }

  /**
   * Throws if any broker that stores documents is out of disk space. Every object is replicated to all of these brokers, so each
   * of them needs space.
   */
  async #checkSpaceOfHolders(): Promise<void> {
    const atMs = this.runtime.monotonicMs();
    if (this.#spaceCheck === undefined || atMs - this.#spaceCheck.atMs >= DOCUMENT_SPACE_CHECK.periodMs) {
      const responses = Promise.all(this.#holders().map((nodeId) => this.#askForSpace(nodeId)));
      const timeout = sleep(this.runtime, DOCUMENT_SPACE_CHECK.timeoutMs);
      this.#spaceCheck = { atMs, done: Promise.race([responses, timeout]) };
    }
    await this.#spaceCheck.done;
    for (const nodeId of this.#holders()) {
      const reason = this.#full.get(nodeId);
      if (reason !== undefined) throw new StorageError('full', `Broker ${nodeId}: ${reason}`);
    }
  }

  /**
   * Asks one broker whether it has disk space for documents. A broker that does not respond is not counted as full, so it does
   * not block uploads.
   */
  async #askForSpace(nodeId: number): Promise<void> {
    const request = { method: 'check-space', folder: 'chunks' } as const;
    const response = await callBroker(this.requests, nodeId, { kind: 'documents', request }).catch(
      () => undefined,
    );
    this.#full.set(nodeId, (response as StorageResponse | undefined)?.full);
  }

  /** Sends a storage request. All requests are safe to repeat, so it retries for as long as a failover takes. */
  async #ask(request: StorageRequest): Promise<StorageResponse> {
    const { requests, runtime, stopped } = this;
    const deadlineMs = runtime.monotonicMs() + DOCUMENT_FAILOVER_TIMEOUT_MS;
    const mayTry = () => !stopped.aborted && runtime.monotonicMs() < deadlineMs;
    let reason = 'No broker of partition 1 is reachable.';
    while (mayTry()) {
      let full: string | undefined;
      for (const nodeId of this.#holders()) {
        if (!mayTry()) break;
        try {
          const answer = await callBroker(requests, nodeId, { kind: 'documents', request });
          const response = answer as StorageResponse;
          if (response.full === undefined) return response;
          full = response.full;
        } catch (error) {
          reason = messageOf(error);
        }
      }
      if (full !== undefined) throw new StorageError('full', full);
      await sleep(runtime, DOCUMENT_RETRY_DELAY_MS);
    }
    throw new StorageError('unavailable', `The document store is unavailable. ${reason}`);
  }

  /**
   * Returns the brokers that hold the storage. The broker in this process comes first, because reaching it needs no network
   * message.
   */
  #holders(): readonly number[] {
    const { partitions, nodeId } = this.requests;
    const isOwn = (each: number) => Number(each === nodeId);
    return [...(partitions?.[0]?.nodeIds ?? [])].sort((one, other) => isOwn(other) - isOwn(one));
  }
}
