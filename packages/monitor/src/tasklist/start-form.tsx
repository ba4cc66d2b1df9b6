/** The start form of one version of a process. */
import type { StartableProcess } from '@grevy/api';
import { useRef, useState } from 'preact/hooks';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { startFormOf } from '../forms/form-content.js';
import { FormView, submitForm } from '../forms/form-view.js';
import type { FormSubmission, FormViewer } from '../forms/form-viewer.js';
import { tell } from '../parts/stage.js';
import { useIsMounted } from '../parts/use-is-mounted.js';
import { WriteButton } from '../parts/write-button.js';
import { Rejection } from '../server/request.js';
import { startInstance } from '../server/start-attempts.js';
import { never, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { texts } from '../texts/texts.js';
import { START } from './address.js';
import { useDraft, usePendingKey } from './drafts.js';
import { DraftMessage, Message, Problem } from './messages.js';
import { Page } from './page.js';
import type { Person } from './person.js';
import { formatProblem } from './problems.js';
import { showStarted } from './requests/started.js';

export const processNameOf = ({ name, processDefinitionId }: StartableProcess) => name || processDefinitionId;

export function StartForm({ process, person }: { process: StartableProcess; person: Person }) {
  const { processDefinitionKey, processDefinitionId, tenantId } = process;
  const { value, rejection } = useQuery('form', async () => ({ form: await startFormOf(process) }), never);
  const viewer = useRef<FormViewer>(null);
  const [isFormOpen, setFormOpen] = useState(false);
  const formId = `start ${tenantId} ${processDefinitionId}`;
  const draft = useDraft(person.username, formId);
  const isReady = value !== undefined && (value.form === undefined || isFormOpen) && !draft.isTakenOver;
  const isMounted = useIsMounted();
  const pendingKey = usePendingKey(person.username, formId);
  const isSending = useRef(false);
  const [isPending, setPending] = useState(false);
  const [problem, setProblem] = useState<string>();
  const start = async () => {
    if (isSending.current || !isReady) return;
    isSending.current = true;
    setPending(true);
    setProblem(undefined);
    try {
      const send = ({ variables }: FormSubmission) =>
        startInstance({ processDefinitionKey, tenantId, variables }, pendingKey);
      const processInstanceKey = await (value.form === undefined
        ? send({ variables: {} })
        : submitForm(viewer, send));
      draft.remove();
      await showStarted(processInstanceKey, processNameOf(process), person, isMounted);
    } catch (error) {
      if (!isMounted()) return tell({ text: `${processNameOf(process)}: ${formatStartProblem(error)}` });
      isSending.current = false;
      setPending(false);
      setProblem(formatStartProblem(error));
    }
  };
  const startAnother = () => {
    pendingKey.current = undefined;
    void start();
  };
  return (
    <Page
      title={processNameOf(process)}
      back={START}
      button={
        value !== undefined && (
          <WriteButton
            needs={NEEDS.startInstance(processDefinitionId)}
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
      {pendingKey.current !== undefined && problem === undefined && !isPending && (
        <Message isWarning>
          <p>{texts.start.lastUnconfirmed}</p>
          <button type="button" disabled={!isReady} onClick={startAnother}>
            {texts.start.startAnother}
          </button>
        </Message>
      )}
      <DraftMessage draft={draft} />
      {value !== undefined && value.form === undefined && <p class="soft">{texts.start.noForm}</p>}
      {value?.form !== undefined && (
        <FormView
          key={draft.generation}
          content={value.form}
          viewer={viewer}
          onOpenChange={setFormOpen}
          draft={draft.restored}
          isReadOnly={draft.isTakenOver}
          onEdit={draft.save}
          onSubmit={() => void start()}
        />
      )}
    </Page>
  );
}

function formatStartProblem(error: unknown): string {
  if (error instanceof Rejection && error.status === 404) return texts.start.versionDeleted;
  if (error instanceof Rejection && error.status === 403)
    return errorReasonOf(error.message)?.kind === 'VERSION_REPLACED'
      ? texts.start.versionReplaced
      : texts.start.notStartable;
  return formatProblem(error);
}
