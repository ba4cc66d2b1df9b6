/**
 * The base class of all read models. It hides the values of masked variables (see `Access`) in every query, so no read model can
 * forget to do so.
 * Invariant: no result shows a masked value, even if it is repeated in another field. Filters and sorting do not reveal it piece
 * by piece either. A search for a complete text that contains the value can at most confirm a guess.
 */
import type { RowOf, WholeRowOf } from '@grevy/api';
import { type Access, withAllPermissions, withoutMasks } from '@grevy/protocol';
import { ENTITIES } from '../entities/entities.js';
import { type Queries, QUERY_DEFINITIONS } from '../queries/queries.js';
import type { EntityKind, Page, Query, Row } from '../query.js';
import type { ReadModel } from '../read-model.js';
import { assembleResult } from '../result-size.js';
import { MaskedNames } from './masked-names.js';
import { checkQuery, maskedFilter } from './masked-searches.js';
import { Masking, type UnmaskedReader } from './masking.js';

export abstract class MaskingReadModel implements Pick<ReadModel, 'search' | 'find' | 'ask'> {
  search<Kind extends EntityKind>(
    kind: Kind,
    query: Query,
    access: Access,
    signal?: AbortSignal,
  ): Promise<Page<RowOf<Kind>>> {
    const page = hasMasks(access)
      ? this.#searchMasked(kind, query, access, signal)
      : this.searchUnmasked(kind, query, access, signal);
    // The cast is safe, because `searchableOf` has checked that the rows of each entity have the fields of its resource.
    return page as Promise<Page<RowOf<Kind>>>;
  }

  find<Kind extends EntityKind>(
    kind: Kind,
    key: string,
    access: Access,
  ): Promise<WholeRowOf<Kind> | undefined> {
    const row = hasMasks(access) ? this.#findMasked(kind, key, access) : this.findUnmasked(kind, key, access);
    return row as Promise<WholeRowOf<Kind> | undefined>;
  }

  async ask<Name extends keyof Queries>(
    name: Name,
    query: Queries[Name]['query'],
    access: Access,
    signal?: AbortSignal,
  ): Promise<Queries[Name]['result']> {
    if (!hasMasks(access)) return this.askUnmasked(name, query, access, signal);
    const { mask, maskQuery } = QUERY_DEFINITIONS[name];
    const masking = this.#maskingFor(access, signal);
    const safeQuery = maskQuery === undefined ? query : await maskQuery(query, masking);
    return mask(await this.askUnmasked(name, safeQuery, withoutMasks(access), signal), query, masking);
  }

  protected abstract searchUnmasked(
    kind: EntityKind,
    query: Query,
    access: Access,
    signal?: AbortSignal,
  ): Promise<Page>;

  protected abstract findUnmasked(kind: EntityKind, key: string, access: Access): Promise<Row | undefined>;

  protected abstract askUnmasked<Name extends keyof Queries>(
    name: Name,
    query: Queries[Name]['query'],
    access: Access,
    signal?: AbortSignal,
  ): Promise<Queries[Name]['result']>;

  async #searchMasked(kind: EntityKind, query: Query, access: Access, signal?: AbortSignal): Promise<Page> {
    const masking = this.#maskingFor(access, signal);
    checkQuery(kind, query, masking.names);
    const filter = await maskedFilter(kind, query.filter, masking);
    const page = await this.searchUnmasked(kind, { ...query, filter }, withoutMasks(access), signal);
    const items = await assembleResult(access, (count) =>
      ENTITIES[kind].masking.maskRows(count(page.items), masking),
    );
    // If results are sorted by value, a page cursor contains the full value of a variable. Cursors are therefore omitted if the
    // page has a masked value or a truncated cluster variable, because they would reveal the hidden text.
    const isTelling = (row: Row, index: number) =>
      row.value !== page.items[index]?.value || (kind === 'cluster-variables' && row.isTruncated === true);
    const hasTellingCursors = query.sort.some(({ field }) => field === 'value') && items.some(isTelling);
    return { ...page, items, ...(hasTellingCursors && { startCursor: null, endCursor: null }) };
  }

  async #findMasked(kind: EntityKind, key: string, access: Access): Promise<Row | undefined> {
    const row = await this.findUnmasked(kind, key, withoutMasks(access));
    return row && (await ENTITIES[kind].masking.maskRows([row], this.#maskingFor(access)))[0];
  }

  #maskingFor(access: Access, signal?: AbortSignal): Masking {
    const names = new MaskedNames(access.maskedVariables);
    // The values to mask are looked up with all permissions. A task or a decision may repeat a masked value from an instance that
    // the caller may not read, and that value must be hidden too.
    const unmasked = withAllPermissions(withoutMasks(access));
    const reader: UnmaskedReader = {
      search: (kind, query) => this.search(kind, query, unmasked, signal),
      find: (kind, key) => this.find(kind, key, unmasked),
      maskedValues: (processInstanceKeys, onlyValues) =>
        this.ask(
          'variable-values',
          { processInstanceKeys, onlyValues, namePattern: names.pattern.source },
          unmasked,
          signal,
        ),
      decisionFile: async (key) =>
        (await this.ask('definition-resource', { kind: 'decision-definitions', key }, unmasked))?.content ??
        '',
    };
    return new Masking(reader, names);
  }
}

function hasMasks({ maskedVariables }: Access): boolean {
  return maskedVariables.length > 0;
}
