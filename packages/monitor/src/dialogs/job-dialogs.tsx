/** The dialogs in which an operator completes or fails a job, throws a BPMN error for it, or changes its priority. */
import { useState } from 'preact/hooks';
import { SameAs } from '../parts/copy.js';
import type { Notice } from '../parts/stage.js';
import { jsonOf } from '../server/json-text.js';
import { send } from '../server/request.js';
import { callText, commandLine } from '../format/commands.js';
import { validationErrorOfVariables } from '../format/json.js';
import { ActionDialog, postWithNotice } from './action-dialog.js';
import { TextField, VariablesField, variablesOf } from './variables-field.js';

interface JobDialogProps {
  readonly jobKey: string;
  readonly elementName: string;
  /**
   * Whether a worker has activated the job with a lease. An operator does not have the lease token, so the request must ignore
   * the lease.
   */
  readonly isLeased: boolean;
}

const MAX_PRIORITY = 2 ** 31 - 1;

interface CompleteJobProps extends JobDialogProps {
  /** The job result to send with the completion. Only the job of an ad-hoc sub-process has one. */
  readonly result: object | undefined;
}

export function CompleteJob({ jobKey, elementName, isLeased, result }: CompleteJobProps) {
  const [variables, setVariables] = useState('{}');
  const path = `/jobs/${jobKey}/completion`;
  const body = {
    variables: variablesOf(variables),
    ...(result && { result }),
    ...(isLeased && { ignoreLease: true }),
  };
  return (
    <ActionDialog
      title="Complete job"
      subtitle={elementName}
      effect={
        result === undefined
          ? 'The instance continues as if a worker had completed the job.'
          : 'The ad-hoc sub-process completes when all its active elements have ended.'
      }
      action="Complete job"
      isReady={validationErrorOfVariables(variables) === undefined}
      send={() => postWithNotice(path, body, 'Job completed.')}
    >
      <VariablesField text={variables} onChange={setVariables} />
      <SameAs
        command={
          result === undefined
            ? commandLine(
                ...(isLeased ? ['end-job'] : ['complete', 'job']),
                jobKey,
                '--variables',
                jsonOf(body.variables),
              )
            : undefined
        }
        call={callText('POST', path, jsonOf(body))}
      />
    </ActionDialog>
  );
}

export function FailJob({ jobKey, elementName, isLeased }: JobDialogProps) {
  const [reason, setReason] = useState('');
  const [tries, setTries] = useState('0');
  const retries = /^\d{1,9}$/.test(tries.trim()) ? Number(tries) : undefined;
  const path = `/jobs/${jobKey}/failure`;
  const body = { retries: retries ?? 0, errorMessage: reason, ...(isLeased && { ignoreLease: true }) };
  return (
    <ActionDialog
      title="Fail job"
      subtitle={elementName}
      effect={
        retries === 0
          ? 'Raises an incident, because no retries are left.'
          : 'The job is available to workers again immediately.'
      }
      action="Fail job"
      isReady={retries !== undefined}
      send={() => postWithNotice(path, body, 'Job marked as failed.')}
    >
      <TextField name="Reason" value={reason} onChange={setReason} />
      <TextField
        name="Retries left"
        value={tries}
        onChange={setTries}
        validationError={retries === undefined ? 'Enter a whole number, 0 or more.' : undefined}
      />
      <SameAs
        command={
          isLeased
            ? undefined
            : commandLine('fail', 'job', jobKey, '--retries', String(body.retries), '--error-message', reason)
        }
        call={callText('POST', path, jsonOf(body))}
      />
    </ActionDialog>
  );
}

export function ThrowError({ jobKey, elementName, isLeased }: JobDialogProps) {
  const [errorCode, setErrorCode] = useState('');
  const [errorMessage, setErrorMessage] = useState('');
  const path = `/jobs/${jobKey}/error`;
  const body = { errorCode, errorMessage, ...(isLeased && { ignoreLease: true }) };
  return (
    <ActionDialog
      title="Throw error"
      subtitle={elementName}
      effect="An error event with this code catches the error. Without one, an incident is raised."
      action="Throw error"
      isReady={errorCode !== ''}
      send={() => postWithNotice(path, body, 'Error thrown.')}
    >
      <TextField name="Error code" value={errorCode} onChange={setErrorCode} />
      <TextField name="Message" value={errorMessage} onChange={setErrorMessage} />
      <SameAs
        command={
          isLeased
            ? undefined
            : commandLine(
                'throwError',
                'job',
                jobKey,
                '--error-code',
                errorCode || 'CODE',
                ...(errorMessage === '' ? [] : ['--error-message', errorMessage]),
              )
        }
        call={callText('POST', path, jsonOf(body))}
      />
    </ActionDialog>
  );
}

export function ChangePriority({
  jobKey,
  elementName,
  priority: current,
}: JobDialogProps & { readonly priority: number }) {
  const [text, setText] = useState(String(current));
  const priority = Number(text);
  const isValid = /^-?\d+$/.test(text.trim()) && priority >= -MAX_PRIORITY - 1 && priority <= MAX_PRIORITY;
  const path = `/jobs/${jobKey}`;
  const body = { changeset: { priority: isValid ? priority : current } };
  const change = async (): Promise<Notice> => {
    await send('PATCH', path, body);
    return { text: 'Priority changed.' };
  };
  return (
    <ActionDialog
      title="Change priority"
      subtitle={elementName}
      effect="Workers that poll get jobs with a higher priority first."
      action="Change priority"
      isReady={isValid}
      send={change}
    >
      <TextField
        name="Priority"
        value={text}
        onChange={setText}
        validationError={isValid ? undefined : 'Enter a whole number, such as 10 or -5.'}
      />
      <SameAs
        command={commandLine('prioritize', jobKey, `--to=${body.changeset.priority}`)}
        call={callText('PATCH', path, jsonOf(body))}
      />
    </ActionDialog>
  );
}
