/**
 * The page for one user task. It shows which business case the task belongs to, the instructions, the form, and the button that
 * completes the task.
 */
import type { InboxItem } from '@grevy/api';
import { useContext, useRef, useState } from 'preact/hooks';
import { Diagram } from '../diagram/diagram.js';
import { type Model, modelOf } from '../diagram/model.js';
import { contentOf } from '../forms/form-content.js';
import { FormView, submitForm } from '../forms/form-view.js';
import type { FormViewer } from '../forms/form-viewer.js';
import { Loading } from '../parts/loading.js';
import { tell } from '../parts/stage.js';
import { useIsMounted } from '../parts/use-is-mounted.js';
import { CanWrite, WriteButton } from '../parts/write-button.js';
import { useNames } from '../people/names.js';
import { get } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { CurrentUser, missingPermissionOf } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { toInbox } from './address.js';
import { assign } from './commands.js';
import { formIdOf, useDraft } from './drafts.js';
import { DraftMessage, Message, Problem } from './messages.js';
import { offerNextTask } from './next-task.js';
import { Page } from './page.js';
import { mayClaim, mayUpdate, needsToComplete } from './permissions.js';
import { formatProblem } from './problems.js';
import { TaskActions } from './task-actions.js';
import { hasEnded, linesOf, nameOf, TaskFacts } from './task-facts.js';
import { TaskHistory } from './task-history.js';
import { useCompletion } from './use-completion.js';
import { VariableTable } from './variable-table.js';

interface TaskPageProps {
  readonly taskKey: string;
  readonly username: string;
  /** Called after the user has completed or reassigned the task. */
  readonly onFinished: () => void;
}

export function TaskPage({ taskKey, ...rest }: TaskPageProps) {
  const { value, rejection } = useQuery(taskKey, (signal) =>
    get<InboxItem>(`/grevy/inbox/${encodeURIComponent(taskKey)}`, signal),
  );
  // The last loaded task is kept, so that a later failed query does not remove the form.
  const last = useRef(value);
  last.current = value ?? last.current;
  const isWithdrawn = rejection?.status === 403 || rejection?.status === 404;
  // The form key serves as the component's `key`, so that the component is created anew when a migration replaces the task's
  // form.
  if (last.current !== undefined)
    return <Task key={last.current.task.formKey} item={last.current} isWithdrawn={isWithdrawn} {...rest} />;
  if (rejection === undefined) return <Loading />;
  const isUnknown = isWithdrawn || rejection.status === 400;
  return <Page title={isUnknown ? texts.task.notFound : formatProblem(rejection)} back={toInbox()} />;
}

interface TaskProps extends Omit<TaskPageProps, 'taskKey'> {
  readonly item: InboxItem;
  /** The person could read the task when the page opened, and now cannot. */
  readonly isWithdrawn: boolean;
}

