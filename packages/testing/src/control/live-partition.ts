/** An in-memory partition whose clock follows real time, and can also be moved. */
import type { OpenJobStreams } from '@grevy/broker/core';
import { recordInFormat, recordToJson } from '@grevy/protocol';
import { SYSTEM_RUNTIME, systemZone } from '@grevy/runtime';
import { LONGEST_ALARM_MS, MAX_RECORDS_WITHOUT_REST } from '../limits.js';
import { MemoryPartition } from '../partition/memory-partition.js';
import { VERSION } from '../version.js';

export interface LivePartitionOptions {
  readonly jobStreams: OpenJobStreams;
  jobsAvailable(jobType: string): void;
  /** Called after records have been written. */
  changed(): void;
}

export class LivePartition {
  readonly partition: MemoryPartition;
  readonly #recordTexts: string[] = [];
  #readRecords = 0;
  #offsetMs = 0;
  #alarm: ReturnType<typeof SYSTEM_RUNTIME.after> | undefined;

  constructor(options: LivePartitionOptions) {
    this.partition = new MemoryPartition({
      now: () => this.#now(),
      random: SYSTEM_RUNTIME.random,
      version: VERSION,
      zone: systemZone().id,
      jobStreams: options.jobStreams,
      maxRecordsWithoutRest: MAX_RECORDS_WITHOUT_REST,
      jobsAvailable: options.jobsAvailable,
      changed: () => {
        this.#setAlarm();
        options.changed();
      },
      engineFailed: (error) => console.error('The engine has refused a command after', error),
    });
  }

  /** The records as JSON in format 8.3, in log order. They are cached, because clients read all of them for each assertion. */
  get recordTexts(): readonly string[] {
    for (const record of this.partition.records.slice(this.#readRecords)) {
      const shown = recordInFormat('8.3', record);
      if (shown !== undefined) this.#recordTexts.push(recordToJson(shown));
      this.#readRecords += 1;
    }
    return this.#recordTexts;
  }

  /** Moves the clock forwards or backwards. Everything that has become due is processed before this returns. */
  moveTime(byMs: number): void {
    this.#offsetMs += byMs;
    this.#checkDueDates();
  }

  close(): void {
    this.#alarm?.cancel();
    this.partition.close();
  }

  #now(): number {
    return SYSTEM_RUNTIME.now() + this.#offsetMs;
  }

  #checkDueDates(): void {
    this.partition.run();
    this.#setAlarm();
  }

  /** Sets a timer for the next due date. Its delay is capped, because the system clock may be changed meanwhile. */
  #setAlarm(): void {
    this.#alarm?.cancel();
    const now = this.#now();
    const next = this.partition.nextDueDate;
    if (next === undefined) return;
    this.#alarm = SYSTEM_RUNTIME.after(Math.min(next - now, LONGEST_ALARM_MS), () => this.#checkDueDates());
  }
}
