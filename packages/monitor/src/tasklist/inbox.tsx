/** The inbox page, which shows the list of tasks beside the open task. On a phone, only one of the two is visible. */
import type { Inbox, InboxCount, InboxView } from '@grevy/api';
import { useEffect } from 'preact/hooks';
import { go, redirect } from '../address.js';
import { Icon } from '../parts/icon.js';
import { LoadingOf } from '../parts/loading.js';
import { texts } from '../texts/texts.js';
import { toInbox, toTask } from './address.js';
import { formatCount, ListControls } from './list-controls.js';
import { isNarrowed, listIn, type ListState, toList, viewIn, VIEWS } from './list-address.js';
import { mayReadAllTasks } from './permissions.js';
import type { Person } from './person.js';
import { formatProblem } from './problems.js';
import { RequestInvitation } from './requests/invitation.js';
import { TaskList } from './task-list.js';
import { TaskPage } from './task-page.js';
import { type InboxState, PAGE_SIZE, useInbox, useView } from './use-inbox.js';

interface InboxPageProps {
  readonly person: Person;
  readonly taskKey: string | undefined;
  readonly query: URLSearchParams;
}

export function InboxPage({ person, taskKey, query }: InboxPageProps) {
  const view = useView(viewIn(query), person);
  const list = view && listIn(query, view);
  const state = useInbox(list, person);
  const { inbox } = state;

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
        {list !== undefined && <List person={person} list={list} state={state} taskKey={taskKey} />}
        <LoadingOf value={inbox} rejection={state.rejection} />
      </section>
      {taskKey === undefined ? (
        <p class="no-page">{(inbox?.items.length ?? 0) > 0 && texts.inbox.choose}</p>
      ) : (
        <TaskPage key={taskKey} taskKey={taskKey} username={person.username} onFinished={openNext} />
      )}
    </main>
  );
}

interface ListProps {
  readonly person: Person;
  readonly list: ListState;
  readonly state: InboxState;
  readonly taskKey: string | undefined;
}

function List({
  person,
  list,
  state: { inbox, counts, rejection, listId, searchOlder },
  taskKey,
}: ListProps) {
  const countsByView: Partial<Record<InboxView, InboxCount>> = counts ?? {};
  // The tab "All" is normally only for users who may read all tasks. Others see it while it is the current view, because the
  // workload page links to it.
  const views = VIEWS.filter(
    (view) => view !== 'all' || view === list.view || mayReadAllTasks(person.user ?? null),
  );
  const isBehindLastPage = inbox?.items.length === 0 && list.page > 1;
  useEffect(() => {
    if (!isBehindLastPage) return;
    const page = Math.min(list.page - 1, Math.ceil(inbox.total.totalItems / PAGE_SIZE));
    redirect(toList({ ...list, page }, location.pathname));
  }, [isBehindLastPage, listId]);
  return (
    <>
      <nav class="views" aria-label={texts.inbox.viewsLabel}>
        {views.map((view) => {
          const count = countsByView[view];
          return (
            <a
              key={view}
              href={toList({ ...list, view, page: 1 })}
              aria-current={view === list.view ? 'page' : undefined}
            >
              {texts.inbox.views[view]}{' '}
              {count !== undefined && count.totalItems > 0 && (
                <span class="count num">{formatCount(count)}</span>
              )}
            </a>
          );
        })}
      </nav>
      <ListControls list={list} inbox={inbox} username={person.username} />
      {rejection !== undefined && <p class="nothing red">{formatProblem(rejection)}</p>}
      {inbox !== undefined && !isBehindLastPage && (
        <TaskList
          key={listId}
          items={inbox.items}
          username={person.username}
          openKey={taskKey}
          whenEmpty={<EmptyList list={list} waiting={inbox.counts.groups} />}
        >
          {!inbox.isSearchComplete && <PartlySearched searchOlder={searchOlder} />}
          {list.view === 'mine' &&
            !isNarrowed(list) &&
            Object.values(inbox.counts).every(({ totalItems }) => totalItems === 0) && <RequestInvitation />}
          <Pages list={list} inbox={inbox} />
        </TaskList>
      )}
    </>
  );
}

function PartlySearched({ searchOlder }: Pick<InboxState, 'searchOlder'>) {
  if (searchOlder === undefined) return <p class="nothing">{texts.inbox.partlySearched}</p>;
  return (
    <p class="nothing">
      {texts.inbox.recentlySearched}{' '}
      <button type="button" class="link" onClick={searchOlder}>
        {texts.inbox.searchOlder}
      </button>
    </p>
  );
}

function EmptyList({ list, waiting }: { list: ListState; waiting: InboxCount }) {
  const { view, sort } = list;
  if (isNarrowed(list)) {
    return (
      <>
        <p>{texts.inbox.nothingFound}</p>
        <a class="link" href={toList({ view, sort })}>
          {texts.filters.reset}
        </a>
      </>
    );
  }
  return (
    <>
      <p>{texts.inbox.empty[view]}</p>
      {view === 'mine' && waiting.totalItems > 0 && (
        <a class="link" href={toList({ view: 'groups', sort })}>
          {texts.inbox.waitingForGroups(waiting.totalItems, formatCount(waiting))}
        </a>
      )}
    </>
  );
}

function Pages({ list, inbox: { items, hasMore } }: { list: ListState; inbox: Inbox }) {
  const { page } = list;
  if (page === 1 && !hasMore) return null;
  const toPage = (number: number) => toList({ ...list, page: number }, location.pathname);
  const skipped = (page - 1) * PAGE_SIZE;
  return (
    <nav class="pages" aria-label={texts.inbox.pages}>
      {page > 1 && (
        <a class="button" rel="prev" href={toPage(page - 1)}>
          <Icon name="left" size={11} />
          {texts.inbox.previous}
        </a>
      )}
      <span class="soft num">
        {[skipped + 1, skipped + items.length].map((each) => each.toLocaleString(texts.language)).join('–')}
      </span>
      {hasMore && (
        <a class="button" rel="next" href={toPage(page + 1)}>
          {texts.inbox.next}
          <Icon name="right" size={11} />
        </a>
      )}
    </nav>
  );
}
