/**
 * Plans how a multi-instance activity continues after its input collection is edited (spec 13 §9.7). A "row" is an entry of that
 * collection. It finds the rows that would run twice, be skipped, or run although they were removed.
 */
import type { JsonText, Key } from '@grevy/protocol';
import type { NamedRows, RowProblem } from '@grevy/protocol/correction-reason';
import { groupBy } from '@grevy/protocol/group-by';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import { MAX_NAMED_ROWS } from '../../limits.js';
import { hasOnlyBegun, repeatsActivation } from '../failed-step.js';
import { linksOfExpression, WHOLE } from '../links.js';
import { type Body, type Item, listingOf, loopRowsOf, type Row } from '../loops/loop-rows.js';
import { type ChangedRow, changedRows } from './changed-rows.js';
import { type ChangedView, type Influence, influenceOn } from './reached-variables.js';

export interface LoopRequest {
  /**
   * Whether the correction recomputes what the element instance with this key has copied from other variables. For the
   * multi-instance body, that is its stored list of items. For an iteration, it is its local variables.
   */
  refreshes(key: Key): boolean;
  /** The value that the request itself sets for the input element of this inner instance, if any. */
  givenItem(key: Key): JsonText | undefined;
}

export interface ChangedItem {
  /**
   * How the correction affects this iteration's item. It is undefined if the correction changes only other items of the input
   * collection.
   */
  readonly influence: Influence | undefined;
  readonly before: JsonText | undefined;
  /** The item after the change, or undefined if its entry was removed from the collection. */
  readonly after: JsonText | undefined;
  /**
   * Whether the iteration switches to a different item of the collection. If so, nothing of its current item's value may be kept.
   */
  readonly isOtherRow?: boolean;
}

type Items = readonly Item<ChangedRow>[];

/**
 * One possible way for a multi-instance activity to continue after the change: its items, and the collection entry of each
 * running inner instance.
 */
interface Course {
  readonly items: Items;
  readonly instances: ReadonlyMap<Key, ChangedRow | undefined>;
  /**
   * The collection entries that would be processed wrongly, each with its problem. The sender can accept these only with `force`.
   */
  readonly faults: ReadonlyMap<ChangedRow, RowProblem>;
  /** The entries of the collection that the multi-instance activity will not process, with or without the change. */
  readonly untaken: readonly ChangedRow[];
}

export class ChangedLoop {
  /**
   * How the request affects the input collection. It is undefined if the request changes nothing that the collection depends on.
   */
  readonly influence: Influence | undefined;
  readonly editedRows: readonly ChangedRow[];
  readonly finished: ReadonlySet<ChangedRow>;
  readonly course: Course;
  readonly #present: Items;
  readonly #collection: Items;
  readonly #instances: ReadonlyMap<Key, ChangedRow>;
  readonly #selectedBefore: readonly ChangedRow[];

  constructor(
    readonly body: Body,
    view: ChangedView,
    private readonly request: LoopRequest,
  ) {
    const before = loopRowsOf(body);
    this.influence = influenceOn(linksOfExpression(body.element.loop.inputCollection), view.reached);
    const after = this.influence === undefined ? before : listingOf(body, view.after);
    const changes = after === before ? new Map<Row, ChangedRow>() : changedRows(body, view, before, after);
    const changeOf = (row: Row): ChangedRow => {
      const change = changes.get(row) ?? { before: row, after: row, parts: [], isEdited: false };
      changes.set(row, change);
      return change;
    };
    this.editedRows = [...new Set(changes.values())].filter(({ isEdited }) => isEdited);
    this.finished = new Set(before.finished.map(changeOf));
    this.#present = before.items.map(({ row, text }) => ({ row: changeOf(row), text }));
    this.#collection = after.selected.map((row) => ({ row: changeOf(row), text: row.text }));
    this.#instances = new Map([...before.instances].map(([key, row]) => [key, changeOf(row)]));
    this.#selectedBefore = before.selected.map(changeOf);
    this.course = this.#bestCourse();
  }

