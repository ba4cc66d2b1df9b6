/** The dialogs in which an operator completes or fails a job, throws a BPMN error for it, or changes its priority. */
import { useState } from 'preact/hooks';
import { jsonOf } from '../server/json-text.js';
import { commandLine } from '../format/commands.js';
import { validationErrorOfVariables } from '../format/json.js';
import { Field } from '../parts/field.js';
import { RequestDialog } from './request-dialog.js';
import { VariablesField, variablesOf } from './variables-field.js';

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
  const body = {
    variables: variablesOf(variables),
    ...(result && { result }),
    ...(isLeased && { ignoreLease: true }),
  };
  return (
    <RequestDialog
      title="Complete job"
      subtitle={elementName}
      effect={
        result === undefined
          ? 'The instance continues as if a worker had completed the job.'
          : 'The ad-hoc sub-process completes when all its active elements have ended.'
      }
      action="Complete job"
      isReady={validationErrorOfVariables(variables) === undefined}
      path={`/jobs/${jobKey}/completion`}
      body={body}
      done="Job completed."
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
    >
      <VariablesField text={variables} onChange={setVariables} />
    </RequestDialog>
  );
}

export function FailJob({ jobKey, elementName, isLeased }: JobDialogProps) {
  const [reason, setReason] = useState('');
  const [tries, setTries] = useState('0');
  const retries = /^\d{1,9}$/.test(tries.trim()) ? Number(tries) : undefined;
  const body = { retries: retries ?? 0, errorMessage: reason, ...(isLeased && { ignoreLease: true }) };
  return (
    <RequestDialog
      title="Fail job"
      subtitle={elementName}
      effect={
        retries === 0
          ? 'Raises an incident, because no retries are left.'
          : 'The job is available to workers again immediately.'
      }
      action="Fail job"
      isReady={retries !== undefined}
      path={`/jobs/${jobKey}/failure`}
      body={body}
      done="Job marked as failed."
      command={
        isLeased
          ? undefined
          : commandLine('fail', 'job', jobKey, '--retries', String(body.retries), '--error-message', reason)
      }
    >
      <Field label="Reason" value={reason} onChange={setReason} />
      <Field
        label="Retries left"
        value={tries}
        onChange={setTries}
        validationError={retries === undefined ? 'Enter a whole number, 0 or more.' : undefined}
      />
    </RequestDialog>
  );
}

export function ThrowError({ jobKey, elementName, isLeased }: JobDialogProps) {
  const [errorCode, setErrorCode] = useState('');
  const [errorMessage, setErrorMessage] = useState('');
  const body = { errorCode, errorMessage, ...(isLeased && { ignoreLease: true }) };
  return (
    <RequestDialog
      title="Throw error"
      subtitle={elementName}
      effect="An error event with this code catches the error. Without one, an incident is raised."
      action="Throw error"
      isReady={errorCode !== ''}
      path={`/jobs/${jobKey}/error`}
      body={body}
      done="Error thrown."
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
    >
      <Field label="Error code" value={errorCode} onChange={setErrorCode} />
      <Field label="Message" value={errorMessage} onChange={setErrorMessage} />
    </RequestDialog>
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
  const body = { changeset: { priority: isValid ? priority : current }, expected: { priority: current } };
  return (
    <RequestDialog
      title="Change priority"
      subtitle={elementName}
      effect="Workers that poll get jobs with a higher priority first."
      action="Change priority"
      isReady={isValid}
      method="PATCH"
      path={`/jobs/${jobKey}`}
      body={body}
      done="Priority changed."
      command={commandLine('prioritize', jobKey, `--to=${body.changeset.priority}`)}
    >
      <Field
        label="Priority"
        value={text}
        onChange={setText}
        validationError={isValid ? undefined : 'Enter a whole number, such as 10 or -5.'}
      />
    </RequestDialog>
  );
}
