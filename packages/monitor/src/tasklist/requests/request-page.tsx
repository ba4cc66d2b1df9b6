/**
 * The page of a process instance for the person who started it. It shows the instance's reference number, state, current steps,
 * outcome and history.
 */
import type { OwnRequest, RequestWithHistory } from '@grevy/api';
import type { ComponentChildren } from 'preact';
import { Loading } from '../../parts/loading.js';
import { useNames } from '../../people/names.js';
import { get } from '../../server/request.js';
import { useQuery } from '../../server/use-query.js';
import { texts } from '../../texts/texts.js';
import { TASKLIST } from '../address.js';
import { Message } from '../messages.js';
import { Page } from '../page.js';
import { formatProblem } from '../problems.js';
import { formatHolder, processOf, Reference, RequestState, stepNameOf } from './request-facts.js';
import { Submission, Timeline } from './request-history.js';

interface RequestPageProps {
  readonly requestKey: string;
  readonly username: string;
  readonly back: string;
}

export function RequestPage({ requestKey, username, back }: RequestPageProps) {
  const { value: request, rejection } = useQuery(requestKey, (signal) =>
    get<RequestWithHistory>(`/grevy/requests/${encodeURIComponent(requestKey)}`, signal),
  );
  if (rejection !== undefined) {
    const isUnknown = rejection.status === 404 || rejection.status === 400;
    return <Page title={isUnknown ? texts.requests.notFound : formatProblem(rejection)} back={back} />;
  }
  if (request === undefined) return <Loading />;
  const { caseName, state, steps, outcome, history } = request;
  return (
    <Page
      title={caseName ?? processOf(request)}
      back={back}
      head={caseName !== null && <p class="soft">{processOf(request)}</p>}
    >
      {state === 'DELAYED' && <Message isWarning>{texts.requests.whyDelayed}</Message>}
      <section class="values request">
        <dl>
          <Fact name={texts.requests.state}>
            <span role="status">
              <RequestState request={request} />
            </span>
          </Fact>
          {outcome !== null && (
            <Fact name={texts.requests.outcome}>
              <b>{outcome}</b>
            </Fact>
          )}
          {steps.length > 0 && (
            <Fact name={texts.requests.steps(steps.length)}>
              <Steps request={request} username={username} />
            </Fact>
          )}
          <Fact name={texts.requests.reference}>
            <Reference request={request} />
            <p class="soft">{texts.requests.referenceHint}</p>
          </Fact>
        </dl>
      </section>
      {history.isIncomplete && <Message>{texts.requests.incomplete}</Message>}
      {history.submitted.length > 0 && <Submission history={history} />}
      <Timeline request={request} username={username} />
    </Page>
  );
}

function Fact({ name, children }: { name: string; children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

function Steps({ request: { steps, hasMoreSteps }, username }: { request: OwnRequest; username: string }) {
  const names = useNames();
  return (
    <ul class="request-steps">
      {steps.map((step, index) => (
        <li key={index}>
          <div>
            <b>{stepNameOf(step)}</b>
            {step.isUserTask && <p class="soft">{formatHolder(step, username, names)}</p>}
          </div>
          {step.userTaskKey !== null && step.assignee === username && (
            <a class="button primary" href={`${TASKLIST}/${step.userTaskKey}`}>
              {texts.requests.openTask}
            </a>
          )}
        </li>
      ))}
      {hasMoreSteps && <li class="soft">{texts.requests.moreSteps}</li>}
    </ul>
  );
}
