/**
 * Carries a change of a running loop's list to the loop's items (spec 13 §9.7). A row is known by its position in its list, which
 * `checks/loop-rule.ts` keeps from changing.
 */
import type { JsonText, Key } from '@grevy/protocol';
import { repeatsActivation } from '../failed-step.js';
import { linksOfExpression, type Part, WHOLE } from '../links.js';
import { type Body, type Item, type Listing, listingOf, loopRowsOf, type Row } from '../loops/loop-rows.js';
import { treeOf } from '../parsed-variables.js';
import { CONFLICT, mergedCopy } from './merged-copy.js';
import { type ChangedView, type Influence, influenceOn } from './reached-variables.js';

export interface ChangedRow extends Row {
  /** The row's new value, or undefined if a forced change has removed its position. */
  readonly after: JsonText | undefined;
  /** The parts of the row that the request reaches. */
  readonly parts: readonly Part[];
  /**
   * Whether the row changes, or a path names it. An edit that sets the present value counts too, because the result would
   * otherwise confirm the guess of a masked value.
   */
  readonly isEdited: boolean;
}

export interface ChangedItem {
  /** How the request affects the item. It is undefined if the request changes only other rows. */
  readonly influence: Influence | undefined;
  readonly before: JsonText | undefined;
  readonly after: JsonText | undefined;
}

export class ChangedLoop {
  readonly before: ReturnType<typeof loopRowsOf>;
  readonly after: Listing;
  readonly editedRows: readonly ChangedRow[];
  readonly #influence: Influence | undefined;
  readonly #changes: ReadonlyMap<Row | undefined, ChangedRow>;

  /** @param isRefreshed whether the loop's stored items get the new values */
  constructor(
    readonly body: Body,
    view: ChangedView,
    readonly isRefreshed: boolean,
  ) {
    this.before = loopRowsOf(body);
    this.#influence = influenceOn(linksOfExpression(body.element.loop.inputCollection), view.reached);
    this.after = this.#influence === undefined ? this.before : listingOf(body, view.after);
    this.#changes = this.#influence === undefined ? new Map() : changedRows(view, this.before, this.after);
    this.editedRows = [...this.#changes.values()].filter(({ isEdited }) => isEdited);
  }

  get stored() {
    return this.body.processing.state.inputCollections.get(this.body.key);
  }

  /** The edited rows that the loop has already processed. */
  get finishedRows(): readonly ChangedRow[] {
    const rows = this.before.items.flatMap(
      ({ row, phase }) => (phase === 'finished' && this.changeOf(row)) || [],
    );
    return rows.filter(({ isEdited }) => isEdited);
  }

  /** The items that must replace the loop's stored items, or undefined if those stay. */
  get itemsToStore(): readonly JsonText[] | undefined {
    if (this.stored === undefined || !this.isRefreshed) return undefined;
    const { items } = this.before;
    const texts = items.map((item) => this.refreshed(item) ?? item.text);
    return items.some(({ text }, index) => text !== texts[index]) ? texts : undefined;
  }

  changeOf(row: Row | undefined): ChangedRow | undefined {
    return this.#changes.get(row);
  }

  /** Returns the new value of a stored item, or undefined if the item and its row differ in a part that the request changes. */
  refreshed({ row, text, isCertain }: Item): JsonText | undefined {
    const change = this.changeOf(row);
    if (change === undefined || change.parts.length === 0) return text;
    if (isCertain) return change.after;
    const [current, before, after] = [text, change.text, change.after].map((each) =>
      treeOf(this.body.processing, each),
    );
    const isRepeated = change.isEdited && change.after === change.text;
    const merged = mergedCopy({ current, before, after }, change.parts, isRepeated);
    return merged === CONFLICT ? undefined : merged;
  }

  itemOf(key: Key): ChangedItem {
    const index = this.body.processing.state.instanceOf(key).loopCounter - 1;
    const item = this.before.items[index];
    const { parts = [], after } = this.changeOf(item?.row) ?? { after: item?.row?.text };
    const influence = this.#influence && parts.length > 0 ? { ...this.#influence, parts } : undefined;
    if (!repeatsActivation({ ...this.body, key })) return { influence, before: item?.row?.text, after };
    // A repeated activation takes its item again, from the stored items or from the collection.
    const taken =
      this.stored === undefined
        ? { before: this.before.selected[index]?.text, after: this.after.selected[index]?.text }
        : { before: item?.text, after: (item && this.isRefreshed && this.refreshed(item)) || item?.text };
    const isOther = this.#influence !== undefined && taken.before !== taken.after;
    return { ...taken, influence: isOther ? { ...this.#influence, parts: [WHOLE] } : influence };
  }
}

function changedRows({ reached }: ChangedView, before: Listing, after: Listing): Map<Row, ChangedRow> {
  const changes = new Map<Row, ChangedRow>();
  for (const [index, rows] of before.lists.entries()) {
    const source = rows[0]?.list;
    const links = source === undefined ? undefined : [{ at: [], source, passes: true, isInFilter: false }];
    const parts = links === undefined ? [WHOLE] : (influenceOn(links, reached)?.parts ?? []);
    const byPosition = Map.groupBy(parts, ({ path }) => path[0]);
    for (const row of rows) {
      const text = (source === undefined ? after.selected : after.lists[index])?.[row.position - 1]?.text;
      const own = byPosition.get(row.position)?.map((part) => ({ ...part, path: part.path.slice(1) })) ?? [];
      const isEdited = own.length > 0 || text !== row.text;
      changes.set(row, {
        ...row,
        after: text,
        parts: byPosition.has(undefined) ? [WHOLE, ...own] : own,
        isEdited,
      });
    }
  }
  return changes;
}
