/**
 * Rebuilds whole list variables for one exporter, where the log has only updates of single items (ADR 244). Each item update
 * refers to a base, an earlier record with the whole list.
 * The lists in memory are only a cache, and a missing list is rebuilt from the log, starting at its base. The log must therefore
 * keep every base that a record not yet exported may refer to.
 */
import { ExportedRecord } from '@grevy/exporter-api';
import { decodeRecords, LogError } from '@grevy/log';
import {
  isListUpdate,
  listWindowEnd,
  listWindowStart,
  UpdatedLists,
  type Key,
  type ListUpdate,
} from '@grevy/protocol';
import { MAX_EXPORTED_LISTS_LENGTH } from '../limits.js';
import type { StoredPosition } from './position-store.js';
import type { RebuildOptions } from './record-source.js';

/**
 * A range of log positions. It begins at a record that contains a whole list (the base), and covers the later item updates that
 * may refer to that record.
 */
interface BaseSpan {
  readonly basePosition: number;
  endPosition: number;
}

interface OpenList {
  readonly variableKey: Key;
  readonly span: BaseSpan;
}

export class WholeLists {
  readonly #options: RebuildOptions;
  readonly #lists = new UpdatedLists();
  /**
   * The lists that are still being updated item by item, by the key of their scope. Such a list is the output collection of a
   * multi-instance body, so a scope has at most one.
   */
  readonly #open = new Map<Key, OpenList>();
  #spans: BaseSpan[] = [];
  /**
   * A list is rebuilt from its base, the log record that has its whole value. This is the position of the newest base that was
   * needed but was no longer in the log. Lists with this or an earlier base are skipped.
   */
  #lostPosition = 0;

  constructor(options: RebuildOptions) {
    this.#options = options;
  }

  /**
   * Restores, after a restart, the position from which the log must be kept. That is the oldest record with a whole list that
   * later updates of single items may refer to.
   */
  restore({ basePosition }: StoredPosition): void {
    if (basePosition !== undefined) this.#keep(basePosition);
  }

  /**
   * Notes that the exporter jumps from the position `from` to the position `to`, which it has found in its target system. Later
   * updates of single list items may refer to a skipped record that has the whole list. That record is unknown, so the log is
   * kept from the earliest position at which it could be.
   */
  moved(from: number, to: number): void {
    for (const scopeKey of this.#open.keys()) this.#close(scopeKey, Infinity);
    if (to > from) this.#keep(Math.max(from + 1, listWindowStart(to)));
  }

  /**
   * Returns the position from which the log must be kept for an exporter at `position`. That is the oldest record with a whole
   * list that later updates of single items may refer to. `position` must not decrease from call to call.
   */
  baseNeededAfter(position: number): number | undefined {
    for (const [scopeKey, { span }] of this.#open) {
      if (span.endPosition <= position) this.#close(scopeKey, position);
    }
    this.#spans = this.#spans.filter(({ endPosition }) => endPosition > position);
    const oldest = this.#spans.reduce((least, span) => Math.min(least, span.basePosition), Infinity);
    return oldest <= position && !this.#options.isLogInMemory ? oldest : undefined;
  }

  /**
   * Tracks the lists that a record changes. Must be called for every record of the log, in order.
   * @returns the record if it is a list update
   */
  observe(exported: ExportedRecord): ListUpdate | undefined {
    if (exported.valueType === 'PROCESS_INSTANCE' && this.#open.size > 0) {
      const { key, intent, position } = exported.envelope;
      if (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED') this.#close(key, position);
    }
    if (exported.valueType === 'COMPACTION_POINT' && exported.record.intent === 'MARKED') {
      // Parts of the log (spans) are kept because later list updates refer to their records. No list update after a compaction
      // point refers to a record before it, so all earlier spans end here. A span that was restored after a restart belongs to no
      // known list, so only a compaction point can end it early.
      for (const span of this.#spans) {
        if (span.basePosition < exported.position)
          span.endPosition = Math.min(span.endPosition, exported.position);
      }
    }
    if (!exported.isLeftOut || !isListUpdate(exported.record)) return undefined;
    const update = exported.record;
    const { scopeKey, basePosition } = update.value;
    if (this.#open.get(scopeKey)?.span.basePosition !== basePosition) {
      this.#close(scopeKey, basePosition);
      this.#open.set(scopeKey, { variableKey: update.key, span: this.#keep(basePosition) });
    }
    this.#apply(update, update.key);
    return update;
  }

  /**
   * Returns a variable UPDATED record with the whole list, in place of the last observed record that updates a single list item.
   * Returns undefined if the log no longer has the earlier record with the whole list.
   */
  async wholeRecordOf(
    update: ListUpdate,
    { recordFormat }: Pick<ExportedRecord, 'recordFormat'>,
  ): Promise<ExportedRecord | undefined> {
    const whole = this.#lists.wholeRecordOf(update) ?? (await this.#rebuild(update));
    return whole && ExportedRecord.inFormat(recordFormat, whole);
  }

  /**
   * Rebuilds a list variable from its item updates in the log. Other lists that begin in the same part of the log are rebuilt
   * too.
   */
  async #rebuild(update: ListUpdate): Promise<ReturnType<UpdatedLists['wholeRecordOf']>> {
    const { basePosition, name } = update.value;
    if (basePosition <= this.#lostPosition) return undefined;
    try {
      await this.#readAgain(update);
    } catch (error) {
      if (!(error instanceof LogError) || error.code !== 'TRIMMED') throw error;
      this.#lostPosition = basePosition;
      this.#options.logger.warn(
        `The exporter began while the output collection '${name}' was being filled, and the log no longer has its earlier ` +
          'items. Updates of such collections are skipped until their whole value is written again.',
      );
    }
    return this.#lists.wholeRecordOf(update);
  }

  async #readAgain({ key, position, value }: ListUpdate): Promise<void> {
    const source = await this.#options.openSource(value.basePosition);
    try {
      for (let lastPosition = 0; lastPosition < position;) {
        const payload = await source.next(this.#options.committedPosition());
        if (payload === undefined) throw new Error(`Expected the log to reach position ${position}.`);
        for (const record of decodeRecords(payload)) {
          lastPosition = record.position;
          if (lastPosition <= position && isListUpdate(record)) this.#apply(record, key);
        }
      }
    } finally {
      await source.close();
    }
  }

  #apply(update: ListUpdate, keptKey: Key): void {
    this.#lists.apply(update);
    if (!this.#options.isLogInMemory) this.#lists.shrink(MAX_EXPORTED_LISTS_LENGTH, keptKey);
  }

  #keep(basePosition: number): BaseSpan {
    const span = { basePosition, endPosition: listWindowEnd(basePosition) };
    this.#spans.push(span);
    return span;
  }

  #close(scopeKey: Key, position: number): void {
    const open = this.#open.get(scopeKey);
    if (open === undefined) return;
    open.span.endPosition = Math.min(open.span.endPosition, position);
    this.#lists.forget(open.variableKey);
    this.#open.delete(scopeKey);
  }
}
