/** Shows the values that a user has submitted to start a process, and what has happened to that request since. */
import type { RequestHistory, RequestWithHistory } from '@grevy/api';
import type { ComponentChildren } from 'preact';
import { startFormOf } from '../../forms/form-content.js';
import { type Binding, bindingsOf, schemaOf } from '../../forms/schema.js';
import { useNames } from '../../people/names.js';
import { never, useQuery } from '../../server/use-query.js';
import { texts } from '../../texts/texts.js';
import { TASKLIST } from '../address.js';
import { formatDate } from '../dates.js';
import { VariableTable } from '../variable-table.js';
import { stepNameOf } from './request-facts.js';

/**
 * Shows the submitted values as a table with the start form's labels. Rendering the form itself would recompute its fields, and
 * hide values that a newer version lacks.
 */
export function Submission({ history }: { history: RequestHistory }) {
  const load = async (): Promise<readonly Binding[]> =>
    bindingsOf(schemaOf((await startFormOf(history))?.schema ?? '{}'));
  // If the form cannot be loaded, for example because the user has lost the permission, the values are shown without its labels.
  const { value: fields } = useQuery(history.processDefinitionKey, () => load().catch(() => []), never);
  return (
    <div class="request-part">
      <h2>{texts.requests.submitted}</h2>
      {fields !== undefined && <VariableTable variables={history.submitted} fields={fields} />}
    </div>
  );
}

export function Timeline({ request, username }: { request: RequestWithHistory; username: string }) {
  const { startDate, endDate, state, outcome, history } = request;
  const names = useNames();
  const noteOf = ({ isCanceled, completedBy, assignee }: RequestHistory['timeline'][number]) => {
    if (isCanceled) return texts.requests.states.CANCELED;
    if (completedBy !== null) return texts.requests.completedBy(names.user(completedBy));
    return assignee === null ? undefined : texts.history.assigned(names.user(assignee));
  };
  return (
    <div class="request-part">
      <h2>{texts.requests.timeline}</h2>
      <ol class="request-timeline">
        {startDate !== null && <Entry date={startDate}>{texts.requests.started}</Entry>}
        {history.timeline.map((step, index) => (
          <Entry key={index} date={step.endDate} note={noteOf(step)}>
            {step.userTaskKey !== null && step.assignee === username ? (
              <a class="link" href={`${TASKLIST}/${step.userTaskKey}`}>
                {stepNameOf(step)}
              </a>
            ) : (
              stepNameOf(step)
            )}
          </Entry>
        ))}
        {endDate !== null && (
          <Entry date={endDate} note={outcome ?? undefined}>
            {texts.requests.states[state]}
          </Entry>
        )}
      </ol>
    </div>
  );
}

function Entry({
  date,
  note,
  children,
}: {
  date: string;
  note?: string | undefined;
  children: ComponentChildren;
}) {
  return (
    <li>
      <b>{children}</b>
      <p class="soft">
        <time dateTime={date}>{formatDate(date)}</time>
        {note !== undefined && ` · ${note}`}
      </p>
    </li>
  );
}
