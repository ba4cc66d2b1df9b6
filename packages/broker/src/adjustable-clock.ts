/**
 * The clock that code outside the partitions uses when the broker's time is controlled. It has no state of its own: it reads the
 * clock setting from the partitions, and changes the setting with a command on the log (ADR 154).
 */
import type { ClockChange, ManagedClock } from '@grevy/management';
import {
  changedClock,
  CLOCK_PARTITION,
  clockTimeMs,
  DEFAULT_TENANT_ID,
  NO_KEY,
  SYSTEM_CLOCK,
  VALUE_TYPES,
  type Bus,
  type ClockChangeIntent,
  type ClockSetting,
  type ClockValue,
  type Runtime,
  type Timer,
} from '@grevy/protocol';
import { CLOCK_CHANGE_TIMEOUT_MS } from './limits.js';
import type { PartitionPort } from './partition/partition-port.js';

interface ClockedBroker {
  readonly bus: Bus;
  readonly partitions: readonly PartitionPort[];
}

export class AdjustableClock implements Runtime, ManagedClock {
  constructor(
    private readonly broker: ClockedBroker,
    private readonly system: Runtime,
  ) {}

  now(): number {
    return clockTimeMs(this.#setting, this.system.now());
  }

  after(delayMs: number, callback: () => void): Timer {
    return this.system.after(delayMs, callback);
  }

  defer(callback: () => void): void {
    this.system.defer(callback);
  }

  monotonicMs(): number {
    return this.system.monotonicMs();
  }

  random(): number {
    return this.system.random();
  }

  async freshNow(): Promise<number> {
    // Failures are ignored: a thread that has ended cannot respond, and its last status is still correct.
    await Promise.allSettled(this.broker.partitions.map(async (partition) => partition.refreshStatus?.()));
    return this.now();
  }

  async change(intent: ClockChangeIntent, fields: Partial<ClockValue>): Promise<ClockChange> {
    const { bus, partitions } = this.broker;
    const value = VALUE_TYPES.CLOCK.value.create(fields);
    const expected = changedClock(this.#setting, intent, value);
    const sent = bus.send(
      {
        partitionId: CLOCK_PARTITION,
        valueType: 'CLOCK',
        intent,
        key: NO_KEY,
        value,
        authorizedTenants: [DEFAULT_TENANT_ID],
      },
      CLOCK_CHANGE_TIMEOUT_MS,
    );
    // If a partition is paused, return without waiting for the response. That partition writes the command to its log, but
    // applies it only when it resumes.
    if (
      partitions.some(
        ({ status }) =>
          status.phase === 'PAUSED' && status.health === 'HEALTHY' && status.isFollower !== true,
      )
    ) {
      return { kind: 'changed', nowMs: clockTimeMs(expected, this.system.now()) };
    }
    const outcome = await sent;
    if (outcome.kind !== 'accepted') return outcome;
    const { record } = outcome;
    if (record.valueType !== 'CLOCK')
      throw new Error(`Expected a CLOCK response, but got ${record.valueType}`);
    // The new time is computed from the response, because this broker's replicas may not have applied the clock change yet.
    const nowMs = record.intent === 'PINNED' ? record.value.time : this.system.now() + record.value.offset;
    return { kind: 'changed', nowMs };
  }

  /** The newest clock setting among the partitions of this broker. */
  get #setting(): ClockSetting {
    let latest: ClockSetting | undefined;
    for (const { status } of this.broker.partitions) {
      if (latest === undefined || (status.clock?.key ?? NO_KEY) > latest.key) latest = status.clock;
    }
    return latest ?? SYSTEM_CLOCK;
  }
}
