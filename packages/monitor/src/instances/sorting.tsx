/** The sort order of an instance list, and the controls that change it. The URL holds it, as in `sort=started:desc`. */
import {
  INSTANCE_SORT_FIELDS,
  type InstanceOrder,
  instanceOrderOf,
  type InstanceSortName,
  SearchError,
} from '@grevy/api/search';
import { setQuery } from '../address.js';
import { Select } from '../parts/select.js';

/** Returns the sort order from the URL, or undefined if the URL has none or an invalid one. */
export function chosenOrder(query: URLSearchParams): InstanceOrder | undefined {
  try {
    return instanceOrderOf(query.get('sort') ?? '');
  } catch (error) {
    if (error instanceof SearchError) return undefined;
    throw error;
  }
}

interface SortableHeadProps {
  readonly name: InstanceSortName;
  readonly order: InstanceOrder;
  readonly class: string;
  readonly children: string;
}

export function SortableHead({ name, order, class: className, children }: SortableHeadProps) {
  const direction = order.field === INSTANCE_SORT_FIELDS[name] ? order.order : undefined;
  return (
    <th class={className} aria-sort={direction && (direction === 'ASC' ? 'ascending' : 'descending')}>
      <button
        type="button"
        class="sort"
        onClick={() => setQuery({ sort: direction === 'ASC' ? `${name}:desc` : name })}
      >
        {children} {direction && (direction === 'ASC' ? '↑' : '↓')}
      </button>
    </th>
  );
}

const ORDERS: Readonly<Record<string, string>> = {
  '': 'Sort',
  'started:desc': 'Newest',
  started: 'Oldest',
  'ended:desc': 'Recently ended',
  process: 'Process',
  businessId: 'Business ID',
};

/** A drop-down list for the sort order on narrow screens, which have no column headers to click. */
export function SortChoice({ query }: { query: URLSearchParams }) {
  const sort = query.get('sort') ?? '';
  return (
    <Select
      class="narrow-sort"
      label="Sort"
      options={Object.entries(ORDERS)}
      value={Object.hasOwn(ORDERS, sort) ? sort : ''}
      onChange={(chosen) => setQuery({ sort: chosen })}
    />
  );
}
