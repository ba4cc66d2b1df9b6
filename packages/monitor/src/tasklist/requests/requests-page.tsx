/** The page "My requests". It lists the process instances that the user has started, beside the selected one. */
import type { OwnRequest, RequestPage as Requests } from '@grevy/api';
import { setQuery, withQuery } from '../../address.js';
import { LoadingOf } from '../../parts/loading.js';
import { useNames } from '../../people/names.js';
import { post } from '../../server/request.js';
import { useQuery } from '../../server/use-query.js';
import { texts } from '../../texts/texts.js';
import { REQUESTS, START } from '../address.js';
import { formatDate, formatDay } from '../dates.js';
import { mayStart } from '../navigation.js';
import type { Person } from '../person.js';
import { formatProblem } from '../problems.js';
import { SearchLine } from '../search-line.js';
import { rememberedRequests } from './remembered-requests.js';
import { formatHolder, processOf, Reference, RequestState, stepNameOf } from './request-facts.js';
import { RequestPage } from './request-page.js';

interface RequestsPageProps {
  readonly person: Person;
  readonly requestKey: string | undefined;
  readonly query: URLSearchParams;
}

export function RequestsPage({ person, requestKey, query }: RequestsPageProps) {
  const { username } = person;
  const search = query.get('q') ?? '';
  const after = query.get('after') ?? undefined;
  const listId = JSON.stringify([username, search, after]);
  const { value, rejection } = useQuery(listId, (signal) =>
    post<Requests>(
      '/grevy/requests/search',
      { search, after, processInstanceKeys: rememberedRequests(person) },
      signal,
    ),
  );
  const { items = [], nextCursor = null } = value ?? {};
  return (
    <main class={`panes${requestKey === undefined ? '' : ' has-page'}`}>
      <section class="list-pane" aria-label={texts.requests.title}>
        {requestKey === undefined && <h1 class="unseen">{texts.requests.title}</h1>}
        <SearchLine
          label={texts.requests.search}
          search={search}
          onSearch={(q) => setQuery({ q, after: '' })}
        />
        <div key={listId} class="list-rows requests">
          {after !== undefined && (
            <button type="button" class="more" onClick={() => setQuery({ after: '' })}>
              {texts.requests.newest}
            </button>
          )}
          <LoadingOf value={value} rejection={rejection} />
          {rejection !== undefined && <p class="nothing red">{formatProblem(rejection)}</p>}
          {value !== undefined && items.length === 0 && (
            <NoRequests
              person={person}
              isSearch={search !== '' || after !== undefined}
              hasOlder={nextCursor !== null}
            />
          )}
          <ul>
            {items.map((request) => (
              <li key={request.processInstanceKey}>
                <a
                  data-row
                  href={withQuery(`${REQUESTS}/${request.processInstanceKey}`, query)}
                  aria-current={request.processInstanceKey === requestKey ? 'true' : undefined}
                >
                  <RequestRow request={request} username={username} />
                </a>
              </li>
            ))}
          </ul>
          {nextCursor !== null && (
            <button type="button" class="more" onClick={() => setQuery({ after: nextCursor })}>
              {texts.requests.older}
            </button>
          )}
          {value !== undefined && !person.canLogout && <p class="nothing">{texts.requests.inThisBrowser}</p>}
        </div>
      </section>
      {requestKey === undefined ? (
        <p class="no-page">{items.length > 0 && texts.requests.choose}</p>
      ) : (
        <RequestPage
          key={requestKey}
          requestKey={requestKey}
          username={username}
          back={withQuery(REQUESTS, query)}
        />
      )}
    </main>
  );
}

function RequestRow({ request, username }: { request: OwnRequest; username: string }) {
  const names = useNames();
  const { caseName, startDate, steps, outcome } = request;
  const progress = steps.map((step) =>
    [stepNameOf(step), formatHolder(step, username, names)].filter(Boolean).join(' · '),
  );
  return (
    <>
      <span class="request-line">
        <b class="cut" dir="auto">
          {caseName ?? processOf(request)}
        </b>
        <RequestState request={request} />
      </span>
      {(outcome !== null || steps.length > 0) && <span class="cut">{outcome ?? progress.join('; ')}</span>}
      <span class="request-line task-facts">
        <span class="cut">{caseName === null ? <Reference request={request} /> : processOf(request)}</span>
        {startDate !== null && (
          <time dateTime={startDate} title={formatDate(startDate)}>
            {texts.requests.startedAt(formatDay(startDate))}
          </time>
        )}
      </span>
    </>
  );
}

function NoRequests({
  person,
  isSearch,
  hasOlder,
}: {
  person: Person;
  isSearch: boolean;
  hasOlder: boolean;
}) {
  if (isSearch)
    return <p class="nothing">{hasOlder ? texts.requests.nothingFoundYet : texts.requests.nothingFound}</p>;
  return (
    <div class="nothing invitation">
      <p>{texts.requests.none}</p>
      {mayStart(person.user ?? null) && (
        <a class="button primary" href={START}>
          {texts.start.title}
        </a>
      )}
    </div>
  );
}
