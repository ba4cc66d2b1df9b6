/** The inbox beside the open task. On a phone, the styles show one of the two. */
import type { Inbox, InboxCount, InboxView } from '@grevy/api';
import { useEffect, useRef, useState } from 'preact/hooks';
import { go, setQuery } from '../address.js';
import { post } from '../server/request.js';
import { useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { toInbox, toTask, toView } from './address.js';
import type { Person } from './person.js';
import { formatProblem } from './problems.js';
import { RequestInvitation } from './requests/invitation.js';
import { SearchLine } from './search-line.js';
import { TaskList } from './task-list.js';
import { TaskPage } from './task-page.js';

const VIEWS: readonly InboxView[] = ['mine', 'groups', 'later', 'done', 'all'];
const PAGE_SIZE = 50;
/** The most that the server lists. */
const MAX_ROWS = 1_000;
/** No event tells that a snooze has ended or a task has become overdue. */
const REFRESH_MS = 60_000;

interface InboxPageProps {
  readonly person: Person;
  readonly taskKey: string | undefined;
  readonly query: URLSearchParams;
}

export function InboxPage({ person: { username, groups }, taskKey, query }: InboxPageProps) {
  const view = VIEWS.find((each) => each === query.get('view')) ?? 'mine';
  const search = query.get('q') ?? '';
  const listId = JSON.stringify([username, view, search]);
  const [extended, setExtended] = useState({ listId, limit: PAGE_SIZE });
  const limit = extended.listId === listId ? extended.limit : PAGE_SIZE;
  const { value, rejection, reload } = useQuery(`${listId} ${limit}`, (signal) =>
    post<Inbox>('/grevy/inbox/search', { view, username, groups, search, limit }, signal),
  );
  useEffect(() => {
    const timer = setInterval(reload, REFRESH_MS);
    return () => clearInterval(timer);
  }, []);
  // Counts stay while another view loads, and rows while more of them load.
  const last = useRef<{ readonly listId: string; readonly inbox: Inbox } | undefined>(undefined);
  if (value !== undefined) last.current = { listId, inbox: value };
  const inbox = last.current?.listId === listId ? last.current.inbox : undefined;
  const counts: Partial<Record<InboxView, InboxCount>> = last.current?.inbox.counts ?? {};

  const openNext = () => {
    const keys = view === 'done' ? [] : (inbox?.items ?? []).map(({ task }) => task.userTaskKey);
    const index = keys.indexOf(taskKey ?? '');
    const next = keys[index + 1] ?? keys.find((key) => key !== taskKey);
    go(next === undefined ? toInbox() : toTask(next));
  };

  return (
    <main class={`panes${taskKey === undefined ? '' : ' has-page'}`}>
      <section class="list-pane" aria-label={texts.inbox.title}>
        {taskKey === undefined && <h1 class="unseen">{texts.inbox.title}</h1>}
        <nav class="views" aria-label={texts.inbox.viewsLabel}>
          {VIEWS.map((each) => (
            <a key={each} href={toView(each)} aria-current={each === view ? 'page' : undefined}>
              {texts.inbox.views[each]} <Count count={counts[each]} />
            </a>
          ))}
        </nav>
        <SearchLine label={texts.inbox.search} search={search} onSearch={(q) => setQuery({ q })} />
        {rejection !== undefined && <p class="nothing red">{formatProblem(rejection)}</p>}
        {inbox !== undefined && (
          <TaskList
            key={listId}
            items={inbox.items}
            username={username}
            openKey={taskKey}
            emptyText={search === '' ? texts.inbox.empty[view] : texts.inbox.nothingFound}
          >
            {!inbox.isSearchComplete && <p class="nothing">{texts.inbox.partlySearched}</p>}
            {view === 'mine' &&
              search === '' &&
              Object.values(counts).every(({ totalItems }) => totalItems === 0) && <RequestInvitation />}
            {inbox.hasMore && limit >= MAX_ROWS && <p class="nothing">{texts.inbox.searchForMore}</p>}
            {inbox.hasMore && limit < MAX_ROWS && (
              <button
                type="button"
                class="more"
                onClick={() => setExtended({ listId, limit: limit + PAGE_SIZE })}
              >
                {texts.inbox.more}
              </button>
            )}
          </TaskList>
        )}
      </section>
      {taskKey === undefined ? (
        <p class="no-page">{(inbox?.items.length ?? 0) > 0 && texts.inbox.choose}</p>
      ) : (
        <TaskPage key={taskKey} taskKey={taskKey} username={username} onCompleted={openNext} />
      )}
    </main>
  );
}

function Count({ count }: { count: InboxCount | undefined }) {
  if (count === undefined || count.totalItems === 0) return null;
  return (
    <span class="count num">
      {count.totalItems.toLocaleString(texts.language)}
      {count.hasMoreTotalItems && '+'}
    </span>
  );
}