function Task({ item, isWithdrawn, username, onFinished }: TaskProps) {
  const { task, isSuspended } = item;
  const user = useContext(CurrentUser);
  const needs = needsToComplete(user, task);
  const missingPermission = missingPermissionOf(user, needs);
  const draft = useDraft(username, formIdOf(task));
  // The variables are loaded again with each draft, because another tab may have made its draft for newer ones.
  const {
    value: content,
    rejection,
    reload,
  } = useQuery(`content ${draft.generation}`, () => contentOf(task), never);
  const { value: model, rejection: modelRejection } = useQuery(
    task.processDefinitionKey,
    () => modelOf(task.processDefinitionKey),
    never,
  );
  const viewer = useRef<FormViewer>(null);
  const [isFormOpen, setFormOpen] = useState(false);
  const canWrite = useContext(CanWrite);
  const isMounted = useIsMounted();
  // The user may have opened another task while a completion or a reassignment was pending.
  const finish = () => {
    if (isMounted()) onFinished();
  };
  const completion = useCompletion(task, username, mayClaim(user, task), () => {
    draft.remove();
    const text = texts.task.completed(nameOf(task));
    tell({ text });
    void offerNextTask(task.rootProcessInstanceKey ?? task.processInstanceKey, username, text);
    finish();
  });
  const isOpen = !hasEnded(task) && !isWithdrawn;
  // If the task was already completed when the page opened, the form shows the submitted values and not the user's draft.
  const [showsDraft] = useState(task.state !== 'COMPLETED');
  const isOthers = task.assignee !== null && task.assignee !== username;
  const isChecked = completion.isPending || task.state === 'COMPLETING';
  const isReady = content !== undefined && (content.form === undefined || isFormOpen);
  const isEditable = isOpen && (isOthers || missingPermission === undefined);
  const canChange = isEditable && canWrite && !isSuspended;
  const canComplete = canChange && !isOthers && !isChecked && isReady && !draft.isTakenOver;
  const isLocked = !isEditable || draft.isTakenOver || completion.isUndecided || task.state === 'COMPLETING';
  const submit = () => {
    if (canComplete)
      void completion.submit((send) => (content?.form ? submitForm(viewer, send) : send({ variables: {} })));
  };
  const instructions = model?.elements.get(task.elementId)?.documentation ?? '';
  const [title, subtitle] = linesOf(item);

  return (
    <Page
      title={title}
      back={toInbox()}
      head={
        <>
          <p class="case">{subtitle}</p>
          <TaskFacts task={task} username={username} />
          {isOpen && !isSuspended && <TaskActions tasks={[task]} username={username} onReassigned={finish} />}
        </>
      }
      button={
        isOpen &&
        content !== undefined && (
          <WriteButton
            class="primary"
            data-submit
            needs={isOthers ? [] : needs}
            disabled={!canComplete}
            onClick={submit}
          >
            {isChecked ? texts.task.checking : texts.task.complete}
          </WriteButton>
        )
      }
    >
      {!completion.isPending && (
        <StateMessage
          item={item}
          username={username}
          isWithdrawn={isWithdrawn}
          hasInput={draft.status !== 'untouched'}
        />
      )}
      {isOpen && !isEditable && <Message>{texts.task.readOnly}</Message>}
      {isOpen && completion.problem !== undefined && <Problem text={completion.problem} />}
      {showsDraft && <DraftMessage draft={draft} />}
      {instructions !== '' && <p class="instructions">{instructions}</p>}
      {rejection !== undefined && (
        <Message isWarning>
          <p>{formatProblem(rejection)}</p>
          <button type="button" onClick={reload}>
            {texts.retry}
          </button>
        </Message>
      )}
      {content?.form !== undefined && (
        <FormView
          key={draft.generation}
          content={content.form}
          viewer={viewer}
          onOpenChange={setFormOpen}
          {...(showsDraft && { draft: draft.opening, onOpen: draft.noteOpened })}
          isReadOnly={isLocked}
          onEdit={(edited) => {
            draft.save(edited);
            if (canChange) completion.onEdit();
          }}
          onSubmit={submit}
        />
      )}
      {content !== undefined && content.form === undefined && (
        <>
          {task.externalFormReference !== null && <ExternalForm reference={task.externalFormReference} />}
          <VariableTable variables={content.variables} people={content.people} />
        </>
      )}
      <TaskHistory task={task} username={username} />
      <TaskDiagram
        model={model}
        isForbidden={modelRejection?.status === 403}
        elementId={task.elementId}
        isOpen={isOpen}
      />
    </Page>
  );
}

interface StateMessageProps extends Pick<TaskProps, 'item' | 'username' | 'isWithdrawn'> {
  readonly hasInput: boolean;
}

function StateMessage({ item: { task, isSuspended }, username, isWithdrawn, hasInput }: StateMessageProps) {
  const { assignee, state } = task;
  const user = useContext(CurrentUser);
  const names = useNames();
  const kept = hasInput ? ` ${texts.task.inputKept}` : '';
  if (isWithdrawn) return <Message isWarning>{texts.task.isWithdrawn + kept}</Message>;
  if (hasEnded(task)) {
    const text = state === 'COMPLETED' ? texts.task.isCompleted : texts.task.isCanceled;
    return <Message isWarning={hasInput}>{text + kept}</Message>;
  }
  if (isSuspended) return <Message isWarning>{texts.task.isSuspended}</Message>;
  if (assignee === null || assignee === username) return null;
  const claimAnyway = () =>
    assign(task, username).catch((error: unknown) => tell({ text: formatProblem(error) }));
  return (
    <Message isWarning>
      <p>{texts.task.isTaken(names.user(assignee)) + kept}</p>
      {mayUpdate(user, task) && (
        <WriteButton needs={[]} onClick={() => void claimAnyway()}>
          {texts.actions.claimAnyway}
        </WriteButton>
      )}
    </Message>
  );
}

/**
 * Shows the reference to an external form. Only an HTTP(S) URL becomes a link, because other schemes, such as `javascript:`, are
 * unsafe.
 */
function ExternalForm({ reference }: { reference: string }) {
  return (
    <p class="instructions">
      {texts.task.elsewhere}{' '}
      {/^https?:\/\//i.test(reference) ? (
        <a class="link" href={reference} target="_blank" rel="noreferrer">
          {reference}
        </a>
      ) : (
        reference
      )}
    </p>
  );
}

/** A collapsed section with the process diagram. bpmn-js is loaded only when the section is expanded. */
function TaskDiagram({
  model,
  isForbidden,
  elementId,
  isOpen,
}: {
  model: Model | undefined;
  isForbidden: boolean;
  elementId: string;
  isOpen: boolean;
}) {
  const [isUnfolded, setUnfolded] = useState(false);
  return (
    <details class="fold" onToggle={({ currentTarget }) => setUnfolded(currentTarget.open)}>
      <summary>{texts.diagram.title}</summary>
      {isUnfolded && (
        <Diagram
          model={model}
          isForbidden={isForbidden}
          look="whole"
          marks={{ [elementId]: [isOpen ? 'm-active' : 'm-done'] }}
          badges={[]}
          focus={elementId}
          onPick={() => undefined}
          label={texts.diagram.title}
        />
      )}
    </details>
  );
}
