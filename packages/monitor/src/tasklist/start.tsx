/** The page that lists the processes that a person may start, and shows the start form of the selected one. */
import type { ProcessDefinition, StartableProcess } from '@grevy/api';
import { containsWords } from '@grevy/api/search';
import { useEffect, useRef, useState } from 'preact/hooks';
import { DEFAULT_TENANT, redirect } from '../address.js';
import { Loading, LoadingOf } from '../parts/loading.js';
import { get } from '../server/request.js';
import { never, useNewDefinitions, useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { START, toStartForm } from './address.js';
import { Page } from './page.js';
import type { Person } from './person.js';
import { formatProblem } from './problems.js';
import { processNameOf, StartForm } from './start-form.js';

interface StartPageProps {
  readonly person: Person;
  readonly processId: string | undefined;
  /** The tenant from the URL, or null if the URL names none. */
  readonly tenantId: string | null;
}

export function StartPage({ person, processId, tenantId }: StartPageProps) {
  const definitions = useNewDefinitions();
  const { value, rejection } = useQuery(
    'processes',
    (signal) =>
      get<{ items: readonly StartableProcess[] }>('/grevy/startable-processes', signal).then(
        definitions.list,
      ),
    definitions.concerns,
  );
  const [search, setSearch] = useState('');
  const all = value?.items ?? [];
  const hasWords = containsWords(search);
  const found = all
    .filter((each) => hasWords(processNameOf(each)))
    .sort((one, other) => processNameOf(one).localeCompare(processNameOf(other)));
  const hasTenants = new Set(all.map((each) => each.tenantId)).size > 1;
  const addressed = addressedAmong(all, processId, tenantId);
  // A start form that is open keeps showing the same process version, even if versions are deployed or deleted meanwhile.
  const address = JSON.stringify([processId, tenantId]);
  const opened = useRef<{ address: string; process: StartableProcess | undefined }>(undefined);
  if (opened.current?.address !== address || opened.current.process === undefined)
    opened.current = { address, process: addressed.length === 1 ? addressed[0] : undefined };
  const { process } = opened.current;

  const page = () => {
    if (processId === undefined) return <p class="no-page">{found.length > 0 && texts.start.choose}</p>;
    if (process !== undefined) return <StartForm key={address} process={process} person={person} />;
    if (rejection !== undefined) return <Page title={formatProblem(rejection)} back={START} />;
    if (value === undefined) return <Loading />;
    return addressed.length === 0 ? <NotStartable id={processId} /> : <TenantChoice processes={addressed} />;
  };

  return (
    <main class={`panes${processId === undefined ? '' : ' has-page'}`}>
      <section class="list-pane" aria-label={texts.start.title}>
        {processId === undefined && <h1 class="unseen">{texts.start.title}</h1>}
        <input
          id="search"
          role="searchbox"
          aria-label={texts.start.search}
          placeholder={texts.start.search}
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
        <div class="list-rows">
          <LoadingOf value={value} rejection={rejection} />
          {rejection !== undefined && <p class="nothing red">{formatProblem(rejection)}</p>}
          {value !== undefined && found.length === 0 && (
            <p class="nothing">{all.length === 0 ? texts.start.none : texts.start.nothingFound}</p>
          )}
          <ul>
            {found.map((each) => (
              <li key={toStartForm(each)}>
                <a
                  data-row
                  href={toStartForm(each)}
                  aria-current={process && toStartForm(process) === toStartForm(each) ? 'true' : undefined}
                >
                  <b class="cut">{processNameOf(each)}</b>
                  {hasTenants && <span class="cut soft">{each.tenantId}</span>}
                </a>
              </li>
            ))}
          </ul>
        </div>
      </section>
      {page()}
    </main>
  );
}

/**
 * Returns the processes that a URL refers to. A URL without a tenant means the default tenant or, failing that, every tenant that
 * has the process.
 */
function addressedAmong(
  processes: readonly StartableProcess[],
  processId: string | undefined,
  tenantId: string | null,
): readonly StartableProcess[] {
  const withId = processes.filter((each) => each.processDefinitionId === processId);
  const inTenant = withId.filter((each) => each.tenantId === (tenantId ?? DEFAULT_TENANT));
  return inTenant.length > 0 || tenantId !== null ? inTenant : withId;
}

/** The page is the same for an unknown and a forbidden process, so that it does not reveal which ones exist. */
function NotStartable({ id }: { id: string }) {
  return (
    <Page title={texts.start.notStartable} back={START}>
      <p class="instructions">{texts.start.whyNotStartable(id)}</p>
    </Page>
  );
}

function TenantChoice({ processes }: { processes: readonly StartableProcess[] }) {
  return (
    <Page title={texts.start.chooseTenant} back={START}>
      {processes.map((each) => (
        <p key={each.tenantId}>
          <a class="link" href={toStartForm(each)}>
            {processNameOf(each)} ({each.tenantId})
          </a>
        </p>
      ))}
    </Page>
  );
}

/** Redirects the older URL of one process version, `/tasklist/processes/KEY`, to the start form of its process. */
export function FormerStartAddress({ definitionKey }: { definitionKey: string | undefined }) {
  const { value, rejection } = useQuery(
    definitionKey,
    (signal) =>
      get<ProcessDefinition>(`/process-definitions/${encodeURIComponent(definitionKey ?? '')}`, signal),
    never,
  );
  const target = definitionKey === undefined ? START : value && toStartForm(value);
  useEffect(() => {
    if (target !== undefined) redirect(target);
  }, [target]);
  if (rejection === undefined)
    return (
      <main class="panes">
        <Loading />
      </main>
    );
  return (
    <main class="panes has-page">
      {rejection.status < 500 ? (
        <NotStartable id={definitionKey ?? ''} />
      ) : (
        <Page title={formatProblem(rejection)} back={START} />
      )}
    </main>
  );
}
