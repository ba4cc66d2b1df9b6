/** When the last complete erasure pass of each store began. The times are stored, so that restarts do not postpone a pass. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';
import { systemErrorCode } from '@grevy/log';

export interface ClockReading {
  readonly systemMs: number;
  /** The engine's time, which differs from the system time while the clock API has moved it. */
  readonly engineMs: number;
}

const NEVER: ClockReading = { systemMs: 0, engineMs: 0 };
/** The map key for the time of the server's first start. That time applies to the stores that have had no erasure pass yet. */
const FIRST_START = 'firstStart';

export class ErasureTimes {
  #saving: Promise<void> = Promise.resolve();

  static async open(dataDirectory: string, now: ClockReading): Promise<ErasureTimes> {
    const file = join(dataDirectory, 'erasure.json');
    try {
      const stored = JSON.parse(await readFile(file, 'utf8')) as Record<string, Partial<ClockReading> | null>;
      return new ErasureTimes(file, new Map(Object.entries(stored)));
    } catch (error) {
      // If the file is unreadable, no times are known, so every store is due for an erasure pass.
      const times = new ErasureTimes(file, new Map());
      // If there is no file yet, save the time of this first start. A failure is ignored, because a full disk must not prevent
      // the start.
      if (systemErrorCode(error) === 'ENOENT') await times.set(FIRST_START, now).catch(() => undefined);
      return times;
    }
  }

  private constructor(
    private readonly file: string,
    private readonly times: Map<string, Partial<ClockReading> | null>,
  ) {}

  get(store: string): ClockReading {
    const { systemMs, engineMs } = this.times.get(store) ?? this.times.get(FIRST_START) ?? NEVER;
    return typeof systemMs === 'number' && typeof engineMs === 'number' ? { systemMs, engineMs } : NEVER;
  }

  set(store: string, time: ClockReading): Promise<void> {
    this.times.set(store, time);
    const save = () => writeFileAtomically(this.file, `${JSON.stringify(Object.fromEntries(this.times))}\n`);
    return (this.#saving = this.#saving.then(save, save));
  }

  async close(): Promise<void> {
    await this.#saving.catch(() => undefined);
  }
}

/**
 * Returns the time between two readings, by the system clock or the engine's clock, whichever has moved further. A move backwards
 * counts too. Pinning or rewinding a clock therefore cannot postpone an erasure pass.
 */
export function elapsedMs(from: ClockReading, to: ClockReading): number {
  return Math.max(Math.abs(to.systemMs - from.systemMs), Math.abs(to.engineMs - from.engineMs));
}
