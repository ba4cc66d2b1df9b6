/** The processes that can be started, and the start form of one. */
import type { ProcessDefinition, ProcessInstance, SearchPage, UserTask } from '@grevy/api';
import { useRef, useState } from 'preact/hooks';
import { go } from '../address.js';
import { startFormOf } from '../forms/form-content.js';
import { collectFrom, FormView } from '../forms/form-view.js';
import type { FormViewer } from '../forms/form-viewer.js';
import { tell } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { post } from '../server/request.js';
import { never, useNewDefinitions, useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { TASKLIST, toProcesses, toTask } from './address.js';
import { useDraft } from './drafts.js';
import { DraftMessage, Problem } from './messages.js';
import { Page } from './page.js';
import { formatProblem } from './problems.js';

const MAX_PROCESSES = 10_000;

const nameOf = ({ name, processDefinitionId }: ProcessDefinition) => name || processDefinitionId;

export function StartPage({
  username,
  definitionKey,
}: {
  username: string;
  definitionKey: string | undefined;
}) {
  const definitions = useNewDefinitions();
  const request = { filter: { isLatestVersion: true, state: 'ACTIVE' }, page: { limit: MAX_PROCESSES } };
  const { value, rejection } = useQuery(
    'processes',
    (signal) =>
      post<SearchPage<ProcessDefinition>>('/process-definitions/search', request, signal).then(
        definitions.list,
      ),
    definitions.concerns,
  );
  const [search, setSearch] = useState('');
  const all = value?.items ?? [];
  const found = all
    .filter((each) => nameOf(each).toLowerCase().includes(search.trim().toLowerCase()))
    .sort((one, other) => nameOf(one).localeCompare(nameOf(other)));
  const hasTenants = new Set(all.map(({ tenantId }) => tenantId)).size > 1;
  // A version that is deployed meanwhile must not take the form away.
  const chosen = useRef<ProcessDefinition | undefined>(undefined);
  chosen.current = [...all, chosen.current].find((each) => each?.processDefinitionKey === definitionKey);
  return (
    <main class={`panes${chosen.current === undefined ? '' : ' has-page'}`}>
      <section class="list-pane" aria-label={texts.start.title}>
        {chosen.current === undefined && <h1 class="unseen">{texts.start.title}</h1>}
        <input
          id="search"
          role="searchbox"
          aria-label={texts.start.search}
          placeholder={texts.start.search}
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
        <div class="list-rows">
          {rejection !== undefined && <p class="nothing red">{formatProblem(rejection)}</p>}
          {value !== undefined && found.length === 0 && <p class="nothing">{texts.start.none}</p>}
          <ul>
            {found.map((each) => (
              <li key={each.processDefinitionKey}>
                <a
                  data-row
                  href={toProcesses(each.processDefinitionKey)}
                  aria-current={each.processDefinitionKey === definitionKey ? 'true' : undefined}
                >
                  <b class="cut">{nameOf(each)}</b>
                  {hasTenants && <span class="cut soft">{each.tenantId}</span>}
                </a>
              </li>
            ))}
          </ul>
        </div>
      </section>
      {chosen.current === undefined ? (
        <p class="no-page">{found.length > 0 && texts.start.choose}</p>
      ) : (
        <StartForm key={definitionKey} definition={chosen.current} username={username} />
      )}
    </main>
  );
}

function StartForm({ definition, username }: { definition: ProcessDefinition; username: string }) {
  const { processDefinitionKey, processDefinitionId, tenantId } = definition;
  const { value, rejection } = useQuery('form', async () => ({ form: await startFormOf(definition) }), never);
  const viewer = useRef<FormViewer>(null);
  const [isFormOpen, setFormOpen] = useState(false);
  const isReady = value !== undefined && (value.form === undefined || isFormOpen);
  const draft = useDraft(username, `start ${tenantId} ${processDefinitionId}`);
  const isSending = useRef(false);
  const [isPending, setPending] = useState(false);
  const [problem, setProblem] = useState<string>();
  const start = async () => {
    if (isSending.current) return;
    isSending.current = true;
    setPending(true);
    setProblem(undefined);
    try {
      const variables = value?.form === undefined ? {} : await collectFrom(viewer);
      const body = { processDefinitionKey, tenantId, variables };
      const { processInstanceKey } = await post<ProcessInstance>('/process-instances', body);
      draft.remove();
      tell({ text: texts.start.started(nameOf(definition)) });
      const task = await ownTaskOf(processInstanceKey, username);
      go(task === undefined ? TASKLIST : toTask(task.userTaskKey));
    } catch (error) {
      isSending.current = false;
      setPending(false);
      setProblem(formatProblem(error));
    }
  };
  return (
    <Page
      title={nameOf(definition)}
      back={toProcesses()}
      button={
        value !== undefined && (
          <WriteButton
            class="primary"
            data-submit
            disabled={isPending || !isReady}
            onClick={() => void start()}
          >
            {texts.start.start}
          </WriteButton>
        )
      }
    >
      {rejection !== undefined && <Problem text={formatProblem(rejection)} />}
      {problem !== undefined && <Problem text={problem} />}
      <DraftMessage draft={draft} />
      {value !== undefined && value.form === undefined && <p class="soft">{texts.start.noForm}</p>}
      {value?.form !== undefined && (
        <FormView
          key={draft.generation}
          content={value.form}
          viewer={viewer}
          onOpenChange={setFormOpen}
          draft={draft.restored}
          onEdit={draft.save}
          onSubmit={() => void start()}
        />
      )}
    </Page>
  );
}

/** A search shows what the commands before it have done. The instance has started even if the search fails. */
async function ownTaskOf(processInstanceKey: string, assignee: string): Promise<UserTask | undefined> {
  const filter = { processInstanceKey, assignee, state: 'CREATED' };
  const found = await post<SearchPage<UserTask>>('/user-tasks/search', { filter }).catch(() => undefined);
  return found?.items[0];
}
