/** The order of a list of instances, and the controls that change it. It stands in the address as `sort=started:desc`. */
import {
  INSTANCE_SORT_FIELDS,
  type InstanceOrder,
  instanceOrderOf,
  type InstanceSortName,
  SearchError,
} from '@grevy/api/search';
import { setQuery } from '../address.js';
import { Select } from '../parts/select.js';

/** Undefined if the address names no order, or an unknown one. */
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

/** A narrow screen has no column heads. */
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
