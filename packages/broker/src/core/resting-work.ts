/**
 * Remembers due work, such as a timer, whose last command had no effect, so that the scheduled checks skip it for a while (ADR
 * 266). Work that is blocked is checked again when its process instance changes. Other work is retried after DUE_WORK_RETRY_MS at
 * the latest. Nothing is stored, so a new leader tries each piece of work once more.
 */
import type { EngineState, ScheduledKind, ScheduledWork } from '@grevy/engine';
import { NO_KEY, type AnyRecord, type Key } from '@grevy/protocol';
import { DUE_WORK_RETRY_MS } from '../limits.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

export class RestingWork {
  readonly #keys = new Set<number>();
  readonly #byInstance = new Map<Key, Map<Key, ScheduledKind>>();
  readonly #changedInstances = new Set<Key>();
  #retry: { readonly pause: Period; readonly instances: Set<Key> } | undefined;

  constructor(private readonly state: EngineState) {}

  has(key: number): boolean {
    return this.#keys.has(key);
  }

  add(key: Key, kind: ScheduledKind, { processInstanceKey, isBlocked }: ScheduledWork, at: Moment): void {
    this.#keys.add(key);
    const ofInstance = this.#byInstance.get(processInstanceKey) ?? new Map<Key, ScheduledKind>();
    this.#byInstance.set(processInstanceKey, ofInstance.set(key, kind));
    if (isBlocked) return;
    this.#retry ??= { pause: new Period(DUE_WORK_RETRY_MS, at), instances: new Set() };
    this.#retry.instances.add(processInstanceKey);
  }

  /**
   * Some due work, such as a blocked timer, is being skipped. This notes which process instances with such work are changed by
   * the given records. Returns whether any of them has changed since the last call of `wake`.
   */
  noteChanges(records: readonly AnyRecord[]): boolean {
    if (this.#keys.size === 0) return false;
    for (const { recordType, value } of records) {
      const key = recordType === 'EVENT' && 'processInstanceKey' in value ? value.processInstanceKey : NO_KEY;
      if (key !== NO_KEY && this.#byInstance.has(key)) this.#changedInstances.add(key);
    }
    return this.#changedInstances.size > 0;
  }

  /**
   * Returns the milliseconds until the next retry of due work, such as a timer, whose last command had no effect. Blocked work is
   * not retried by time. Returns Infinity if no retry is planned.
   */
  restMs(at: Moment): number {
    return this.#retry?.pause.restMs(at) ?? Infinity;
  }

  /**
   * Reviews the due work that is being skipped, such as timers that could not be triggered. Work that is no longer blocked
   * becomes eligible again, and work that no longer exists is forgotten.
   */
  wake(at: Moment): void {
    if (this.#retry?.pause.isOver(at) === true) {
      for (const key of this.#retry.instances) this.#review(key);
      this.#retry = undefined;
    }
    for (const key of this.#changedInstances) this.#review(key);
    this.#changedInstances.clear();
  }

  #review(processInstanceKey: Key): void {
    const ofInstance = this.#byInstance.get(processInstanceKey);
    if (ofInstance === undefined) return;
    for (const [key, kind] of ofInstance) {
      if (kind.workOf(this.state, key)?.isBlocked === true) continue;
      ofInstance.delete(key);
      this.#keys.delete(key);
    }
    if (ofInstance.size === 0) this.#byInstance.delete(processInstanceKey);
  }
}
