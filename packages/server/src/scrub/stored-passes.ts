/**
 * Remembers the scrub progress of each part of a store, so that a restart neither repeats nor postpones a pass (ADR 267).
 *
 * Invariant: the file never claims more progress than was made. If it is unreadable, or belongs to another ID, the pass starts
 * again.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { failsChecksum, SCRUB_PERIOD_MS, withChecksum, writeFileAtomically } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import type { ScrubProgress } from '@grevy/read-model';
import type { Pace } from '@grevy/runtime';
import { SCRUB_SAVE_PERIOD_MS } from '../limits.js';

export interface ScrubbedPart {
  /** Identifies this part of the store. The ID changes when the part is replaced, so that its scrub starts again. */
  readonly id: string;
  /**
   * Scrubs the part, and resolves to whether it was read to its end.
   * @throws if it finds damage
   */
  scrub(pace: Pace, progress: ScrubProgress): Promise<boolean>;
}

export interface ProgressPlace {
  readonly dataDirectory: string;
  readonly clock: Pick<Runtime, 'now' | 'monotonicMs'>;
}

/** The stored record of a part's passes. Its format is described in docs/contributing/stored-formats.md. */
interface Passes {
  readonly last?: { readonly beganMs: number; readonly completedMs: number };
  readonly current?: { readonly beganMs: number; readonly position: string };
}

const FORMAT = 1;

export class StoredPasses {
  readonly #file: string;
  readonly #clock: ProgressPlace['clock'];
  readonly #passes: Map<string, Passes>;

  /**
   * Loads the scrub progress from a file in the data directory.
   * @param parts returns the current parts of the store, each of which is scrubbed separately
   */
  constructor(
    fileName: string,
    { dataDirectory, clock }: ProgressPlace,
    private readonly parts: () => readonly ScrubbedPart[],
  ) {
    this.#file = join(dataDirectory, fileName);
    this.#clock = clock;
    this.#passes = new Map(Object.entries(readPasses(this.#file)));
  }

  isDue(): boolean {
    return this.parts().some(({ id }) => this.#isDue(id));
  }

  /**
   * Returns the time by which all parts of the store had last been scrubbed, or undefined if some part never was. For a store
   * without parts, it returns the current time.
   */
  completedMs(): number | undefined {
    const times = this.parts().map(({ id }) => this.#lastOf(id)?.completedMs ?? 0);
    return Math.min(this.#clock.now(), ...times) || undefined;
  }

  /**
   * Scrubs the parts that are due. A damaged part does not keep the others from being read.
   * @throws the first error
   */
  async runDue(pace: Pace): Promise<void> {
    const errors: unknown[] = [];
    for (const part of this.parts())
      if (this.#isDue(part.id)) await this.#run(part, pace).catch((error: unknown) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  }

  /**
   * Returns whether a part is due for a scrub. The period counts from the start of the last pass. So if that pass took very long,
   * for example because the server was down, the next one begins at once.
   */
  #isDue(id: string): boolean {
    const last = this.#lastOf(id);
    const isUnfinished = this.#passes.get(id)?.current !== undefined;
    return isUnfinished || last === undefined || this.#clock.now() - last.beganMs >= SCRUB_PERIOD_MS;
  }

  /**
   * Returns the last completed scrub pass over the store part with this ID. A pass dated in the future is ignored, because the
   * clock must have been moved backwards and the pass's real age is unknown.
   */
  #lastOf(id: string): Passes['last'] {
    const last = this.#passes.get(id)?.last;
    return last && Math.max(last.beganMs, last.completedMs) <= this.#clock.now() ? last : undefined;
  }

  async #run(part: ScrubbedPart, pace: Pace): Promise<void> {
    const clock = this.#clock;
    const before = this.#passes.get(part.id);
    const beganMs = before?.current?.beganMs ?? clock.now();
    let savedMs = clock.monotonicMs();
    const isComplete = await part.scrub(pace, {
      position: before?.current?.position,
      advance: async (position) => {
        if (clock.monotonicMs() - savedMs < SCRUB_SAVE_PERIOD_MS) return;
        await this.#save(part.id, { ...before, current: { beganMs, position: await position() } });
        savedMs = clock.monotonicMs();
      },
    });
    const completedMs = clock.now();
    if (isComplete)
      await this.#save(part.id, { last: { beganMs: Math.min(beganMs, completedMs), completedMs } });
  }

  async #save(id: string, passes: Passes): Promise<void> {
    this.#passes.set(id, passes);
    const parts = Object.fromEntries(this.parts().map((part) => [part.id, this.#passes.get(part.id) ?? {}]));
    const content = `${JSON.stringify(withChecksum({ format: FORMAT, parts }))}\n`;
    // A full disk must not stop the scrub. The file then records less progress than was made.
    await writeFileAtomically(this.#file, content, 0o600).catch(() => undefined);
  }
}

function readPasses(file: string): Readonly<Record<string, Passes>> {
  try {
    const stored = JSON.parse(readFileSync(file, 'utf8')) as {
      format: number;
      parts: Record<string, Passes>;
    };
    return stored.format === FORMAT && 'checksum' in stored && !failsChecksum(stored) ? stored.parts : {};
  } catch {
    return {};
  }
}
