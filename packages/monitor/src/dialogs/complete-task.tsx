/** Completes a user task by hand: with its form if it has one, else with variables as JSON. */
import type { UserTask } from '@grevy/api';
import { useRef, useState } from 'preact/hooks';
import { callText } from '../format/commands.js';
import { validationErrorOfVariables } from '../format/json.js';
import { formatRejection } from '../format/rejections.js';
import { contentOf } from '../forms/form-content.js';
import { submitForm } from '../forms/form-view.js';
import type { FormContent, FormViewer } from '../forms/form-viewer.js';
import { SameAs } from '../parts/copy.js';
import { openDialog, tell } from '../parts/stage.js';
import { jsonOf } from '../server/json-text.js';
import { get, post } from '../server/request.js';
import { complete } from '../tasklist/commands.js';
import { ActionDialog } from './action-dialog.js';
import { DialogForm } from './dialog-form.js';
import { VariablesField, variablesOf } from './variables-field.js';

const completionOf = (userTaskKey: string) => `/user-tasks/${userTaskKey}/completion`;

/**
 * Opens the dialog that completes a user task.
 * @param withoutForm whether a task that has no form also opens the dialog, or is completed immediately
 */
export async function openTask(
  userTaskKey: string,
  elementName: string,
  withoutForm: 'ask' | 'complete',
): Promise<void> {
  try {
    const { form } = await contentOf(await get<UserTask>(`/user-tasks/${userTaskKey}`));
    if (form === undefined && withoutForm === 'complete') await post(completionOf(userTaskKey));
    else openDialog(<CompleteTask userTaskKey={userTaskKey} elementName={elementName} form={form} />);
  } catch (error) {
    tell({ text: formatRejection(error) });
  }
}

interface CompleteTaskProps {
  readonly userTaskKey: string;
  readonly elementName: string;
  readonly form: FormContent | undefined;
}

function CompleteTask({ userTaskKey, elementName, form }: CompleteTaskProps) {
  const [shownForm, setShownForm] = useState(form);
  const [text, setText] = useState('{}');
  const viewer = useRef<FormViewer>(null);
  const [isFormOpen, setFormOpen] = useState(false);
  const path = completionOf(userTaskKey);
  const typed = variablesOf(text);
  return (
    <ActionDialog
      title="Complete task"
      subtitle={elementName}
      effect="The instance continues as if the assignee had completed the task."
      action="Complete task"
      isReady={shownForm === undefined ? validationErrorOfVariables(text) === undefined : isFormOpen}
      send={async () => {
        if (shownForm === undefined) await post(path, { variables: typed });
        else await submitForm(viewer, (submission) => complete({ userTaskKey }, submission));
        return { text: 'Task completed.' };
      }}
    >
      {shownForm === undefined ? (
        <>
          <VariablesField text={text} onChange={setText} />
          <SameAs call={callText('POST', path, jsonOf({ variables: typed }))} />
        </>
      ) : (
        <DialogForm
          content={shownForm}
          viewer={viewer}
          onOpenChange={setFormOpen}
          onLeave={() => setShownForm(undefined)}
        />
      )}
    </ActionDialog>
  );
}
