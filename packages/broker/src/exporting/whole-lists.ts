/**
 * Gives one exporter the whole values of lists that the log has item by item (ADR 244). Each item update refers to a base, which
 * is an earlier record with the whole list. The lists in memory are only a cache: a missing list is rebuilt from the log,
 * starting at its base. The log therefore keeps every base that the records after the exporter's stored position may refer to.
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

/** The range of positions in which list updates may refer to one base, the record with a list's whole value. */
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
  /** The open lists, by the key of their scope. A scope has at most one output collection. */
  readonly #open = new Map<Key, OpenList>();
  #spans: BaseSpan[] = [];
  /** The position of the newest whole-list record that was needed to rebuild a list, but had been compacted away. */
  #lostPosition = 0;

  constructor(options: RebuildOptions) {
    this.#options = options;
  }

  /**
   * After a restart, keeps the log from the oldest whole-list record that later item updates may refer to. Its position was
   * stored with the exporter's position.
   */
  restore({ basePosition }: StoredPosition): void {
    if (basePosition !== undefined) this.#keep(basePosition);
  }

  /**
   * Resumes from a position that the exporter's target has reported. Later item updates may refer to an earlier record with the
   * whole list (their base). Which records those are is unknown, so the log is kept from the earliest possible base.
   */
  moved(from: number, to: number): void {
    for (const scopeKey of this.#open.keys()) this.#close(scopeKey, Infinity);
    if (to > from) this.#keep(Math.max(from + 1, listWindowStart(to)));
  }

  /**
   * Returns the position of the oldest whole-list record that item updates after `position` may refer to. `position` must not
   * decrease from call to call.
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
      // After a compaction point, no list update refers to an earlier record, so the log need not be kept for those records. This
      // is also the only way to end a span that was restored after a restart, because it belongs to no known list.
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
   * Returns an UPDATED record with the whole list, for the item update that was observed last. Returns undefined if the log no
   * longer has the earlier record of the list on which the update builds.
   */
  async wholeRecordOf(
    update: ListUpdate,
    { recordFormat }: Pick<ExportedRecord, 'recordFormat'>,
  ): Promise<ExportedRecord | undefined> {
    const whole = this.#lists.wholeRecordOf(update) ?? (await this.#rebuild(update));
    return whole && ExportedRecord.inFormat(recordFormat, whole);
  }

  /** Rebuilds a list from the log. Other lists that begin in the same part of the log are rebuilt too. */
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
