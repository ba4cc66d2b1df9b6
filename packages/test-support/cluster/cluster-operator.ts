// An operator who changes a running cluster through `/actuator/cluster`, and follows each change to its end.
import { setTimeout as delay } from 'node:timers/promises';
import { expect, vi } from 'vitest';
import type { ClusterResponse } from '../../scaling/src/api/responses.js';
import { run } from '../processes/run-program.js';
import { grevyArgumentsWith } from '../repository/pages.js';
import { ManagementCalls } from '../server/management-calls.js';
import type { RunningServer } from '../server/running-server.js';

const POLL_MS = 500;
/** A broker is down or not yet known, partition 1 has no leader, or its response was lost. */
const REPEATABLE = [409, 503, 504];

export class ClusterOperator {
  readonly #management: ManagementCalls;
  readonly #managementAddress: string;
  /** Of the last change that it has started. Nobody else changes the cluster. */
  #changeId = 0;

  /** @param timeoutMs of a change, and of the wait until it is accepted */
  constructor(
    { managementAddress }: RunningServer,
    private readonly timeoutMs: number,
  ) {
    this.#management = new ManagementCalls(managementAddress);
    this.#managementAddress = managementAddress;
  }

  async status(): Promise<ClusterResponse> {
    const read = async () => {
      const { status, text, body } = await this.#management.get('/actuator/cluster');
      if (status !== 200) throw new Error(`GET /actuator/cluster responds with ${status}: ${text}`);
      return body as ClusterResponse;
    };
    return vi.waitFor(read, { timeout: this.timeoutMs, interval: POLL_MS });
  }

  /** The ids of the partitions of each member, by its node id. */
  async replicas(): Promise<ReadonlyMap<number, readonly number[]>> {
    const { brokers } = await this.status();
    return new Map(brokers.map(({ id, partitions }) => [id, partitions.map((partition) => partition.id)]));
  }

  async change(request: object): Promise<void> {
    expect(await this.outcomeOf(await this.start(request))).toBe('COMPLETED');
  }

  /** Runs the commands of a block of the guide to scaling, each as soon as the cluster accepts its dry run. */
  async followGuide(part: string): Promise<void> {
    for (const args of grevyArgumentsWith('docs/guides/scaling.md', part)) {
      const succeed = async (...flags: string[]) => {
        const finished = await run('grevy', [
          ...args,
          ...flags,
          '--management-address',
          this.#managementAddress,
        ]);
        expect(finished.exitCode, `grevy ${args.join(' ')}\n${finished.stderr}`).toBe(0);
      };
      await vi.waitFor(() => succeed('--dry-run'), { timeout: this.timeoutMs, interval: POLL_MS });
      await succeed();
    }
    this.#changeId = (await this.status()).lastChange?.id ?? 0;
  }

  /** Repeats the request while the cluster is not ready for it. @returns the id of the change */
  async start(request: object): Promise<number> {
    this.#changeId = await this.#request(request);
    return this.#changeId;
  }

  async #request(request: object): Promise<number> {
    const deadline = Date.now() + this.timeoutMs;
    for (; ; await delay(POLL_MS)) {
      const { status, text, body } = await this.#management.patch('/actuator/cluster', request);
      if (status === 202) return (body as { readonly changeId: number }).changeId;
      // An earlier attempt may have been stored although its response was lost.
      const now = await this.status();
      const newest = now.pendingChange?.id ?? now.lastChange?.id ?? 0;
      if (newest > this.#changeId) return newest;
      if (!REPEATABLE.includes(status) || Date.now() > deadline) {
        throw new Error(`${JSON.stringify(request)} is rejected with ${status}: ${text}`);
      }
    }
  }

  /** It may be too late for that; `outcomeOf` tells. */
  async cancel(changeId: number): Promise<void> {
    await this.#management.delete(`/actuator/cluster/changes/${changeId}`);
  }

  outcomeOf(changeId: number): Promise<string> {
    const ended = async () => {
      const { lastChange, pendingChange } = await this.status();
      if (lastChange?.id === changeId) return lastChange.status;
      const step = JSON.stringify(pendingChange?.pending[0]);
      throw new Error(
        `Change ${changeId} is at the step ${step}, and waits for ${pendingChange?.waitingFor}.`,
      );
    };
    return vi.waitFor(ended, { timeout: this.timeoutMs, interval: POLL_MS });
  }
}
