/** Checks that a broker or gateway which has reported ready for 30 s has served a command for every partition in that time. */
import { NO_KEY, VALUE_TYPES, type Bus, type Runtime } from '@grevy/protocol';

export const READY_WINDOW_MS = 30_000;
const COMMAND_TIMEOUT_MS = 15_000;

export interface EntryPoint {
  readonly name: string;
  readonly bus: Bus;
  isReady(): boolean;
}

export class ReadinessOracle {
  /** For each partition, the time at which it last responded to a command. */
  readonly #servedMs: Map<number, number>;
  #readySinceMs: number;

  constructor(
    readonly entryPoint: EntryPoint,
    partitionIds: readonly number[],
    private readonly runtime: Runtime,
  ) {
    this.#readySinceMs = runtime.monotonicMs();
    this.#servedMs = new Map(partitionIds.map((partitionId) => [partitionId, -Infinity]));
  }

  /**
   * Sends each partition a harmless command that the engine rejects.
   * @returns the duration of the slowest response, or Infinity if a command failed
   * @throws if the broker or gateway has reported ready for too long without serving
   */
  async check(): Promise<number> {
    const { entryPoint, runtime } = this;
    const nowMs = runtime.monotonicMs();
    if (!entryPoint.isReady()) this.#readySinceMs = nowMs;
    for (const [partitionId, servedMs] of this.#servedMs) {
      if (nowMs - Math.max(servedMs, this.#readySinceMs) >= READY_WINDOW_MS)
        throw new Error(
          `${entryPoint.name} has been ready for 30 s without serving partition ${partitionId}.`,
        );
    }
    const served = await Promise.all(
      [...this.#servedMs.keys()].map((partitionId) => this.#send(partitionId)),
    );
    return served.includes(false) ? Infinity : runtime.monotonicMs() - nowMs;
  }

  async #send(partitionId: number): Promise<boolean> {
    const { kind } = await this.entryPoint.bus.send(
      {
        partitionId,
        valueType: 'JOB',
        intent: 'COMPLETE',
        key: NO_KEY,
        value: VALUE_TYPES.JOB.value.create({}),
        authorizedTenants: [],
      },
      COMMAND_TIMEOUT_MS,
    );
    if (kind === 'rejected') this.#servedMs.set(partitionId, this.runtime.monotonicMs());
    return kind === 'rejected';
  }
}
