/** The controls above the inbox's rows: the search box, the filters, the saved filters and the sort order. */
import type { Inbox, InboxCount } from '@grevy/api';
import { useState } from 'preact/hooks';
import { go } from '../address.js';
import { SavedViewsDialog, useSavedViews } from '../parts/saved-views.js';
import { Select } from '../parts/select.js';
import { openDialog } from '../parts/stage.js';
import { savedFiltersKey } from '../sign-in/personal-storage.js';
import { texts } from '../texts/texts.js';
import { Filters } from './filters.js';
import { type ListState, SORTS, toList } from './list-address.js';
import { SearchLine } from './search-line.js';

export function formatCount({ totalItems, hasMoreTotalItems }: InboxCount): string {
  return totalItems.toLocaleString(texts.language) + (hasMoreTotalItems ? '+' : '');
}

interface ListControlsProps {
  readonly list: ListState;
  readonly inbox: Inbox | undefined;
  readonly username: string;
}

export function ListControls({ list, inbox, username }: ListControlsProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  const change = (part: Partial<ListState>) => go(toList({ ...list, ...part, page: 1 }, location.pathname));
  const active = Object.values(list.filters).filter((value) => value !== undefined).length;
  const storageKey = savedFiltersKey(username);
  const saved = useSavedViews(storageKey);
  const address = toList({ ...list, page: 1 });
  const manageSaved = () =>
    openDialog(<SavedViewsDialog storageKey={storageKey} address={address} words={texts.filters.saved} />);
  return (
    <div class="list-controls">
      <div class="search-line">
        <SearchLine
          label={texts.inbox.search}
          search={list.search}
          onSearch={(search) => change({ search })}
        />
        <button type="button" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          {texts.filters.title} {active > 0 && <span class="count num">{active}</span>}
        </button>
      </div>
      <Filters
        list={list}
        items={inbox?.items ?? []}
        isUnfolded={isUnfolded}
        onChange={(filters) => change({ filters })}
      >
        <button type="button" onClick={manageSaved}>
          {saved.length === 0 ? texts.filters.save : texts.filters.saveOrEdit}
        </button>
      </Filters>
      {saved.length > 0 && (
        <nav class="chips saved" aria-label={texts.filters.saved.title}>
          {saved.map((each) => (
            <a key={each.name} href={each.address} aria-current={each.address === address && 'true'}>
              <span class="cut">{each.name}</span>
            </a>
          ))}
        </nav>
      )}
      <div class="order-line">
        <span class="soft num">
          {inbox !== undefined &&
            inbox.items.length > 0 &&
            texts.inbox.total(inbox.total.totalItems, formatCount(inbox.total))}
        </span>
        <SortChoice list={list} onChange={(sort) => change({ sort })} />
      </div>
    </div>
  );
}

/**
 * The drop-down list for the sort order. The views "Later" and "Completed" have their own default order, and all other views
 * default to urgency.
 */
function SortChoice({ list, onChange }: { list: ListState; onChange: (sort: ListState['sort']) => void }) {
  const { view, sort } = list;
  const { sorts } = texts.filters;
  const usual = view === 'later' || view === 'done' ? view : 'urgency';
  const others = SORTS.filter((each) => each !== usual);
  return (
    <label>
      <span class="soft">{texts.filters.sortBy}</span>
      <Select
        options={([usual, ...others] as const).map((each) => [each, sorts[each]])}
        value={sort ?? usual}
        onChange={(chosen) => onChange(others.find((each) => each === chosen))}
      />
    </label>
  );
}