  /** The items that must replace the loop's stored items, or undefined if they stay. The number of items never changes. */
  get itemsToStore(): readonly JsonText[] | undefined {
    const { items, instances } = this.course;
    if (this.#stored === undefined || items === this.#present) return undefined;
    // An iteration that has already started keeps its item at its own index, even if the collection has been reordered. A later
    // correction finds the iteration's item by that index.
    const started = this.#present
      .slice(0, this.#positionOf(this.body.key))
      .map(({ row, text }) => row.after?.text ?? text);
    for (const [key, row] of instances) if (row?.after) started[this.#positionOf(key) - 1] = row.after.text;
    const texts = items.map(({ text }, index) => started[index] ?? text);
    return this.#present.some(({ text }, index) => text !== texts[index]) ? texts : undefined;
  }

  /**
   * The remaining items that the multi-instance activity will take from its stored copy of the input collection. The list is
   * empty if the correction replaces that copy.
   */
  get storedRows(): Items {
    return this.course.items === this.#present && this.#stored ? this.#future(this.#present) : [];
  }

  /**
   * Whether the request can add, remove or move entries of the collection. It is decided from the edited paths alone, so that it
   * reveals nothing about masked values.
   */
  get mayMoveRows(): boolean {
    return this.influence?.parts.some(({ path }) => path.length <= 1) === true;
  }

  /**
   * The items whose index in the changed input collection differs from the index of their result in the output collection. For
   * example, inserting an item at the front shifts the finished items, but not their results.
   */
  get movedResults(): readonly ChangedRow[] {
    const { items, instances } = this.course;
    const started = this.#present.slice(0, this.#positionOf(this.body.key));
    const rows: (ChangedRow | undefined)[] = [...started, ...this.#future(items)].map(({ row }) => row);
    for (const [key, row] of instances) rows[this.#positionOf(key) - 1] = row;
    const moved = new Set(rows.filter((row, index) => row !== this.#collection[index]?.row));
    return this.#collection.flatMap(({ row }) => (moved.has(row) ? row : []));
  }

  itemOf(key: Key): ChangedItem {
    const { influence, course, body } = this;
    const [own, next] = [this.#instances.get(key), course.instances.get(key)];
    const isLost = own?.before !== undefined && loopRowsOf(body).lost.has(own.before);
    const parts = next === own && !isLost ? (own?.parts ?? []) : [WHOLE];
    const reached = influence && parts.length > 0 ? { ...influence, parts } : undefined;
    if (!repeatsActivation({ ...body, key }))
      return {
        influence: reached,
        before: own?.before?.text,
        after: isLost ? undefined : next?.after?.text,
        isOtherRow: next !== own || own?.isReplaced === true,
      };
    const index = this.#positionOf(key) - 1;
    const [before, after] = [this.#present[index]?.text, course.items[index]?.text];
    return {
      influence: influence && before !== after ? { ...influence, parts: [WHOLE] } : reached,
      before,
      after,
    };
  }

  get #stored() {
    return this.body.processing.state.inputCollections.get(this.body.key);
  }

  #positionOf(key: Key): number {
    return this.body.processing.state.instanceOf(key).loopCounter;
  }

  #future(items: Items): Items {
    const { loopCounter, loopCardinality } = this.body.processing.state.instanceOf(this.body.key);
    return items.slice(loopCounter, this.body.element.loop.isSequential ? Infinity : loopCardinality);
  }

  /**
   * Chooses how a multi-instance activity continues after its input collection was edited. Each running iteration normally keeps
   * its item, even if the item has moved. That may cause an item to be skipped or processed wrongly. In that case, each iteration
   * may instead take the item that is now at its index, provided that the collection's length is unchanged.
   */
  #bestCourse(): Course {
    const { body, request, influence } = this;
    const [present, collection, stored] = [this.#present, this.#collection, this.#stored];
    if (influence === undefined)
      return { items: present, instances: this.#instances, faults: new Map(), untaken: [] };
    const isRefreshed = request.refreshes(body.key);
    const keepsLength = collection.length === present.length;
    const [first = present, ...others] =
      stored === undefined ? [collection] : isRefreshed ? this.#storable() : [];
    const courses = [first, ...others].map((items) => this.#course(items, false));
    const isSound = ({ faults }: Course) => faults.size === 0;
    if (!courses.some(isSound) && keepsLength && isRefreshed) courses.push(this.#course(collection, true));
    return courses.find(isSound) ?? this.#course(first, false);
  }

  /**
   * Returns the candidate item lists that the multi-instance body could store after the correction, the preferred one first.
   * The correction is normally applied to the stored items in place. Evaluating the input collection again would also pick up the
   * changes that workers have made to it.
   */
  #storable(): readonly Items[] {
    const [present, collection] = [this.#present, this.#collection];
    const { isSequential, inputCollection } = this.body.element.loop;
    const keepsLength = collection.length === present.length;
    // If the input collection was too large, the loop has stored only the variables from which it computes its items (ADR 271).
    // There are then no stored items that could be updated one by one.
    if (this.#stored?.isTooLarge === true) return [keepsLength ? collection : present];
    const inPlace = present.map(({ row, text }) => ({ row, text: row.after?.text ?? text }));
    const isReordered = collection.some(({ row }, index) => row !== this.#selectedBefore[index]);
    if (!keepsLength || !isReordered) return [inPlace];
    if (!isSequential) return [inPlace, collection];
    const isOrderGiven = linksOfExpression(inputCollection).every(({ passes }) => passes);
    return isOrderGiven ? [collection] : [collection, inPlace];
  }

  #course(items: Items, goesByPosition: boolean): Course {
    const { body, request, finished } = this;
    const { state } = body.processing;
    const selected = new Set(this.#collection.map(({ row }) => row));
    const faults = new Map<ChangedRow, RowProblem>();
    const instances = new Map<Key, ChangedRow | undefined>();
    const pending = this.#future(items).map(({ row }) => row);
    // The loop may keep working from its stored copy of the items. It would then process the old value of an item that the
    // request replaces, so that item is reported as REMOVED.
    for (const row of pending)
      if (row.isReplaced === true && items === this.#present) faults.set(row, 'REMOVED');
    for (const [key, own] of this.#instances) {
      const source = this.#itemsReadBy(key, items, goesByPosition);
      const given = selected.has(own) ? undefined : request.givenItem(key);
      let row: ChangedRow | undefined = own;
      if (source !== undefined)
        row = source[this.#positionOf(key) - 1]?.row ?? (selected.has(own) ? undefined : own);
      else if (given !== undefined) row = this.#collection.find(({ text }) => text === given)?.row;
      else if (own.isUnclear === true) faults.set(own, 'TWICE');
      else if (own.isReplaced === true && !request.refreshes(key)) faults.set(own, 'REMOVED');
      instances.set(key, row);
      if (row !== undefined && state.instanceOf(key).state !== 'ELEMENT_COMPLETING') pending.push(row);
    }

    const wasSelected = new Set(this.#selectedBefore);
    const wasPending = new Set([
      ...this.#instances.values(),
      ...this.#future(this.#present).map(({ row }) => row),
    ]);
    const runs = groupBy([...finished, ...pending], (row) => row);
    for (const row of pending)
      if (!selected.has(row) && (wasSelected.has(row) || row.after === undefined)) faults.set(row, 'REMOVED');
    for (const [row, { length }] of runs)
      if (length > 1 || (finished.has(row) && row.isUnclear === true)) faults.set(row, 'TWICE');
    const left = [...selected].filter((row) => !runs.has(row));
    for (const row of left) if (wasPending.has(row)) faults.set(row, 'SKIPPED');
    return { items, instances, faults, untaken: left.filter((row) => !wasPending.has(row)) };
  }

  /**
   * Returns the list from which an iteration will take its item, by its index, when it continues. Returns undefined if the
   * iteration keeps the item that it already has.
   */
  #itemsReadBy(key: Key, items: Items, goesByPosition: boolean): Items | undefined {
    const { body, request } = this;
    // Without an input element, an inner instance can read its item only by indexing the collection with its loop counter.
    if (body.element.loop.inputElement === undefined) return this.#collection;
    const startsOver =
      goesByPosition &&
      request.refreshes(key) &&
      request.givenItem(key) === undefined &&
      hasOnlyBegun(body.processing, key);
    return startsOver || repeatsActivation({ ...body, key }) ? items : undefined;
  }
}

/**
 * Names entries of a collection for a message. It uses their indexes before the change, and never their values, which may be
 * masked.
 */
export function namedRows(problem: RowProblem, rows: readonly ChangedRow[]): NamedRows {
  const names = rows
    .flatMap(({ before, after }) => before ?? after ?? [])
    .sort((one, other) => one.position - other.position)
    .slice(0, MAX_NAMED_ROWS)
    .map(({ list, position }) => (list ? formatVariablePath([...list, position]) : `item ${position}`));
  return { problem, names, count: rows.length };
}

export function namedFaults({ course }: ChangedLoop): readonly NamedRows[] {
  return [...groupBy(course.faults.keys(), (row) => course.faults.get(row))].map(
    ([problem = 'TWICE', rows]) => namedRows(problem, rows),
  );
}
